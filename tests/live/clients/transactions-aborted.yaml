name: transactions-aborted
about: A leader hangs for longer than records may take, so transactions are aborted.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  orders: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  copier: {produce: orders, rate: 50/s, transactional: {commit_every: 500ms, abort_every: 12}, late_after: 1s, config: {message.timeout.ms: 2000}}
  reader: {consume: orders, isolation: read_committed}
phases:
  - name: steady
    for: 4s
  - name: a leader hangs
    do:
      - pause: {node: leader of orders/0, for: 5s}
    for: 10s
  - name: as before
    for: 10s
expect:
  - torn_transactions: 0
  - aborted_visible: 0
  - lost: 0
