name: service-outage
title:
  en: A service whose Kafka cluster fails
  ru: Сервис при отказе кластера Kafka
about:
  en: >-
    A service takes orders by HTTP and writes them to Kafka. One broker is killed, then a second
    one: first the users wait for a moment, then every order is refused, until Kafka has a majority
    again.
  ru: >-
    Сервис принимает заказы по HTTP и пишет их в Kafka. Аварийно завершается один брокер, затем
    второй: сначала пользователи недолго ждут, потом отклоняются все заказы, пока в кластере снова
    не заработает большинство узлов.
question:
  en: >-
    What do the users of a service notice when the Kafka cluster behind it fails, and for how long?
  ru: Что и как долго замечают пользователи сервиса, когда отказывает его кластер Kafka?

cluster:
  compose: ../compose/service-3.yaml     # three nodes, and the service `orders`

topics:
  orders: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}    # written by the service
  payments: {partitions: 3, replication: 3, config: {min.insync.replicas: 2}}

workloads:
  users:
    ask: http
    url: http://orders:8080/orders       # the service of the Compose file
    method: POST
    body: '{"order": "{id}", "item": "tea"}'    # each request gets its own id
    status: 201
    contains: saved
    every: 200ms
    timeout: 5s
    arrives: [topic: orders]             # `lost` counts accepted orders that are not there
  # The same outage, seen by a client of Kafka.
  checkout: {produce: payments, rate: 50/s, acks: all}

phases:
  - name: {en: steady, ru: до отказов}
    for: 8s
    expect:
      - available: {operation: http, at_least: 99%}
      - available: {operation: produce, at_least: 99%}

  - name: {en: one node down, ru: авария одного узла}
    do:
      - kill: {node: broker-and-voter, at: 500ms}    # the last request of "steady" is answered
    for: 20s
    expect:
      - outage: {operation: http, at_most: 18s}
      - quorum: {leader: present, within: 10s}

  - name: {en: without a majority, ru: без большинства узлов}
    do:
      - kill: random 1
      - wait: 1s
    for: 12s
    expect:
      - outage: {operation: http, at_least: 8s}
      - outage: {operation: produce, at_least: 8s}

  - name: {en: recovery, ru: восстановление}
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: {en: as before, ru: после восстановления}
    for: 5s
    expect:
      - available: {operation: http, at_least: 99%}
      - available: {operation: produce, at_least: 99%}

expect:
  - lost: 0
  - unaccounted: 0

questions:
  - ask: {en: "What do the users notice?", ru: "Что замечают пользователи?"}
    phases: [one node down, without a majority]
    answer: [outage: users, errors: users]
  - ask: {en: "And the clients of Kafka?", ru: "А клиенты Kafka?"}
    phases: [one node down, without a majority]
    answer: [outage: checkout, errors: checkout, controller]
  - ask: {en: "Is every accepted order in Kafka?", ru: "Все ли принятые заказы есть в Kafka?"}
    answer: [settlement: users]

# yaml-language-server: $schema=scenario.schema.json
