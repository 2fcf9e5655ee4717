services:
  postgres:
    image: kchaos/test-postgres:1
    environment: {POSTGRES_PASSWORD: example-password}
    healthcheck: {test: pg_isready -h 127.0.0.1 -U postgres, interval: 1s, retries: 200}

  redis:
    image: kchaos/test/redis:1
    command: redis-server --protected-mode no

  api: &service
    image: kchaos/test-programs:1
    init: true
    depends_on: {postgres: {condition: service_healthy}}
    command: python3 /app/app.py api
    environment: {PYTHONPATH: /libraries, PYTHONUNBUFFERED: ""}
    volumes: [".:/app:ro", "${LIBRARIES}/stores:/libraries:ro"]

  noisy: {<<: *service, command: python3 /app/app.py noisy}
  inbox: {<<: *service, command: python3 /app/app.py inbox}
  keys: {<<: *service, command: python3 /app/app.py keys}
  other: {<<: *service, command: "python3 /app/app.py ${OTHER}"}
