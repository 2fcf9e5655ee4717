# An outbox with Kafka Connect: api → table outbox → Debezium → topic → a sink → table shipments.
# Run `mvn package` first. The sink gives up at the first error of its database; docs/guides/connect.md finds that.
name: connect

x-postgres: &postgres
  image: ${POSTGRES_IMAGE:-postgres:17}
  environment: {POSTGRES_PASSWORD: example-password}
  healthcheck: {test: pg_isready -h 127.0.0.1 -U postgres, interval: 1s, retries: 200}

services:
  kafka:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1

  shop:
    <<: *postgres
    command: postgres -c wal_level=logical
    volumes: ["./shop.sql:/docker-entrypoint-initdb.d/shop.sql:ro,z"]

  warehouse:
    <<: *postgres
    volumes: ["./warehouse.sql:/docker-entrypoint-initdb.d/warehouse.sql:ro,z"]

  api:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    depends_on: {shop: {condition: service_healthy}}
    command: java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp /app/* Api
    volumes: ["./target/plugin:/app:ro,z"]
    ports: ["127.0.0.1::8080"]

  connect:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    depends_on:
      kafka: {condition: service_started}
      shop: {condition: service_healthy}
      warehouse: {condition: service_healthy}
    command: /opt/kafka/bin/kafka-run-class.sh org.apache.kafka.connect.cli.ConnectDistributed /worker.properties
    environment:
      KAFKA_HEAP_OPTS: -Xmx384m
      KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
    volumes: ["./worker.properties:/worker.properties:ro,z", "./target/plugin:/plugins/example:ro,z"]

  # Registers the connectors, and ends.
  register:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    depends_on: [connect]
    command:
      - sh
      - -c
      - >-
        for file in /connectors/*.json; do
        until wget -qO /dev/null --header 'Content-Type: application/json' --post-file $$file http://connect:8083/connectors;
        do sleep 1; done; done
    volumes: ["./connectors:/connectors:ro,z"]
