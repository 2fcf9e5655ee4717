name: logins
cluster: {compose: logins-cluster.yaml}
topics: {payments: {partitions: 1, replication: 1}}
workloads:
  writer: {produce: payments, rate: 20/s, late_after: 3s}
  meta: {ask: metadata, topic: payments, every: 1s, late_after: 2s}
phases:
  - {name: three sessions, for: 13s}
expect:
  - available: {workload: meta, at_least: 100%}
  - lost: 0
