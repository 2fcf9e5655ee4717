name: four-nodes
title:
  en: One, two and three of four nodes fail
  ru: Отказ одного, двух и трёх узлов из четырёх
about:
  en: >-
    One, two and three of four nodes are down in turn. With two down there is no quorum, but clients
    continue; with three down acks=all fails, and partitions whose leader died get no new one.
  ru: >-
    По очереди отключаются один, два и три узла из четырёх. Без двух узлов нет кворума, но клиенты
    продолжают работать. Без трёх прекращается запись с acks=all, а партиции, оставшиеся без лидера,
    не получают нового.
question:
  en: Which operations stop working when one, two and three of four nodes are down?
  ru: Какие операции перестают работать, когда отключены один, два и три узла из четырёх?

cluster:
  compose: ../compose/combined-4.yaml
  needs: {nodes: 4, brokers: 4, voters: 4}

topics:
  # On every node: what two lost nodes cost is the quorum, and no replica too many.
  payments: {partitions: 8, replication: 4, config: {min.insync.replicas: 2}}

workloads:
  checkout:  {produce: payments, rate: 50/s, acks: all, config: {max.in.flight: 5}}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, config: {max.in.flight: 5}}
  ledger:    {consume: payments}

phases:
  - name: {en: steady, ru: до отказов}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: one of four down, ru: отключён один узел}
    do:
      - stop: {node: minority, as: first}
    for: 8s
    expect:
      - quorum: {leader: present, within: 8s}
      - outage: {operation: produce, at_most: 7s}

  - name: {en: two of four down, ru: отключены два узла}
    do:
      - stop: {node: quorum-breaking, as: second}    # counting the one that is down: one more
    for: 8s
    expect:
      - quorum: {leader: absent, within: 8s}

  - name: {en: without a quorum, ru: без кворума}
    for: 8s
    expect:
      - quorum: {leader: absent}
      - available: {workload: checkout, at_least: 99%}
      - available: {workload: fire-hose, at_least: 99%}
      - available: {operation: consume, at_least: 99%}

  - name: {en: three of four down, ru: отключены три узла}
    do:
      - kill: {node: random 1, as: third}            # no quorum would let it shut down gracefully
    for: 3s

  - name: {en: one left, ru: остался один узел}
    for: 6s
    expect:
      - quorum: {leader: absent}
      - available: {workload: checkout, at_most: 5%}
      # It takes in what it leads, but shows none of it: nobody is there to have it, too.
      - available: {operation: consume, at_most: 20%}

  - name: {en: two of four again, ru: снова два узла}
    do:
      - start: same as third
    for: 4s
    expect:
      - quorum: {leader: absent}
      - available: {workload: checkout, at_most: 20%}

  - name: {en: recovery, ru: восстановление}
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}
    expect:
      - quorum: {leader: present}

  - name: {en: as before, ru: после восстановления}
    for: 5s
    expect:
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}

expect:
  - lost: {workload: checkout, at_most: 0}
  # Who is left may have taken in the same records again and again while nobody confirmed them: how
  # many are there several times is reported, not promised.
  - lost: {workload: fire-hose, at_most: 400}
  - unaccounted: 0

questions:
  - ask:
      en: Do writes and reads go on with two of four nodes?
      ru: Продолжаются ли запись и чтение на двух узлах из четырёх?
    phase: without a quorum
    answer: [outage, controller]
    yes_if: served
  - ask: {en: "And with one node?", ru: "А на одном узле?"}
    phases: [three of four down, one left]
    answer: [outage]
    yes_if: served
  - ask:
      en: Who was controller, and in which epoch?
      ru: Кто был контроллером и в какой эпохе?
    answer: [controller, log]
  - ask: {en: "Was anything lost or duplicated?", ru: "Есть ли потерянные записи и дубликаты?"}
    answer: [settlement]
    yes_if: defects

# yaml-language-server: $schema=scenario.schema.json
