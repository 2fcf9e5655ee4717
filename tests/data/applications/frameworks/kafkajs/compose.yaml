# KafkaJS: api takes orders, and worker books them in a ledger, which is no database that kchaos knows.
x-node: &node
  image: kchaos/test-programs:1
  init: true
  working_dir: /app
  environment: {BUGS: "${BUGS}"}
  volumes: [".:/app:ro", "${LIBRARIES}/node:/libraries/node:ro"]

services:
  kafka:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1

  ledger:
    <<: *node
    command: node ledger.cjs

  api:
    <<: *node
    command: node api.cjs
    depends_on: [kafka]
    ports: ["127.0.0.1::8080"]

  worker:
    <<: *node
    command: node worker.cjs
    depends_on: [kafka, ledger]
