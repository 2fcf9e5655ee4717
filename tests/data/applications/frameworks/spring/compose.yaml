# Spring Boot takes orders by HTTP, and a listener stores them in PostgreSQL.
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

  db:
    image: kchaos/test-postgres:1
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: example-password, POSTGRES_DB: shop}
    volumes: ["./tables.sql:/docker-entrypoint-initdb.d/tables.sql:ro"]
    healthcheck: {test: pg_isready -h 127.0.0.1 -U shop, interval: 2s, retries: 60}

  # The Kafka image is here for its Java.
  app:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    depends_on: {kafka: {condition: service_started}, db: {condition: service_healthy}}
    entrypoint: [java, -Xmx192m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -Xverify:none, -cp, "/app:/libraries/*", shop.Shop]
    environment: {BUGS: "${BUGS}"}
    volumes: [".:/app:ro", "${LIBRARIES}/spring:/libraries:ro"]
    ports: ["127.0.0.1::8080"]
