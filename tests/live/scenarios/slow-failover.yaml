name: slow-failover
about: Kafka waits 9 s for a killed node, on any machine. So the limit cannot hold.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  orders: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  writer: {produce: orders, rate: 20/s, acks: all, late_after: 2s}
phases:
  - name: steady
    for: 2s
  - name: one node killed
    do:
      - kill: leader of orders/0
    settle: false
    for: 14s
    expect:
      - outage: {operation: produce, at_most: 3s}
