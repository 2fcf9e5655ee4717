# api takes orders by HTTP, and billing stores an invoice for each. prepare.sh chooses the client library in .env.
x-application: &application
  image: ${IMAGE}
  entrypoint: ${PROGRAM}
  restart: unless-stopped
  depends_on: {kafka: {condition: service_started}, db: {condition: service_healthy}}
  volumes: ["./app:/app:ro", "${DEPENDENCIES}:/libraries:ro"]
  environment:
    BROKERS: kafka:9092
    PGHOST: db
    PGUSER: postgres
    PGPASSWORD: example-password
    PYTHONPATH: /libraries
    NODE_PATH: /libraries/node_modules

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
      KAFKA_NUM_PARTITIONS: 3

  db:
    image: kchaos/test-postgres:1
    environment: {POSTGRES_PASSWORD: example-password}
    volumes: ["./tables.sql:/docker-entrypoint-initdb.d/tables.sql:ro"]
    healthcheck: {test: pg_isready -h 127.0.0.1 -U postgres, interval: 2s, retries: 60}

  api:
    <<: *application
    command: [api]

  billing:
    <<: *application
    command: [billing]
