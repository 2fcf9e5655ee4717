# The shape of apache/kafka's own example with dedicated controllers: they publish no port.
---
name: isolated
services:
  controller-1:
    image: ${KAFKA_WILD_IMAGE:-apache/kafka:4.4.0}
    hostname: controller-1
    container_name: controller-1
    environment: &controller
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: 'controller'
      KAFKA_INTER_BROKER_LISTENER_NAME: 'PLAINTEXT'
      KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER'
      KAFKA_CONTROLLER_QUORUM_VOTERS: '1@controller-1:9093,2@controller-2:9093,3@controller-3:9093'
      KAFKA_LISTENERS: 'CONTROLLER://:9093'
      CLUSTER_ID: '4L6g3nShT-eMCtK--X86sw'
      KAFKA_LOG_DIRS: '/tmp/kraft-controller-logs'
  controller-2:
    image: ${KAFKA_WILD_IMAGE:-apache/kafka:4.4.0}
    hostname: controller-2
    environment: {<<: *controller, KAFKA_NODE_ID: 2}
  controller-3:
    image: ${KAFKA_WILD_IMAGE:-apache/kafka:4.4.0}
    hostname: controller-3
    environment: {<<: *controller, KAFKA_NODE_ID: 3}

  broker-1:
    image: ${KAFKA_WILD_IMAGE:-apache/kafka:4.4.0}
    hostname: broker-1
    ports:
      - 29092:9092
    environment: &broker
      KAFKA_NODE_ID: 4
      KAFKA_PROCESS_ROLES: 'broker'
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT'
      KAFKA_LISTENERS: 'PLAINTEXT://:19092,PLAINTEXT_HOST://:9092'
      KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://broker-1:19092,PLAINTEXT_HOST://localhost:29092'
      KAFKA_INTER_BROKER_LISTENER_NAME: 'PLAINTEXT'
      KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER'
      KAFKA_CONTROLLER_QUORUM_VOTERS: '1@controller-1:9093,2@controller-2:9093,3@controller-3:9093'
      CLUSTER_ID: '4L6g3nShT-eMCtK--X86sw'
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_LOG_DIRS: '/tmp/kraft-broker-logs'
    depends_on:
      - controller-1
      - controller-2
      - controller-3
  broker-2:
    image: ${KAFKA_WILD_IMAGE:-apache/kafka:4.4.0}
    hostname: broker-2
    ports:
      - 39092:9092
    environment:
      <<: *broker
      KAFKA_NODE_ID: 5
      KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://broker-2:19092,PLAINTEXT_HOST://localhost:39092'
    depends_on: [controller-1, controller-2, controller-3]
