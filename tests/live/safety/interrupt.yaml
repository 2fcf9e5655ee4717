name: interrupt
about: >-
  Two of three nodes are killed at once, and stay so until a test ends the run. Records may be late before that: a
  busy machine is no reason to end it.
cluster:
  compose: ../../../compose/combined-3.yaml
topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}
workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, late_after: 10s}
  ledger:
    consume: payments
    group: ledger
    late_after: 10s
    config: {session.timeout.ms: 6000} # without a coordinator, librdkafka closes a group's consumer after this time
phases:
  - name: steady
    for: 1s
  - name: two nodes down
    do:
      - kill: majority
    settle: false
    for: 2m
expect:
  - lost: 0
