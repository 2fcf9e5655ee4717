# A dynamic quorum: who votes is in the cluster's own metadata, not in settings.
name: e2e-dynamic

x-node: &node
  image: apache/kafka:4.4.0 # whose paths the start script has
  volumes: ["./dynamic-start.sh:/start.sh:ro"]
  command: [bash, /start.sh]

x-environment: &environment
  CLUSTER_ID: kchaosAAAAAAAAAAAAAADA
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: kafka1:9093,kafka2:9093
  KAFKA_INITIAL_CONTROLLERS: 1@kafka1:9093:AAAAAAAAQACAAAAAAAAAAQ,2@kafka2:9093:AAAAAAAAQACAAAAAAAAAAg
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
  KAFKA_LISTENERS: PLAINTEXT://:19092,CONTROLLER://:9093,PLAINTEXT_HOST://:9092
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_HEAP_OPTS: -Xms256m -Xmx256m -Xmn20m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
  KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
  TZ: UTC

services:
  kafka1:
    <<: *node
    hostname: kafka1
    ports: ["127.0.0.1:${KAFKA1_PORT:-29091}:9092"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:19092,PLAINTEXT_HOST://127.0.0.1:${KAFKA1_PORT:-29091}

  kafka2:
    <<: *node
    hostname: kafka2
    ports: ["127.0.0.1:${KAFKA2_PORT:-29092}:9092"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:19092,PLAINTEXT_HOST://127.0.0.1:${KAFKA2_PORT:-29092}

  ui:
    image: 127.0.0.1:9/ui:1
    depends_on: [kafka1]
