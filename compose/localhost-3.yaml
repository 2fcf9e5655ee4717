# Three nodes for programs on this machine: localhost:9092, 9093 and 9094. Topics are created when
# they are first used. If one of these ports is taken, kchaos chooses another one; $KCHAOS_BOOTSTRAP
# has the addresses in any case.
name: kchaos-localhost

x-node: &node
  image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
  restart: "no"
  stop_grace_period: 30s

x-environment: &environment
  CLUSTER_ID: kchaosAAAAAAAAAAAAAA3A
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
  KAFKA_LISTENERS: PLAINTEXT://:19092,CONTROLLER://:9093,PLAINTEXT_HOST://:9092
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_NUM_PARTITIONS: 3
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  # Few partitions start faster.
  KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 10
  KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS: 10
  KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
  KAFKA_BROKER_SESSION_TIMEOUT_MS: ${SESSION_TIMEOUT_MS:-9000}
  KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: ${HEARTBEAT_INTERVAL_MS:-2000}
  KAFKA_HEAP_OPTS: -Xms256m -Xmx256m -Xmn20m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
  # With Kafka's 128 MiB the heap is always nearly full, and each garbage collection looks like an outage.
  KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
  TZ: UTC

services:
  kafka1:
    <<: *node
    hostname: kafka1
    ports:
      - "127.0.0.1:${KAFKA1_PORT:-9092}:9092"
      - "127.0.0.1:${KAFKA1_CONTROLLER_PORT:-29191}:9093"
    environment:
      <<: *environment
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:19092,PLAINTEXT_HOST://127.0.0.1:${KAFKA1_PORT:-9092}

  kafka2:
    <<: *node
    hostname: kafka2
    ports:
      - "127.0.0.1:${KAFKA2_PORT:-9093}:9092"
      - "127.0.0.1:${KAFKA2_CONTROLLER_PORT:-29192}:9093"
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:19092,PLAINTEXT_HOST://127.0.0.1:${KAFKA2_PORT:-9093}

  kafka3:
    <<: *node
    hostname: kafka3
    ports:
      - "127.0.0.1:${KAFKA3_PORT:-9094}:9092"
      - "127.0.0.1:${KAFKA3_CONTROLLER_PORT:-29193}:9093"
    environment:
      <<: *environment
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka3:19092,PLAINTEXT_HOST://127.0.0.1:${KAFKA3_PORT:-9094}
