name: anomalies-unclean
about: A consumer reads what only the leader has. The leader dies, and the replica that is behind is elected.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  payments: {partitions: 1, replication: 2, config: {min.insync.replicas: 1}}
workloads:
  checkout: {produce: payments, rate: 20/s, acks: all}
  ledger: {consume: payments}
phases:
  - {name: steady, for: 2s}
  - name: one replica is left
    do:
      - stop: {node: followers of payments/0, as: behind}
    settle: false
    for: 4s
  - name: it dies
    do:
      - kill: leader of payments/0
      - start: same as behind
      - wait: {quorum: present, timeout: 90s}
      - elect: {type: unclean, topic: payments, timeout: 60s}
    until: {served: checkout, timeout: 60s}
  - {name: the offsets are given again, for: 6s}
expect:
  - vanished: 0
  - inconsistent_offsets: 0
  - nonmonotonic_polls: 0
