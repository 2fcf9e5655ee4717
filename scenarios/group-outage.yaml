name: group-outage
title:
  en: The coordinator of a consumer group is killed
  ru: Авария координатора группы консьюмеров
about:
  en: >-
    The coordinator of a consumer group is killed. Members keep reading their assigned partitions;
    joins, commits and offset lookups wait for a new coordinator.
  ru: >-
    Аварийно завершается координатор группы консьюмеров. Участники продолжают читать назначенные им
    партиции, а вход в группу, фиксация и запрос смещений ждут нового координатора.
question:
  en: >-
    When a group's coordinator dies, does the group rebalance, is anything delivered twice, and for
    how long is nothing read, committed or joined?
  ru: >-
    Будет ли ребалансировка после аварии координатора, придёт ли что-то дважды и как долго нельзя
    читать, фиксировать смещения и входить в группу?

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: 1, config: {max.in.flight: 5}}
  ledger:   {consume: payments, group: ledger, members: 2}
  desk:     {ask: group, topic: payments, every: 1s, timeout: 5s, late_after: 1500ms}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: group, at_least: 99%}
      - rebalances: {workload: ledger, at_most: 0}
      - redelivered: {workload: ledger, at_most: 0}

  - name: {en: coordinator killed, ru: авария координатора}
    do:
      - kill: {node: coordinator of ledger, at: 1s}    # the last request of "steady" is answered
    until: {served: all, timeout: 40s}
    expect:
      - outage: {operation: consume, at_most: 24s}
      - outage: {operation: group, at_most: 24s}

  - name: {en: running without it, ru: работа без него}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}
      - available: {operation: group, at_least: 99%}
      - partitions: {offline: 0, refusing: 0, within: 1s}
      - quorum: {leader: present}
      - isr: {topic: payments, at_least: 2}

  - name: {en: recovery, ru: восстановление}
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: {en: as before, ru: после восстановления}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}
      - available: {operation: group, at_least: 99%}

expect:
  - survives: any-node
  - exited: 0
  # Each member is given its partitions anew a few times at most, ...
  - rebalances: {workload: ledger, at_most: 5}
  # ... and what it had read since its last commit (every 5 s) may come again.
  - redelivered: {workload: ledger, at_most: 1000}
  - unaccounted: 0

questions:
  - ask:
      en: Does the group rebalance, is anything delivered twice?
      ru: Происходит ли ребалансировка группы, приходит ли что-то дважды?
    phase: coordinator killed
    answer: [group: ledger]
  - ask:
      en: For how long is nothing read, committed or joined?
      ru: Сколько времени нельзя читать, фиксировать смещения и входить в группу?
    phase: coordinator killed
    answer: [outage: ledger, outage: desk, errors: desk, controller]

# yaml-language-server: $schema=scenario.schema.json
