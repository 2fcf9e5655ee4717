# Kafka Streams numbers the orders of each item.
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
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1

  # The Kafka image is here for its Java.
  app:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    depends_on: [kafka]
    entrypoint: [java, -Xmx192m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "/app:/libraries/*", Numbering]
    environment: {BUGS: "${BUGS}"}
    volumes: [".:/app:ro", "${LIBRARIES}/streams:/libraries:ro"]
