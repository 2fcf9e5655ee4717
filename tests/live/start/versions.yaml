name: versions
about: The active controller is killed and comes back, with clients of each kind.

cluster:
  compose: ../../../compose/combined-3.yaml

topics:
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 20/s, acks: all, late_after: 2s}
  ledger: {consume: payments, group: ledger, late_after: 2s}
  lookup: {ask: metadata, topic: payments, every: 500ms, late_after: 2s}

phases:
  - name: killed
    do:
      - kill: controller
    settle: false
    for: 22s
    expect:
      - quorum: {leader: present, within: 20s}

  - name: back
    do:
      - start: stopped
    until: {isr: full, timeout: 90s}

expect:
  - lost: 0
  - unaccounted: 0
