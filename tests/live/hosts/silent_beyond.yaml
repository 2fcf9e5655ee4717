name: silent-beyond
about: >-
  The broker on host c is stopped, and test_silent.sh freezes the engine there until after the end. An action on b and c is
  done on b, and fails for c; the next one, on a, is on time all the same.

cluster:
  compose: ../../../compose/dedicated-3c3b.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 100/s, acks: all}

phases:
  - name: steady
    for: 2s

  - name: frozen
    do:
      - stop: brokers of host c
      - pause: {node: "controllers of host c, controllers of host b", at: 18s, for: 1s}
      - pause: {node: controllers of host a, at: 22s, for: 1s}
    settle: false
    for: 25s

expect:
  - lost: {workload: checkout, at_most: 0}
