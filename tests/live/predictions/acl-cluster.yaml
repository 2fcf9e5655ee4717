# Three controllers and three brokers with an authorizer. Clients log in; the nodes are super users.
x-environment: &environment
  KAFKA_CONTROLLER_QUORUM_VOTERS: 11@controller1:9093,12@controller2:9093,13@controller3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,CLIENT:SASL_PLAINTEXT
  KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
  KAFKA_SUPER_USERS: User:ANONYMOUS
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_HEAP_OPTS: -Xms256m -Xmx256m -Xmn20m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
  KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608

x-controller: &controller
  <<: *environment
  KAFKA_PROCESS_ROLES: controller
  KAFKA_LISTENERS: CONTROLLER://:9093

x-broker: &broker
  <<: *environment
  KAFKA_PROCESS_ROLES: broker
  KAFKA_LISTENERS: INTERNAL://:19092,CLIENT://:9092
  KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
  KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG: >-
    org.apache.kafka.common.security.plain.PlainLoginModule required user_gate="secret"
    user_denied="secret" user_noconfigs="secret" user_prefix="secret" user_nobody="secret";

services:
  controller1:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    ports: ["127.0.0.1:${CONTROLLER1_PORT:-29191}:9093"]
    environment: {<<: *controller, KAFKA_NODE_ID: 11}
  controller2:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    ports: ["127.0.0.1:${CONTROLLER2_PORT:-29192}:9093"]
    environment: {<<: *controller, KAFKA_NODE_ID: 12}
  controller3:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    ports: ["127.0.0.1:${CONTROLLER3_PORT:-29193}:9093"]
    environment: {<<: *controller, KAFKA_NODE_ID: 13}
  kafka1:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    ports: ["127.0.0.1:${KAFKA1_PORT:-29091}:9092"]
    environment:
      <<: *broker
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka1:19092,CLIENT://127.0.0.1:${KAFKA1_PORT:-29091}
  kafka2:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    ports: ["127.0.0.1:${KAFKA2_PORT:-29092}:9092"]
    environment:
      <<: *broker
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka2:19092,CLIENT://127.0.0.1:${KAFKA2_PORT:-29092}
  kafka3:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    ports: ["127.0.0.1:${KAFKA3_PORT:-29093}:9092"]
    environment:
      <<: *broker
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka3:19092,CLIENT://127.0.0.1:${KAFKA3_PORT:-29093}
