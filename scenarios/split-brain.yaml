name: split-brain
about: >-
  Five nodes are split into two and three, with the active controller among the two. The three elect
  a new controller and continue. Records that the two acknowledge with acks=1 are lost.

cluster:
  compose: ../compose/combined-5.yaml

topics:
  payments: {partitions: 10, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all}
  fire-hose: {produce: payments, rate: 50/s, acks: 1}
  ledger:    {consume: payments}

phases:
  - name: steady
    for: 6s
    expect:
      - available: {plane: produce, at_least: 99%}

  - name: two and three
    do:
      - partition: {node: "controller, random 1 of voters except controller", for: 14s}
    for: 15s
    expect:
      - controller_changes: {at_least: 1}
      - quorum: {leader: present, within: 10s}

  - name: recovery
    do:
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}
    expect:
      - quorum: {leader: present}

  - name: as before
    for: 5s
    expect:
      - available: {plane: produce, at_least: 99%}
      - available: {plane: consume, at_least: 99%}

expect:
  - lost: {workload: checkout, at_most: 0}
  # Acknowledged by leaders among the two, which were none any more.
  - lost: {workload: fire-hose, at_least: 1}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
