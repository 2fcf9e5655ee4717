name: transactions-torn
about: >-
  One replica goes on alone, and when it dies the one that is behind is elected. What was committed meanwhile is gone from
  this partition, and still there in the others. That must be found.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  orders: {partitions: 3, replication: 2, config: {min.insync.replicas: 1}}
workloads:
  # Without these limits the client waits for the hanging broker until it is too late.
  copier: {produce: orders, rate: 60/s, transactional: {commit_every: 500ms}, late_after: 1s, config: {request.timeout.ms: 4000, socket.timeout.ms: 5000}}
phases:
  - name: steady
    for: 4s
  - name: one replica is left
    do:
      - pause: {node: followers of orders/0, as: behind}
    for: 22s
  - name: it dies
    do:
      - kill: {node: leader of orders/0, as: ahead}
      - unpause: same as behind
      - elect: {type: unclean, topic: orders, timeout: 40s}
      - wait: 3s
    settle: false
    until: {isr: 1, timeout: 60s}
  - name: the one that was ahead returns
    do:
      - start: same as ahead
    until: {isr: full, timeout: 90s}
expect:
  - torn_transactions: 0
