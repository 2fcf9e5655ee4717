name: planted-loss
about: The followers are frozen while acks=1 goes on, then the leader dies. Its records must be reported lost.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  fragile: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  hasty: {produce: fragile, rate: 50/s, acks: 1, idempotent: false}
phases:
  - name: steady
    for: 3s
  - name: only the leader has them
    do:
      - pause: {node: followers of fragile/0}
    for: 4s
  - name: the leader dies
    do:
      - kill: leader of fragile/0
      - unpause: paused
    settle: false
    until: {quorum: present, timeout: 40s}
  - name: a new leader
    for: 14s
  - name: the old one returns
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}
expect:
  - lost: 0
