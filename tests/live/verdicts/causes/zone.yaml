name: zone
cluster: {compose: ../../../../compose/dedicated-1c3b.yaml, merge: [racks.yaml]}
topics:
  orders: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  writer: {produce: orders, rate: 60/s, acks: all}
  reader: {consume: orders, group: billing}
phases:
  - {name: steady, for: 4s}
  - {name: zone east is lost, settle: false, do: [kill: rack east], for: 22s}
  - {name: zone is back, do: [start: stopped], until: {served: all, timeout: 40s}}
expect:
  - outage: {operation: produce, at_most: 15s}
  - lost: 0
