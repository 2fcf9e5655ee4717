# Every listener wants TLS and a login. Nothing is published, and brokers advertise their own names only.
name: e2e-secured

x-node: &node
  image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
  entrypoint: [/bin/bash, /secured-start.sh]
  volumes:
    - ./secured-start.sh:/secured-start.sh:ro
    - ../../data/security:/certificates:ro

x-environment: &environment
  CLUSTER_ID: kchaosAAAAAAAAAAAAAASA
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
  KAFKA_LISTENERS: CLIENTS://:9092,CONTROLLER://:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:SASL_SSL,CONTROLLER:SASL_SSL
  KAFKA_SSL_KEYSTORE_TYPE: PEM
  KAFKA_SSL_KEYSTORE_LOCATION: /certificates/kafka1.pem
  KAFKA_SSL_TRUSTSTORE_TYPE: PEM
  KAFKA_SSL_TRUSTSTORE_LOCATION: /certificates/ca.pem
  KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM: "" # one certificate for all nodes
  KAFKA_SASL_ENABLED_MECHANISMS: ${MECHANISM:-SCRAM-SHA-512},PLAIN
  KAFKA_LISTENER_NAME_CONTROLLER_SASL_ENABLED_MECHANISMS: PLAIN
  KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: ${MECHANISM:-SCRAM-SHA-512}
  KAFKA_SASL_MECHANISM_CONTROLLER_PROTOCOL: PLAIN # SCRAM's users are in the metadata, which controllers need first
  KAFKA_LISTENER_NAME_CLIENTS_SCRAM___SHA___512_SASL_JAAS_CONFIG: >-
    org.apache.kafka.common.security.scram.ScramLoginModule required username="admin" password="admin-secret";
  KAFKA_LISTENER_NAME_CLIENTS_PLAIN_SASL_JAAS_CONFIG: &plain >-
    org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="admin-secret"
    user_admin="admin-secret" user_alice="alice-secret";
  KAFKA_LISTENER_NAME_CONTROLLER_PLAIN_SASL_JAAS_CONFIG: *plain
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_HEAP_OPTS: -Xms256m -Xmx256m -Xmn20m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
  KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
  TZ: UTC

services:
  kafka1:
    <<: *node
    environment: {<<: *environment, KAFKA_NODE_ID: 1, KAFKA_ADVERTISED_LISTENERS: "CLIENTS://kafka1:9092"}
  kafka2:
    <<: *node
    environment: {<<: *environment, KAFKA_NODE_ID: 2, KAFKA_ADVERTISED_LISTENERS: "CLIENTS://kafka2:9092"}
  kafka3:
    <<: *node
    environment: {<<: *environment, KAFKA_NODE_ID: 3, KAFKA_ADVERTISED_LISTENERS: "CLIENTS://kafka3:9092"}
