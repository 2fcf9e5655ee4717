name: service-outage
about: >-
  A service takes orders by HTTP and writes them to Kafka. One broker is killed, then a second one:
  first the users wait for a moment, then every order is refused, until Kafka has a majority again.
question: >-
  What do the users of a service notice when the Kafka cluster behind it fails, and for how long?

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
    body: '{"item": "tea", "pieces": 2}'
    status: 201
    contains: saved
    every: 200ms
    timeout: 5s
  # The same outage, seen by a client of Kafka.
  checkout: {produce: payments, rate: 50/s, acks: all}

phases:
  - name: steady
    for: 8s
    expect:
      - available: {plane: http, at_least: 99%}
      - available: {plane: produce, at_least: 99%}

  - name: one node down
    do:
      - kill: {node: broker-and-voter, at: 500ms}    # the last request of "steady" is answered
    for: 20s
    expect:
      - outage: {plane: http, at_most: 18s}
      - quorum: {leader: present, within: 10s}

  - name: without a majority
    do:
      - kill: random 1
      - wait: 1s
    for: 12s
    expect:
      - outage: {plane: http, at_least: 8s}
      - outage: {plane: produce, at_least: 8s}

  - name: recovery
    do:
      - start: stopped
      - wait: {nodes: in-sync, timeout: 90s}
    until: {served: all, timeout: 2m}

  - name: as before
    for: 5s
    expect:
      - available: {plane: http, at_least: 99%}
      - available: {plane: produce, at_least: 99%}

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

# yaml-language-server: $schema=scenario.schema.json
