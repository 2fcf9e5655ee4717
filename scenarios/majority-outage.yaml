name: majority-outage
title:
  en: Two of three nodes are killed
  ru: Авария двух узлов из трёх
about:
  en: >-
    Two of three nodes are killed at the same time. Without a quorum nothing can be written with
    acks=all. When the nodes are back, every acknowledged record is still there. Where controllers
    are nodes of their own, a broker is killed with them.
  ru: >-
    Два узла из трёх аварийно завершаются одновременно. Без кворума запись с acks=all невозможна.
    Когда узлы возвращаются, все подтверждённые записи на месте. Если контроллеры работают на
    отдельных узлах, вместе с ними завершается один брокер.

cluster:
  compose: ../compose/combined-3.yaml

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  checkout: {produce: payments, rate: 50/s, acks: all}
  ledger:   {consume: payments, group: ledger}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: two nodes down, ru: авария двух узлов}
    do:
      - kill: broker-and-voter of majority    # with the active controller among them
    for: 5s
    expect:
      - quorum: {leader: absent, within: 4s}

  - name: {en: without a majority, ru: без большинства узлов}
    for: 10s
    expect:
      - available: {operation: produce, at_most: 1%}
      - outage: {operation: produce, at_least: 9s}
      - quorum: {leader: absent}

  - name: {en: recovery, ru: восстановление}
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}    # brokers first wait for their old registration to end
    until: {served: all, timeout: 2m}
    expect:
      - quorum: {leader: present}

  - name: {en: as before, ru: после восстановления}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}

expect:
  - lost: 0
  # Without idempotence a repeat after a lost connection may be written twice, or behind a later one.
  # Of hundreds waiting at once many may come behind a later one: their order is reported, not promised.
  - duplicated: {at_most: 100}
  - unaccounted: 0

questions:
  - ask:
      en: Can anything be written without a majority, and if not, why?
      ru: Можно ли что-нибудь записать без большинства, и если нет, то почему?
    phases: [two nodes down, without a majority]
    answer: [outage: produce, errors: produce, controller, isr, log]
    yes_if: served
  - ask:
      en: When did the cluster work again, and in which order did it recover?
      ru: Когда кластер снова заработал и в каком порядке он восстанавливался?
    phases: [recovery, as before]
    answer: [recovery, controller, outage: produce]
  - ask:
      en: Is everything acknowledged still there?
      ru: Сохранились ли все подтверждённые записи?
    answer: [settlement]
    yes_if: intact

# yaml-language-server: $schema=scenario.schema.json
