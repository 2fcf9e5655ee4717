# The smallest cluster, for tests of what happens around it.
services:
  kafka1:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    ports: ["127.0.0.1:${PORT:-29092}:9092", "127.0.0.1:${CONTROLLER_PORT:-29093}:9093"]
    environment:
      CLUSTER_ID: kchaosAAAAAAAAAAAAAAAA
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092
      KAFKA_HEAP_OPTS: -Xms256m -Xmx256m
