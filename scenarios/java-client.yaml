name: java-client
title:
  en: Java's client and librdkafka in a failover
  ru: Клиент Java и librdkafka при смене лидера
about:
  en: >-
    Kafka's Java client and librdkafka write to the same partitions, and read them, while a broker
    is killed, and while another one is shut down gracefully. Both have their default settings.
  ru: >-
    Клиент Kafka для Java и librdkafka пишут в одни и те же партиции и читают их, пока один брокер
    аварийно завершается, а затем другой останавливается штатно. У обоих клиентов настройки по
    умолчанию.
question:
  en: How long does each client take to write again after the partition has a new leader?
  ru: Через какое время после выбора нового лидера партиции каждый клиент снова может писать?

cluster:
  compose: ../compose/combined-3.yaml

topics:
  orders: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  java:              {produce: orders, client: java, rate: 20/s, acks: all}
  librdkafka:        {produce: orders, rate: 20/s, acks: all}
  java-reader:       {consume: orders, group: java, client: java}
  librdkafka-reader: {consume: orders, group: librdkafka}

phases:
  - name: {en: steady, ru: до отказа}
    for: 8s
    expect:
      - available: {operation: produce, at_least: 99%}

  - name: {en: killed, ru: авария брокера}
    do:
      - kill: {node: leader of orders/0, at: 500ms}    # the last records of "steady" are answered
    until: {served: all, timeout: 60s}
    expect:
      # Java's client waits 10 s for a dead broker to answer, and 20 s the next time.
      - outage: {operation: produce, at_most: 40s}

  - name: {en: back, ru: брокер вернулся}
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: {en: shut down gracefully, ru: штатная остановка}
    do:
      - stop: leader of orders/0
    for: 15s
    expect:
      - outage: {operation: produce, at_most: 10s}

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

expect:
  - lost: 0
  - unaccounted: 0

questions:
  - ask:
      en: How long is each client out after a kill?
      ru: Как долго каждый клиент не может писать после аварии брокера?
    phase: killed
    answer: [outage: java, outage: librdkafka, leaders]
  - ask: {en: "And after a graceful shutdown?", ru: "А после штатной остановки?"}
    phase: shut down gracefully
    answer: [outage: java, outage: librdkafka, leaders]

# yaml-language-server: $schema=scenario.schema.json
