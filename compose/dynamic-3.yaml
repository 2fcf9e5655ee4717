# Three combined nodes with a dynamic quorum (Kafka 3.9 or later): voters can be removed and added.
# An ordinary Compose file; kchaos sets the port variables to free ports, Compose uses the defaults.
name: kchaos-dynamic-3

x-node: &node
  image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
  # A node that a fault took down must stay down until the scenario starts it.
  restart: "no"
  # Longer than a controlled shutdown takes while there is a quorum.
  stop_grace_period: 30s
  # The image's own script formats only static quorums. A disk that was replaced is formatted without
  # the initial controllers, as Kafka requires: it gets a new directory id, which has no vote.
  command:
    - bash
    - -c
    - |
      set -eu
      file=/opt/kafka/config/server.properties
      for name in $${!KAFKA_*}; do
        key=$${name#KAFKA_}
        key=$${key//_/.}
        echo "$${key,,}=$${!name}"
      done >$$file
      voters=--initial-controllers=$$KAFKA_INITIAL_CONTROLLERS
      [ ! -e /tmp/formatted-once ] || voters=--no-initial-controllers
      [ -e "$${KAFKA_LOG_DIRS%%,*}/meta.properties" ] ||
        /opt/kafka/bin/kafka-storage.sh format -t "$$CLUSTER_ID" -c $$file "$$voters"
      touch /tmp/formatted-once
      exec /opt/kafka/bin/kafka-server-start.sh $$file

x-environment: &environment
  # Fixed, so that a node that lost its data comes back into the same cluster.
  CLUSTER_ID: kchaosAAAAAAAAAAAAAADA
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: kafka1:9093,kafka2:9093,kafka3:9093
  # The first voters, each with the id of its directory.
  KAFKA_INITIAL_CONTROLLERS: 1@kafka1:9093:kchaosAAQACAAAAAAAAA1A,2@kafka2:9093:kchaosAAQACAAAAAAAAA2A,3@kafka3:9093:kchaosAAQACAAAAAAAAA3A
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
  # Small, quick to start, with short pauses. For sustained throughput leave out Xmn and TieredStopAtLevel.
  KAFKA_HEAP_OPTS: -Xms256m -Xmx256m -Xmn20m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
  # With Kafka's 128 MiB the heap is always nearly full, and each garbage collection looks like an outage.
  KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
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
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:19092,CONTROLLER://kafka1:9093,PLAINTEXT_HOST://127.0.0.1:${KAFKA1_PORT:-29091}

  kafka2:
    <<: *node
    hostname: kafka2
    ports:
      - "127.0.0.1:${KAFKA2_PORT:-29092}:9092"
      - "127.0.0.1:${KAFKA2_CONTROLLER_PORT:-29192}:9093"
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:19092,CONTROLLER://kafka2:9093,PLAINTEXT_HOST://127.0.0.1:${KAFKA2_PORT:-29092}

  kafka3:
    <<: *node
    hostname: kafka3
    ports:
      - "127.0.0.1:${KAFKA3_PORT:-29093}:9092"
      - "127.0.0.1:${KAFKA3_CONTROLLER_PORT:-29193}:9093"
    environment:
      <<: *environment
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka3:19092,CONTROLLER://kafka3:9093,PLAINTEXT_HOST://127.0.0.1:${KAFKA3_PORT:-29093}
