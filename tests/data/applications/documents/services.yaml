services:
  store:
    image: kchaos/test/${STORE}
    command: ${SERVER}
    environment: {MONGO_INITDB_ROOT_USERNAME: root, MONGO_INITDB_ROOT_PASSWORD: example-password}
    healthcheck: {test: [CMD, bash, -c, ": </dev/tcp/store/${PORT}"], interval: 1s, retries: 200}

  api: &service
    image: kchaos/test-programs:1
    init: true
    depends_on: {store: {condition: service_healthy}}
    command: python3 /app/api.py careful
    environment: {PYTHONPATH: /libraries}
    volumes: [".:/app:ro", "${LIBRARIES}/documents:/libraries:ro"]

  worker:
    <<: *service
    command: python3 /app/worker.py ${WORKER}
