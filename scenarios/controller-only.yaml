name: controller-only
title:
  en: Brokers without a controller
  ru: Брокеры без контроллера
about:
  en: >-
    The only controller of three brokers is stopped. Producers and consumers continue, but cluster
    descriptions, changes to topics and the graceful shutdown of a broker wait for a controller. A
    broker that fails meanwhile stays in the ISR, and its partitions get no new leader.
  ru: >-
    Останавливается единственный контроллер кластера из трёх брокеров. Продюсеры и консьюмеры
    продолжают работать, но описание кластера, изменение топиков и штатная остановка брокера ждут
    контроллера. Брокер, отказавший в это время, остаётся в ISR, а его партиции не получают нового
    лидера.
question:
  en: >-
    What still works without any controller, and what waits? What happens when a broker is stopped
    or killed in this time?
  ru: >-
    Что продолжает работать без контроллера, а что ждёт его? Что будет, если в это время остановить
    брокер или завершить его аварийно?

cluster:
  compose: ../compose/dedicated-1c3b.yaml    # one node that only votes, three that only serve
  needs: {combined: 0}

accept: [{finding: few-voters}]    # on purpose

topics:
  payments: {partitions: 6, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  # Without a controller the brokers answer more slowly, in up to 0.6 s.
  checkout:  {produce: payments, rate: 50/s, acks: all, late_after: 1s, config: {max.in.flight: 5}}
  fire-hose: {produce: payments, rate: 50/s, acks: 1, late_after: 1s, config: {max.in.flight: 5}}
  ledger:    {consume: payments, late_after: 1s}
  tools:     {ask: describe, every: 500ms, timeout: 4s, late_after: 2s}
  office:    {ask: admin, every: 500ms, timeout: 4s, late_after: 2s}
  newcomer:  {ask: new-client, topic: payments, partition: 0, every: 800ms, timeout: 6s, late_after: 3s}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}
      - quorum: {leader: present}

  - name: {en: controller stopped, ru: остановка контроллера}
    do:
      - stop: controllers
    for: 4s
    expect:
      - quorum: {leader: absent, within: 4s}

  - name: {en: without a controller, ru: без контроллера}
    for: 12s                             # broker sessions last 9 s: nobody is there to end them
    expect:
      - quorum: {leader: absent}
      - available: {operation: produce, at_least: 99%}
      - available: {operation: consume, at_least: 99%}
      - available: {operation: describe, at_most: 0%}
      - available: {operation: admin, at_most: 0%}
      - isr: {topic: payments, full: true}

  - name: {en: a broker wants to leave, ru: остановка брокера}
    do:
      # It asks the controller first, and waits for its answer until SIGKILL ends it.
      - stop: {node: leader of payments/0, timeout: 8s, as: first}
    for: 2s

  - name: {en: a dead broker nobody replaces, ru: брокер некому заменить}
    for: 12s
    expect:
      - leaders: {topic: payments, are: present}          # so says the metadata, and it is wrong
      - available: {workload: checkout, at_most: 1%}
      - available: {operation: consume, at_most: 20%}
      - outage: {workload: newcomer, at_least: 8s}        # led to the dead broker

  # How long Docker and the JVM take to start depends on the machine, and is not judged.
  - name: {en: controller starts, ru: запуск контроллера}
    do:
      - start: controllers
    until: {quorum: present, timeout: 30s}

  - name: {en: controller back, ru: контроллер вернулся}
    until: {served: checkout, timeout: 60s}      # the dead broker's session ends 9 s after
    expect:
      - outage: {workload: checkout, at_most: 15s}

  - name: {en: two brokers and a controller, ru: два брокера и контроллер}
    for: 6s
    expect:
      - available: {workload: checkout, at_least: 99%}
      - available: {operation: describe, at_least: 60%}       # one of the three is still down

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
      - available: {operation: describe, at_least: 99%}
      - leaders: {topic: payments, are: present}

expect:
  - lost: {workload: checkout, at_most: 0}
  - lost: {workload: fire-hose, at_most: 400}
  - unaccounted: 0

# yaml-language-server: $schema=scenario.schema.json
