name: rolling-restart
about: >-
  All nodes are restarted one after the other, as for an upgrade, the active controller last. kchaos
  waits until all replicas are in sync before it restarts the next node.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  books:    {produce: payments, rate: 20/s, acks: all, idempotent: true, late_after: 1s}
  ledger:   {consume: payments, group: ledger, members: 2, late_after: 1s}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 90%}

  - name: one after the other
    do:
      - rolling-restart: {node: brokers, timeout: 90s}
    until: {isr: full, timeout: 300s}    # counted from the phase's beginning
    expect:
      - available: {plane: produce, at_least: 70%}
      - outage: {plane: produce, at_most: 6s}
      - outage: {plane: consume, at_most: 12s}
      - controller_changes: {at_least: 1}
      - quorum: {leader: present}

expect:
  - lost: 0
  # Only the idempotent producer may promise this.
  - duplicated: {workload: books, at_most: 0}
  - reordered: {workload: books, at_most: 0}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
