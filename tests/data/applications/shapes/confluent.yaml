# Confluent's broker with ZooKeeper, a health check, and a set-up service in the broker's image.
services:
  zookeeper:
    image: confluentinc/cp-zookeeper:7.5.0
    environment: {ZOOKEEPER_CLIENT_PORT: 2181}
  kafka:
    image: confluentinc/cp-kafka:7.5.0
    depends_on: [zookeeper]
    ports: ["28591:28591"]
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:29092,PLAINTEXT_HOST://localhost:28591
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
    healthcheck:
      test: kafka-topics --bootstrap-server localhost:29092 --list
      interval: 10s
  setup:
    image: confluentinc/cp-kafka:7.5.0
    depends_on: {kafka: {condition: service_healthy}}
    entrypoint: [/bin/sh, -c]
    command: ["kafka-topics --bootstrap-server kafka:29092 --create --topic visits --partitions 4 --replication-factor 1"]
  app:
    extends: {file: app.yaml, service: app}
    depends_on: {setup: {condition: service_completed_successfully}}
    environment: {BROKER: "kafka:29092"}
