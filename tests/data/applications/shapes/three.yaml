# Three brokers with ZooKeeper. The application knows only the second.
x-broker: &broker
  image: confluentinc/cp-kafka:7.3.2
  depends_on: [zoo]

x-settings: &settings
  KAFKA_ZOOKEEPER_CONNECT: zoo:2181
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT
  KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
  KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"

services:
  zoo:
    image: confluentinc/cp-zookeeper:7.3.2
    environment: {ZOOKEEPER_CLIENT_PORT: 2181}
  kafka1:
    <<: *broker
    ports: ["28595:28595"]
    environment: {<<: *settings, KAFKA_BROKER_ID: 1, KAFKA_ADVERTISED_LISTENERS: "INSIDE://kafka1:19091,OUTSIDE://127.0.0.1:28595"}
  kafka2:
    <<: *broker
    ports: ["28596:28596"]
    environment: {<<: *settings, KAFKA_BROKER_ID: 2, KAFKA_ADVERTISED_LISTENERS: "INSIDE://kafka2:19092,OUTSIDE://127.0.0.1:28596"}
  kafka3:
    <<: *broker
    ports: ["28597:28597"]
    environment: {<<: *settings, KAFKA_BROKER_ID: 3, KAFKA_ADVERTISED_LISTENERS: "INSIDE://kafka3:19093,OUTSIDE://127.0.0.1:28597"}
  setup:
    image: confluentinc/cp-kafka:7.3.2
    depends_on: [kafka1, kafka2, kafka3]
    command: bash -c "cub kafka-ready -b kafka1:19091 3 60 && kafka-topics --bootstrap-server kafka3:19093 --create --topic visits --partitions 4 --replication-factor 3"
  app:
    extends: {file: app.yaml, service: app}
    depends_on: {setup: {condition: service_completed_successfully}}
    environment: {BROKER: "kafka2:19092"}
