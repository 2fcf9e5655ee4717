name: silent-within
about: >-
  The broker on host c is stopped, and test_silent.sh freezes the engine there before it is due to start again. What is done on
  host b meanwhile is on time; what was done on c is undone when its engine answers.

cluster:
  compose: ../../../compose/dedicated-3c3b.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 100/s, acks: all}

phases:
  - name: steady
    for: 4s

  - name: frozen
    do:
      - stop: {node: brokers of host c, for: 8s}
      - pause: {node: controllers of host b, at: 14s, for: 2s}
    for: 26s
    expect:
      - quorum: {leader: present, within: 12s}
      - isr: {topic: payments, at_least: 2, within: 20s}

  - name: recovery
    until: {isr: full, timeout: 90s}

expect:
  - lost: {workload: checkout, at_most: 0}
  - unaccounted: 0
