# Seven small programs in four client libraries on three nodes. With BUGS=1 each has one bug; without, none.
# prepare.sh makes a copy of this folder that can run. Each program counts for itself, in journal/.
x-node: &node
  image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}

x-settings: &settings
  CLUSTER_ID: plantedAAAAAAAAAAAAAAA
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,HOST://:9094
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 3
  KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
  KAFKA_HEAP_OPTS: -Xms256m -Xmx256m -Xmn20m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
  KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608

x-program: &program
  image: kchaos/test-programs:1
  init: true
  working_dir: /programs
  volumes: [".:/programs:ro", "./journal:/journal", "${LIBRARIES}:/libraries:ro"]
  depends_on: {topics: {condition: service_completed_successfully}}

x-brokers: &brokers
  BROKERS: kafka1:9092,kafka2:9092,kafka3:9092

services:
  kafka1:
    <<: *node
    ports: ["127.0.0.1:28491:9094"]
    environment: {<<: *settings, KAFKA_NODE_ID: 1, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092,HOST://127.0.0.1:28491"}
  kafka2:
    <<: *node
    ports: ["127.0.0.1:28492:9094"]
    environment: {<<: *settings, KAFKA_NODE_ID: 2, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092,HOST://127.0.0.1:28492"}
  kafka3:
    <<: *node
    ports: ["127.0.0.1:28493:9094"]
    environment: {<<: *settings, KAFKA_NODE_ID: 3, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka3:9092,HOST://127.0.0.1:28493"}

  topics:
    <<: *program
    command: python3 topics.py
    depends_on: [kafka1, kafka2, kafka3]
    environment: *brokers
  auditor:
    <<: *program
    command: python3 auditor.py
    environment: {<<: *brokers, NAME: auditor}

  shop:
    <<: *program
    command: python3 shop.py
    environment: {<<: *brokers, NAME: shop, BUG: "${BUGS:+unchecked-send}"}
  worker:
    <<: *program
    command: python3 worker.py
    environment: {<<: *brokers, NAME: worker, BUG: "${BUGS:+early-commit}"}
  meter:
    <<: *program
    command: python3 meter.py
    environment: {<<: *brokers, NAME: meter, BUG: "${BUGS:+acks-1}"}
  feed:
    <<: *program
    command: python3 feed.py
    environment: {<<: *brokers, NAME: feed, BUG: "${BUGS:+crash}"}
  billing:
    <<: *program
    command: node billing.cjs
    environment: {<<: *brokers, NAME: billing, BUG: "${BUGS:+no-idempotence}"}
  mailer:
    <<: *program
    command: node mailer.cjs
    environment: {<<: *brokers, NAME: mailer, BUG: "${BUGS:+never-back}"}
  stock:
    <<: *program
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    entrypoint: [java, -Xmx48m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "/programs:/libraries/java/*", Stock]
    environment: {NAME: stock, BROKERS: "${STOCK_BROKERS}"}
