name: pause-controller
about: >-
  The active controller is paused, as by a long garbage collection. The others elect a new one in a
  higher epoch. After the pause the old one considers itself the active controller until it learns
  of the new epoch.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all, late_after: 1s}
  ledger:   {consume: payments, group: ledger, late_after: 1s}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 90%}
      - controller_changes: {at_most: 0}

  - name: frozen and thawed
    do:
      - pause: {node: controller, for: 6s}
    for: 12s
    expect:
      - controller_changes: {at_least: 1}
      # Two claims to lead, told apart by their epochs.
      - stale_controller: {at_least: 1s}
      - quorum: {leader: present, within: 10s}
      # It is a broker, too: what it leads waits for it.
      - outage: {plane: produce, at_most: 14s}

  - name: afterwards
    until: {isr: full, timeout: 60s}
    expect:
      - quorum: {leader: present}

expect:
  - lost: 0
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
