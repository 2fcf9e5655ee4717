# No service has a stop_grace_period, so Docker Desktop would give each 1 s.
services:
  kafka:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    ports: ["127.0.0.1:${KAFKA_PORT:-29391}:9092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INSIDE:PLAINTEXT,HOST:PLAINTEXT
      KAFKA_LISTENERS: INSIDE://:19092,CONTROLLER://:9093,HOST://:9092
      KAFKA_ADVERTISED_LISTENERS: INSIDE://kafka:19092,HOST://127.0.0.1:${KAFKA_PORT:-29391}
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 1
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_HEAP_OPTS: -Xmx256m
      KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1

  # It handles SIGTERM, and needs two seconds for it.
  reader:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    depends_on: [kafka]
    environment: {KAFKA_HEAP_OPTS: -Xmx96m, KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1}
    command:
      - bash
      - -c
      - >-
        /opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server kafka:19092 --topic orders --group packing --from-beginning &
        trap 'echo finishing the work in hand; sleep 2; kill $$!; wait; exit 0' TERM; wait
