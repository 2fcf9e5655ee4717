name: acks1-loss
about: >-
  Both followers of a partition are paused, then its leader is killed. Records that only the leader
  had are lost, although it had acknowledged them with acks=1. With acks=all nothing is lost.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 1, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  hasty:   {produce: payments, rate: 100/s, acks: 1}
  careful: {produce: payments, rate: 50/s, acks: all}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 99%}

  # Shorter than a session (9 s): the followers stay in the ISR, and one of them will lead.
  - name: only the leader has them
    do:
      - pause: followers of payments/0
    for: 4s
    expect:
      # Not 99 %: its last records are on their way when the leader dies.
      - available: {workload: hasty, at_least: 95%}
      - available: {workload: careful, at_most: 30%}

  - name: the leader dies
    do:
      - kill: {node: leader of payments/0, as: old-leader}
      - unpause: paused
    for: 16s
    expect:
      - quorum: {leader: present, within: 10s}

  - name: the old leader returns
    do:
      - start: same as old-leader
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: as before
    for: 4s
    expect:
      - available: {plane: produce, at_least: 99%}

expect:
  # Some 400 were acknowledged while nobody else took them.
  - lost: {workload: hasty, at_least: 100}
  - lost: {workload: careful, at_most: 0}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
