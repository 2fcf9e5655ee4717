services:
  postgres:
    image: kchaos/test-postgres:1
    environment: {POSTGRES_PASSWORD: example-password}
    volumes: ["./tables.sql:/docker-entrypoint-initdb.d/tables.sql:ro"]
    healthcheck: {test: pg_isready -h 127.0.0.1 -U postgres, interval: 1s, retries: 200}

  writer: &service
    image: kchaos/test-programs:1
    init: true
    depends_on: {postgres: {condition: service_healthy}}
    command: python3 /app/meter.py write
    environment: {PYTHONPATH: "/libraries/stores:/libraries/python"}
    volumes: [".:/app:ro", "${LIBRARIES}:/libraries:ro"]

  reader:
    <<: *service
    command: python3 /app/meter.py read
