# A controller, and a broker that takes Kafka's unsigned tokens on its published port and checks ACLs.
x-environment: &environment
  CLUSTER_ID: kchaosAAAAAAAAAAAAAAAA
  KAFKA_CONTROLLER_QUORUM_VOTERS: 11@controller1:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT,ADMIN:PLAINTEXT,CLIENT:SASL_PLAINTEXT
  KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
  KAFKA_SUPER_USERS: User:ANONYMOUS
  KAFKA_HEAP_OPTS: -Xmx256m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1

services:
  controller1:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    environment:
      <<: *environment
      KAFKA_NODE_ID: 11
      KAFKA_PROCESS_ROLES: controller
      KAFKA_LISTENERS: CONTROLLER://:9093

  kafka1:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    ports:
      - "127.0.0.1:${ADMIN_PORT:-29091}:9092"
      - "127.0.0.1:${CLIENT_PORT:-29094}:9094"
    environment:
      <<: *environment
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker
      KAFKA_LISTENERS: INTERNAL://:19092,ADMIN://:9092,CLIENT://:9094
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka1:19092,ADMIN://127.0.0.1:${ADMIN_PORT:-29091},CLIENT://127.0.0.1:${CLIENT_PORT:-29094}
      KAFKA_SASL_ENABLED_MECHANISMS: OAUTHBEARER
      KAFKA_LISTENER_NAME_CLIENT_OAUTHBEARER_SASL_JAAS_CONFIG: >-
        org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required
        unsecuredLoginStringClaim_sub="broker";
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
