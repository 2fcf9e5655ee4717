# FastAPI takes orders from callers with a key, and a worker stores them in MariaDB. Both use aiokafka.
x-python: &python
  image: kchaos/test-programs:1
  init: true
  depends_on: [kafka, db]
  working_dir: /app
  environment: {BUGS: "${BUGS}", PYTHONPATH: /libraries}
  volumes: [".:/app:ro", "${LIBRARIES}/fastapi:/libraries:ro"]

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
    image: kchaos/test-mariadb:1
    environment:
      MARIADB_ROOT_PASSWORD: example-root-password
      MARIADB_DATABASE: shop
      MARIADB_USER: shop
      MARIADB_PASSWORD: example-password
    volumes: ["./tables.sql:/docker-entrypoint-initdb.d/tables.sql:ro"]

  api:
    <<: *python
    command: python3 -m uvicorn api:app --host 0.0.0.0 --no-access-log
    ports: ["127.0.0.1::8000"]

  worker:
    <<: *python
    command: python3 worker.py
