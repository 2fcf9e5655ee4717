name: controller-outage
title:
  en: The active controller is killed
  ru: Авария активного контроллера
about:
  en: >-
    The active controller, which is also a broker, is killed. The other nodes elect a new one within
    seconds. Producers with acks=all wait until the new controller fences the dead broker. Where
    controllers are nodes of their own, a broker is killed with it.
  ru: >-
    Аварийно завершается активный контроллер, который одновременно служит брокером. Остальные узлы
    за несколько секунд выбирают новый. Продюсеры с acks=all ждут, пока новый контроллер исключит
    упавший брокер. Если контроллеры работают на отдельных узлах, вместе с контроллером завершается
    один брокер.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all}
  ledger:   {consume: payments, group: ledger}
  # Each second a new member joins a group and commits an offset.
  desk:     {ask: group, topic: payments, every: 1s, timeout: 5s, late_after: 1500ms}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}
      - controller_changes: {at_most: 0}

  - name: {en: without its controller, ru: авария контроллера}
    do:
      - kill: broker-and-voter of controller
    until: {served: all, timeout: 40s}
    expect:
      - controller_changes: {at_least: 1}
      - outage: {operation: produce, at_most: 20s}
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
  - lost: 0
  # Without idempotence a repeat after a lost connection may be written twice, or behind a later one.
  - duplicated: {at_most: 50}
  - reordered: {at_most: 100}
  - unaccounted: 0

questions:                               # what the write-up answers
  - ask: {en: "Who took over, and when?", ru: "Кто стал контроллером и когда?"}
    phase: without its controller
    answer: [controller, leaders]
  - ask:
      en: For how long was nothing written, and why?
      ru: Сколько времени не было записи и почему?
    phase: without its controller
    answer: [outage: produce, errors: produce, isr]
  - ask: {en: "Is everything still there?", ru: "Сохранились ли все записи?"}
    answer: [settlement]
    yes_if: intact

# yaml-language-server: $schema=scenario.schema.json
