name: cpu-starved-broker
about: >-
  One broker is limited to a tenth of a CPU for 12 s. It stays in the cluster but responds slowly,
  so producers that need it as leader or in-sync replica are delayed.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  ledger:   {consume: payments, group: ledger, members: 2, late_after: 1s}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 90%}

  - name: starved
    do:
      - cpu: {node: minority, limit: 0.1, for: 12s}
    for: 14s
    expect:
      - available: {plane: produce, at_most: 90%}
      - quorum: {leader: present}

  - name: catching up
    for: 8s

  - name: as before
    for: 6s
    expect:
      - available: {plane: produce, at_least: 50%}
      - isr: {topic: payments, full: true}

expect:
  - lost: 0
  - duplicated: {at_most: 50}
  - reordered: {at_most: 100}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
