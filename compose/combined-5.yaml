# Five combined nodes: each is a controller and a broker, so losing one costs a vote and a replica.
# An ordinary Compose file; kchaos sets the port variables to free ports, Compose uses the defaults.
name: kchaos-5

x-node: &node
  image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
  # A node that a fault took down must stay down until the scenario starts it.
  restart: "no"
  # Longer than a controlled shutdown takes while there is a quorum.
  stop_grace_period: 30s

x-environment: &environment
  # Fixed, so that a node that lost its data comes back into the same cluster.
  CLUSTER_ID: kchaosAAAAAAAAAAAAAA5A
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093,4@kafka4:9093,5@kafka5:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
  # Among the nodes, the quorum, and clients on the host.
  KAFKA_LISTENERS: PLAINTEXT://:19092,CONTROLLER://:9093,PLAINTEXT_HOST://:9092
  # A volume: the data outlives stop, kill and start, and goes with the container's volumes.
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  # The same on every node: controllers fix the cluster's minimum from their own setting.
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  # The internal topics must survive what the topics under test survive. Few partitions start faster.
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 10
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 2
  KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS: 10
  KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 2
  KAFKA_SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS: 10
  # A probe of a topic that is not there must not create it.
  KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
  # Consumers of a run come one by one; waiting for more would only delay its start.
  KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
  # Small, with short pauses, and compiled early. For sustained throughput leave out Xmn and TieredStopAtLevel.
  KAFKA_HEAP_OPTS: -Xms256m -Xmx256m -Xmn20m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.1
  # With Kafka's 128 MiB the heap is always nearly full, and each garbage collection looks like an outage.
  KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
  # Changes of leaders in the container's log. Kafka 3 would silence the controller if it were named here.
  KAFKA_LOG4J_LOGGERS: state.change.logger=INFO
  # Log times are read as UTC.
  TZ: UTC

services:
  kafka1:
    <<: *node
    hostname: kafka1
    ports:
      - "127.0.0.1:${KAFKA1_PORT:-29091}:9092"
      - "127.0.0.1:${KAFKA1_CONTROLLER_PORT:-29191}:9093"
    environment:
      <<: *environment
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:19092,PLAINTEXT_HOST://127.0.0.1:${KAFKA1_PORT:-29091}

  kafka2:
    <<: *node
    hostname: kafka2
    ports:
      - "127.0.0.1:${KAFKA2_PORT:-29092}:9092"
      - "127.0.0.1:${KAFKA2_CONTROLLER_PORT:-29192}:9093"
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:19092,PLAINTEXT_HOST://127.0.0.1:${KAFKA2_PORT:-29092}

  kafka3:
    <<: *node
    hostname: kafka3
    ports:
      - "127.0.0.1:${KAFKA3_PORT:-29093}:9092"
      - "127.0.0.1:${KAFKA3_CONTROLLER_PORT:-29193}:9093"
    environment:
      <<: *environment
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka3:19092,PLAINTEXT_HOST://127.0.0.1:${KAFKA3_PORT:-29093}

  kafka4:
    <<: *node
    hostname: kafka4
    ports:
      - "127.0.0.1:${KAFKA4_PORT:-29094}:9092"
      - "127.0.0.1:${KAFKA4_CONTROLLER_PORT:-29194}:9093"
    environment:
      <<: *environment
      KAFKA_NODE_ID: 4
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka4:19092,PLAINTEXT_HOST://127.0.0.1:${KAFKA4_PORT:-29094}

  kafka5:
    <<: *node
    hostname: kafka5
    ports:
      - "127.0.0.1:${KAFKA5_PORT:-29095}:9092"
      - "127.0.0.1:${KAFKA5_CONTROLLER_PORT:-29195}:9093"
    environment:
      <<: *environment
      KAFKA_NODE_ID: 5
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka5:19092,PLAINTEXT_HOST://127.0.0.1:${KAFKA5_PORT:-29095}
