name: hidden-topics
cluster: {compose: acl-cluster.yaml}
topics: {payments: {partitions: 1, replication: 3}}
workloads:
  writer: {produce: payments, rate: 5/s, late_after: 10s}
phases:
  - {name: steady, for: 4s}
expect:
  - partitions: {offline: 0, within: 2s}
