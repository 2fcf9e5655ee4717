# Two clusters. The application writes to east, and reads from west what the copier has brought there.
x-node: &node
  KAFKA_NODE_ID: 1
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
  KAFKA_NUM_PARTITIONS: 4
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 3
  KAFKA_HEAP_OPTS: -Xmx256m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1

services:
  east:
    image: apache/kafka:4.4.0
    environment: {<<: *node, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://east:9092"}
  west:
    image: apache/kafka:4.4.0
    environment: {<<: *node, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://west:9092"}
  setup:
    extends: {file: app.yaml, service: app}
    depends_on: [east, west]
    command: python3 /project/copier.py create east:9092 west:9092
  copier:
    extends: {file: app.yaml, service: app}
    depends_on: {setup: {condition: service_completed_successfully}}
    command: python3 /project/copier.py copy east:9092 west:9092
  app:
    extends: {file: app.yaml, service: app}
    depends_on: [copier]
    environment: {BROKER: "east:9092", READ_FROM: "west:9092"}
