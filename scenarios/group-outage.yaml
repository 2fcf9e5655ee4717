name: group-outage
about: >-
  The coordinator of a consumer group is killed. Members keep reading their assigned partitions;
  joins, commits and offset lookups wait for a new coordinator.
question: >-
  When a group's coordinator dies, does the group rebalance, is anything delivered twice, and for how long
  is nothing read, committed or joined?

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: 1, config: {max.in.flight: 5}}
  ledger:   {consume: payments, group: ledger, members: 2}
  desk:     {ask: group, topic: payments, every: 1s, timeout: 5s, late_after: 1500ms}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 99%}
      - available: {plane: group, at_least: 99%}
      - rebalances: {workload: ledger, at_most: 0}
      - redelivered: {workload: ledger, at_most: 0}

  - name: coordinator killed
    do:
      - kill: {node: coordinator of ledger, at: 1s}    # the last request of "steady" is answered
    until: {served: all, timeout: 40s}
    expect:
      - outage: {plane: consume, at_most: 24s}
      - outage: {plane: group, at_most: 24s}

  - name: served without it
    for: 5s
    expect:
      - available: {plane: produce, at_least: 99%}
      - available: {plane: consume, at_least: 99%}
      - available: {plane: group, at_least: 99%}
      - partitions: {offline: 0, refusing: 0, within: 1s}
      - quorum: {leader: present}
      - isr: {topic: payments, at_least: 2}

  - name: recovery
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: as before
    for: 5s
    expect:
      - available: {plane: produce, at_least: 99%}
      - available: {plane: consume, at_least: 99%}
      - available: {plane: group, at_least: 99%}

expect:
  - survives: any-node
  - exited: 0
  # Each member is given its partitions anew a few times at most, ...
  - rebalances: {workload: ledger, at_most: 5}
  # ... and what it had read since its last commit (every 5 s) may come again.
  - redelivered: {workload: ledger, at_most: 1000}
  - unaccounted: 0

questions:
  - ask: {en: "Does the group rebalance, is anything delivered twice?", ru: "Ребалансируется ли группа, доставлено ли что-то дважды?"}
    phase: coordinator killed
    answer: [group: ledger]
  - ask: {en: "For how long is nothing read, committed or joined?", ru: "Сколько времени нельзя читать, фиксировать смещения и входить в группу?"}
    phase: coordinator killed
    answer: [outage: ledger, outage: desk, errors: desk, controller]

# yaml-language-server: $schema=scenario.schema.json
