# Two brokers in two racks, each with two log directories; the first one is the only controller.
x-environment: &environment
  CLUSTER_ID: kchaosAAAAAAAAAAAAAAAA
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
  KAFKA_LOG_DIRS: /var/lib/kafka/data/d0,/var/lib/kafka/data/d1
  KAFKA_METADATA_LOG_DIR: /var/lib/kafka/data/metadata
  KAFKA_REPLICA_LAG_TIME_MAX_MS: 5000
  KAFKA_HEAP_OPTS: -Xms256m -Xmx256m -Xmn20m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
  KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608

services:
  kafka1:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    ports: ["127.0.0.1:${PORT1:-29091}:9092", "127.0.0.1:${CONTROLLER_PORT:-29191}:9093"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 1
      KAFKA_BROKER_RACK: a
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092
  kafka2:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    ports: ["127.0.0.1:${PORT2:-29092}:9092"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
      KAFKA_BROKER_RACK: b
      KAFKA_PROCESS_ROLES: broker
      KAFKA_LISTENERS: PLAINTEXT://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:9092
