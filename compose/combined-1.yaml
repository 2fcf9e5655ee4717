# One node that is controller and broker, as applications are developed against. Its loss is an outage.
# An ordinary Compose file; kchaos sets the port variables to free ports, Compose uses the defaults.
name: kchaos-1

services:
  kafka1:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    hostname: kafka1
    # A node that a fault took down must stay down until the scenario starts it.
    restart: "no"
    stop_grace_period: 30s
    ports:
      - "127.0.0.1:${KAFKA1_PORT:-29091}:9092"
      - "127.0.0.1:${KAFKA1_CONTROLLER_PORT:-29191}:9093"
    environment:
      CLUSTER_ID: kchaosAAAAAAAAAAAAAA1A
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
      # For other containers, the quorum, and clients on the host.
      KAFKA_LISTENERS: PLAINTEXT://:19092,CONTROLLER://:9093,PLAINTEXT_HOST://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:19092,PLAINTEXT_HOST://127.0.0.1:${KAFKA1_PORT:-29091}
      # A volume: the data outlives stop, kill and start, and goes with the container's volumes.
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      # Kafka's default of three replicas would keep groups and transactions from working.
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 10
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS: 10
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS: 10
      # A probe of a topic that is not there must not create it.
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      # Consumers of a run come one by one; waiting for more would only delay its start.
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      # Small, quick to start, with short pauses.
      KAFKA_HEAP_OPTS: -Xms256m -Xmx256m -Xmn20m
      KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
      # With Kafka's 128 MiB the heap is always nearly full, and each garbage collection looks like an outage.
      KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
      KAFKA_LOG4J_LOGGERS: state.change.logger=INFO
      # Log times are read as UTC.
      TZ: UTC
