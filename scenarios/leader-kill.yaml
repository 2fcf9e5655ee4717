name: leader-kill
about: >-
  The leader of one partition is killed. Producers wait for a new leader, and no acknowledged record
  is lost.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  till:     {produce: payments, partition: 0, rate: 20/s, acks: all, late_after: 1s}
  ledger:   {consume: payments, late_after: 1s}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 90%}

  - name: leader killed
    do:
      - kill: {node: leader of payments/0, as: old-leader}
    for: 28s
    expect:
      # The broker's session (9 s) must end first; longer when the node was the active controller too.
      - outage: {workload: till, at_least: 4s}
      - outage: {workload: till, at_most: 20s}
      - quorum: {leader: present, within: 10s}
      - isr: {topic: payments, at_least: 2, within: 20s}

  - name: recovery
    do:
      - start: same as old-leader
    until: {isr: full, timeout: 90s}
    expect:
      - available: {plane: produce, at_least: 50%}

expect:
  - lost: 0
  # Without idempotence a repeat after a lost connection may be written twice, or behind a later one.
  - duplicated: {at_most: 50}
  - reordered: {at_most: 100}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
