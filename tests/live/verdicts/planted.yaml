name: planted
about: A second producer writes a record of the first one's too early; that must not go unnoticed.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  orders: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  till: {produce: orders, rate: 100/s, acks: all}
phases:
  - name: steady
    for: 12s
expect:
  - lost: 0
  - duplicated: 0
  - reordered: 0
