name: disk-replaced
about: >-
  A node loses its data and restarts with an empty disk, still a voter of the quorum. It copies
  everything from the other nodes. Then one of the others is stopped, so that clients depend on the
  new disk.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  ledger:   {consume: payments, group: ledger, members: 2, late_after: 1s}

phases:
  - name: steady
    for: 10s
    expect:
      - available: {plane: produce, at_least: 90%}

  - name: a new disk
    do:
      - wipe-disk: {node: leader of payments/0, as: replaced}
    until: {isr: full, timeout: 90s}
    expect:
      - outage: {plane: produce, at_most: 24s}
      - quorum: {leader: present}

  # With another one gone, every partition needs what is on the new disk.
  - name: served from the new disk
    do:
      - stop: random 1 of all but same as replaced
    for: 10s
    expect:
      - available: {plane: produce, at_least: 50%}

  - name: recovery
    do:
      - heal
    until: {isr: full, timeout: 90s}

expect:
  - lost: 0
  - duplicated: {at_most: 50}
  - reordered: {at_most: 100}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
