services:
  db:
    image: kchaos/test-postgres:1
    environment: {POSTGRES_PASSWORD: example-password}
    expose: [5432]
    healthcheck: {test: pg_isready -h 127.0.0.1 -U postgres, interval: 1s, retries: 200}
  api: &service
    image: kchaos/test-programs:1
    init: true
    command: python3 /app/api.py
    environment: {PYTHONPATH: /libraries, BUG: "${BUG:-}"}
    volumes: [".:/app:ro", "${LIBRARIES}/stores:/libraries:ro"]
  billing:
    <<: *service
    command: python3 /app/billing.py
