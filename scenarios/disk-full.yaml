name: disk-full
about: >-
  The disk of one of three nodes fills up. Kafka exits when its only log directory fails. Producers
  with acks=all wait until the session of this broker expires. When there is free space again,
  kchaos starts the node, and it catches up.

cluster:
  compose: ../compose/small-disks-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, value: {size: 8KiB}, late_after: 1s}
  ledger:   {consume: payments, group: ledger, members: 2, late_after: 1s}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 90%}

  - name: no room left
    do:
      - fill-disk: {node: minority, leave: 1MiB, for: 22s}
    for: 20s
    expect:
      - outage: {plane: produce, at_least: 4s}
      - outage: {plane: produce, at_most: 20s}
      - quorum: {leader: present}
      - isr: {topic: payments, at_least: 2}
      - isr: {topic: payments, full: false}

  # Two seconds into it the file that took the room goes, and what ended of it is started.
  - name: room again
    until: {isr: full, timeout: 90s}
    expect:
      - available: {plane: produce, at_least: 70%}

expect:
  - lost: 0
  # Without idempotence a repeat after a lost connection may be written twice, or behind a later one.
  - duplicated: {at_most: 50}
  - reordered: {at_most: 100}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
