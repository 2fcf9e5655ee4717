# A bank. RELAY, FIRST and SECOND are the arguments of bank.py in three services.
services:
  kafka:
    extends: {file: kafka.yaml, service: kafka}

  postgres:
    image: kchaos/test-postgres:1
    environment: {POSTGRES_PASSWORD: example-password}
    volumes: ["./tables.sql:/docker-entrypoint-initdb.d/tables.sql:ro"]
    healthcheck: {test: pg_isready -h 127.0.0.1 -U postgres, interval: 1s, retries: 200}

  api: &service
    image: kchaos/test-programs:1
    init: true
    depends_on: {postgres: {condition: service_healthy}}
    command: python3 /app/bank.py api
    environment: {PYTHONPATH: /libraries}
    volumes: [".:/app:ro", "${LIBRARIES}/stores:/libraries:ro"]

  relay:
    <<: *service
    command: python3 /app/bank.py ${RELAY}

  first:
    <<: *service
    command: python3 /app/bank.py ${FIRST}

  second:
    <<: *service
    command: python3 /app/bank.py ${SECOND}
