name: one-way-partition
about: >-
  The active controller receives nothing from the other nodes, but they receive its messages. They
  elect a new controller. The old one continues as a broker: records that it acknowledges with
  acks=1 are lost when the network is back.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s}
  ledger:    {consume: payments, group: ledger, late_after: 1s}

phases:
  - name: steady
    for: 6s
    expect:
      - available: {plane: produce, at_least: 90%}

  - name: one node is deaf
    do:
      - partition: {node: controller, direction: in, for: 18s}
    for: 19s
    expect:
      - controller_changes: {at_least: 1}
      - quorum: {leader: present, within: 10s}
      # Who wants all replicas waits until the deaf broker's session has ended.
      - outage: {workload: checkout, at_least: 4s}

  - name: recovery
    until: {isr: full, timeout: 60s}

expect:
  - lost: {workload: checkout, at_most: 0}
  # Acknowledged by a leader that was none any more.
  - lost: {workload: fire-hose, at_least: 1}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
