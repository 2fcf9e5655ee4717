name: java-client
about: >-
  Kafka's Java client and librdkafka write to the same partitions, and read them, while a broker is
  killed, and while another one is stopped in order. Both have their default settings.
question: >-
  How long does each client take to write again after the partition has a new leader?

cluster:
  compose: ../compose/combined-3.yaml

topics:
  orders: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  java:              {produce: orders, client: java, rate: 50/s, acks: all}
  librdkafka:        {produce: orders, rate: 50/s, acks: all}
  java-reader:       {consume: orders, group: java, client: java}
  librdkafka-reader: {consume: orders, group: librdkafka}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: produce, at_least: 99%}

  - name: killed
    do:
      - kill: {node: leader of orders/0, at: 500ms}    # the last records of "steady" are answered
    until: {served: all, timeout: 60s}
    expect:
      # Java's client waits 10 s for a dead broker to answer, and 20 s the next time.
      - outage: {plane: produce, at_most: 40s}

  - name: back
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: stopped in order
    do:
      - stop: leader of orders/0
    for: 15s
    expect:
      - outage: {plane: produce, at_most: 10s}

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

expect:
  - lost: 0
  - unaccounted: 0

questions:
  - ask: {en: "How long is each client out after a kill?", ru: "Сколько каждый клиент не может писать после kill?"}
    phase: killed
    answer: [outage: java, outage: librdkafka, leaders]
  - ask: {en: "And after an orderly stop?", ru: "А после обычной остановки?"}
    phase: stopped in order
    answer: [outage: java, outage: librdkafka, leaders]

# yaml-language-server: $schema=scenario.schema.json
