name: quota
cluster: {compose: ../../../../compose/combined-3.yaml}
topics:
  clicks: {partitions: 3, replication: 3}
workloads:
  writer: {produce: clicks, rate: 150/s, acks: all, value: {size: 1KiB}}
phases:
  - {name: enough for one partition per broker, do: [quota: 70KiB], for: 8s}
  - {name: one broker is stopped, settle: false, do: [stop: broker-and-voter], for: 22s}
expect:
  - latency: {operation: produce, p95: 1s}
  - lost: 0
