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
  # Late is what a fail-over makes late, not a busy machine.
  checkout: {produce: payments, rate: 50/s, acks: 1, late_after: 1s, config: {max.in.flight: 5}}
  ledger:   {consume: payments, group: ledger, members: 2, late_after: 2s}
  desk:     {ask: group, topic: payments, every: 500ms, timeout: 5s, late_after: 2s}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 90%}
      - available: {plane: group, at_least: 50%}
      - rebalances: {workload: ledger, at_most: 0}
      - redelivered: {workload: ledger, at_most: 0}

  - name: coordinator killed
    do:
      - kill: coordinator of ledger
    for: 25s
    expect:
      - quorum: {leader: present, within: 10s}
      - outage: {plane: consume, at_most: 24s}

  - name: recovery
    do:
      - start: stopped
    until: {isr: full, timeout: 60s}

  - name: as before
    for: 8s
    expect:
      - available: {plane: group, at_least: 50%}
      - available: {plane: consume, at_least: 50%}

expect:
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
