name: shutdown-order
cluster: {compose: ../../../../compose/dedicated-1c3b.yaml}
topics:
  orders: {partitions: 3, replication: 3}
workloads:
  writer: {produce: orders, rate: 60/s, acks: all}
phases:
  - {name: steady, for: 3s}
  - {name: controllers first, settle: false, do: [stop: {node: controllers, timeout: 5s}], for: 6s}
  - {name: then a broker, settle: false, do: [stop: {node: kafka1, timeout: 15s}], for: 18s}
  - {name: start again, do: [start: stopped], until: {served: all, timeout: 40s}}
expect:
  - outage: {operation: produce, at_most: 5s}
  - lost: 0
