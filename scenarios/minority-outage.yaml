name: minority-outage
title:
  en: One of three nodes is stopped
  ru: Остановка одного узла из трёх
about:
  en: >-
    One of three nodes is shut down gracefully: it hands over its partitions first, so the
    outage is short. Where controllers are nodes of their own, a broker and a controller are
    stopped.
  ru: >-
    Один узел из трёх останавливается штатно: сначала он передаёт свои партиции другим, поэтому
    простой короткий. Если контроллеры работают на отдельных узлах, останавливаются один брокер и
    один контроллер.

cluster:
  compose: ../compose/combined-3.yaml    # an ordinary Compose file: docker compose up starts it too

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  # Two records a second for each partition: light enough for two cores. For limits below 2s, raise the rates.
  checkout:  {produce: payments, rate: 12/s, acks: all, value: payment}
  fire-hose: {produce: payments, rate: 12/s, acks: 1, value: {size: 1KiB}}
  ledger:    {consume: payments, group: ledger, members: 2}
  # Each second a new member joins a group and commits an offset.
  desk:      {ask: group, topic: payments, every: 1s, timeout: 5s, late_after: 1500ms}

phases:
  - name: {en: steady, ru: до остановки}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: one node down, ru: остановка одного узла}
    do:
      - stop: broker-and-voter           # SIGTERM, as docker stop; kill: is SIGKILL
    until: {served: all, timeout: 20s}   # a phase lasts a time, or until something is true
    expect:
      - outage: {operation: produce, at_most: 5s}    # the longest outage of any workload and partition
      - outage: {operation: consume, at_most: 10s}
      - outage: {operation: group, at_most: 10s}

  - name: {en: running without it, ru: работа без него}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}
      - available: {operation: group, at_least: 99%}
      - partitions: {offline: 0, refusing: 0, within: 1s}    # of all topics, also Kafka's own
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

expect:                                  # about the whole run
  - survives: any-node                   # by its settings, whichever node had been stopped
  - exited: 0                            # no node or service ended by itself
  - lost: {workload: checkout, at_most: 0}
  # Without idempotence a repeat after a lost connection may be written twice, or behind a later one.
  - duplicated: {workload: checkout, at_most: 12}
  - reordered: {workload: checkout, at_most: 12}
  # With acks 1, what the old leader had not yet passed on may go.
  - lost: {workload: fire-hose, at_most: 12}
  - unaccounted: 0

questions:                               # what the write-up answers (kchaos report RUN --format md)
  - ask: {en: "Do writes and reads go on?", ru: "Продолжаются ли запись и чтение?"}
    phases: [one node down, running without it]
    answer: [outage: produce, outage: consume, errors: produce]
    yes_if: served
  - ask: {en: "Which brokers are the leaders now?", ru: "Какие брокеры стали лидерами партиций?"}
    phases: [one node down, running without it]
    answer: [controller, leaders, isr]
  - ask:
      en: Was anything lost, duplicated or reordered?
      ru: Есть ли потерянные записи и дубликаты, нарушен ли порядок?
    answer: [settlement]
    yes_if: defects

# yaml-language-server: $schema=scenario.schema.json
