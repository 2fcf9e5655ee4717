# wurstmeister's broker: a host name in place of listeners, and KAFKA_CREATE_TOPICS. The set-up needs that topic.
version: "2"
services:
  zookeeper:
    image: wurstmeister/zookeeper
  kafka:
    image: wurstmeister/kafka:2.13-2.8.1
    links: [zookeeper]
    ports: ["9092"]
    environment:
      - KAFKA_ADVERTISED_HOST_NAME=kafka
      - KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181
      - KAFKA_CREATE_TOPICS=visits:2:1
      - KAFKA_AUTO_CREATE_TOPICS_ENABLE=false
  setup:
    image: wurstmeister/kafka:2.13-2.8.1
    depends_on: [kafka]
    command: kafka-topics.sh --bootstrap-server kafka:9092 --alter --topic visits --partitions 4
  app:
    extends: {file: app.yaml, service: app}
    depends_on: {setup: {condition: service_completed_successfully}}
    environment: {BROKER: "kafka:9092"}
