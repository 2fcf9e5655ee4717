name: one-broker
title:
  en: The only broker is killed and comes back
  ru: Единственный брокер падает и возвращается
about:
  en: >-
    Kafka is one node, as in most projects during development. It is killed, so nothing can be written
    or read. When it is back, the clients go on by themselves, and every acknowledged record is still there.
  ru: >-
    Kafka состоит из одного узла, как в большинстве проектов во время разработки. Он аварийно завершается,
    и ни запись, ни чтение невозможны. Когда он возвращается, клиенты сами продолжают работу, а все
    подтверждённые записи на месте.

cluster:
  compose: ../compose/combined-1.yaml

topics:
  payments: {partitions: 3, replication: 1, config: {min.insync.replicas: 1}}

workloads:
  checkout: {produce: payments, rate: 20/s, acks: all, idempotent: true}
  ledger:   {consume: payments, group: ledger}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: Kafka is away, ru: без Kafka}
    do:
      - kill: brokers
    for: 10s
    expect:
      - outage: {operation: produce, at_least: 8s}

  - name: {en: recovery, ru: восстановление}
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}    # the broker first waits for its old registration to end
    until: {served: all, timeout: 2m}

  - name: {en: as before, ru: после восстановления}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}

expect:
  - lost: 0
  - duplicated: 0
  - unaccounted: 0

questions:
  - ask:
      en: What did the clients see while Kafka was away?
      ru: Что видели клиенты, пока Kafka была недоступна?
    phases: [Kafka is away]
    answer: [outage: produce, errors: produce]
  - ask:
      en: When did the clients work again?
      ru: Когда клиенты снова заработали?
    phases: [recovery, as before]
    answer: [recovery, outage: produce]
  - ask:
      en: Is everything acknowledged still there?
      ru: Сохранились ли все подтверждённые записи?
    answer: [settlement]
    yes_if: intact

# yaml-language-server: $schema=scenario.schema.json
