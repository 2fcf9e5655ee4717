name: transactions-coordinator
about: The coordinator of a producer's transactions is killed. It has no replica of the topic, so only the commits wait.
cluster: {compose: ../../../compose/combined-3.yaml}
topics:
  orders: {partitions: 1, config: {min.insync.replicas: 1}}
workloads:
  checkout: {produce: orders, rate: 50/s, transactional: {commit_every: 500ms}, late_after: 1s}
phases:
  - name: replicas elsewhere
    do:
      - move: {partition: orders/0, to: all but coordinator of checkout}
    for: 5s
  - name: coordinator killed
    do:
      - kill: coordinator of checkout
    settle: false
    for: 25s
expect:
  - torn_transactions: 0
  - lost: 0
