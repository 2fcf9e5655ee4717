# Bitnami's image as one KRaft node, known by an alias in a network of the project.
services:
  broker:
    image: bitnami/kafka:3.7
    networks: {backend: {aliases: [events]}}
    volumes: ["data:/bitnami"]
    environment:
      - KAFKA_CFG_NODE_ID=0
      - KAFKA_CFG_PROCESS_ROLES=controller,broker
      - KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=0@broker:9093
      - KAFKA_CFG_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093
      - KAFKA_CFG_ADVERTISED_LISTENERS=PLAINTEXT://:9092
      - KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
      - KAFKA_CFG_CONTROLLER_LISTENER_NAMES=CONTROLLER
      - KAFKA_CFG_AUTO_CREATE_TOPICS_ENABLE=false
  setup:
    image: bitnami/kafka:3.7
    networks: [backend]
    depends_on: [broker]
    command: /opt/bitnami/kafka/bin/kafka-topics.sh --bootstrap-server events:9092 --create --topic visits --partitions 4
  app:
    extends: {file: app.yaml, service: app}
    networks: [backend]
    depends_on: {setup: {condition: service_completed_successfully}}
    environment: {BROKER: "events:9092"}
networks:
  backend:
volumes:
  data:
