name: minority-kill
about: >-
  One of three nodes is killed. It stays in the ISR until its session expires (9 s), so nothing can
  be written with acks=all until then. With acks=1 only the partitions that it led are affected.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s}
  ledger:    {consume: payments, group: ledger, members: 2, late_after: 1s}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 90%}

  - name: one node killed
    do:
      - kill: minority
    for: 25s
    expect:
      # All partitions refuse acks all, for about a session's length.
      - outage: {workload: checkout, at_least: 4s}
      - outage: {workload: checkout, at_most: 16s}
      - available: {workload: checkout, at_most: 85%}
      # Two partitions of three never stop taking acks 1.
      - available: {workload: fire-hose, at_least: 70%}
      - quorum: {leader: present, within: 5s}
      - isr: {topic: payments, at_least: 2, within: 16s}

  - name: recovery
    do:
      - start: stopped
    until: {isr: full, timeout: 90s}
    expect:
      - available: {plane: produce, at_least: 50%}

expect:
  - lost: {workload: checkout, at_most: 0}
  # Without idempotence a repeat after a lost connection may be written twice, or behind a later one.
  - duplicated: {workload: checkout, at_most: 50}
  - reordered: {workload: checkout, at_most: 100}
  # Acknowledged by the leader alone, which died before it passed them on.
  - lost: {workload: fire-hose, at_most: 100}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
