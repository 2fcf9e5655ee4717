name: transactions
about: >-
  A producer writes in transactions, a second one copies its records exactly once, and a consumer
  reads what is committed. Each broker is killed in turn, the coordinator of the transactions among
  them. Commits wait, and nothing is torn, seen too early, lost or copied twice.
question: >-
  Do transactions stay whole when a broker or their coordinator dies, and for how long can none be committed?

cluster:
  compose: ../compose/combined-3.yaml

topics:
  orders: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}
  copies: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  # Late is what a fail-over makes late, not a busy machine.
  checkout: {produce: orders, rate: 50/s, transactional: {commit_every: 1s}, late_after: 1s}
  copier:   {produce: copies, from: orders, late_after: 1s}
  ledger:   {consume: copies, isolation: read_committed, late_after: 3s}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {workload: checkout, at_least: 90%}

  - name: first broker killed
    do:
      - kill: {node: leader of orders/0, as: first}
    for: 15s
  - name: it returns
    do:
      - start: same as first
    until: {isr: full, timeout: 90s}

  - name: second broker killed
    do:
      - kill: {node: random 1 of all but same as first, as: second}
    for: 15s
  - name: it returns as well
    do:
      - start: same as second
    until: {isr: full, timeout: 90s}

  - name: last broker killed
    do:
      - kill: {node: all but same as first except same as second, as: last}
    for: 15s
  - name: all are back
    do:
      - start: same as last
    until: {isr: full, timeout: 90s}

  - name: as before
    for: 8s
    expect:
      - available: {workload: checkout, at_least: 90%}

expect:
  - torn_transactions: 0
  - aborted_visible: 0
  - not_exactly_once: 0
  - lost: 0
  - duplicated: 0
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
