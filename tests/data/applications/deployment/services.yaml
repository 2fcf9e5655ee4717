services:
  careful: &worker
    image: kchaos/test-programs:1
    init: true
    restart: always
    ports: ["127.0.0.1::8080"]
    command: python3 /app/worker.py careful
    environment: {PYTHONPATH: /libraries}
    volumes: [".:/app:ro", "${LIBRARIES}/stores:/libraries:ro"]
  hasty: {<<: *worker, command: python3 /app/worker.py hasty}
  abrupt: {<<: *worker, command: python3 /app/worker.py abrupt}
  static: {<<: *worker, command: python3 /app/worker.py static}
  deaf:
    <<: *worker
    command: python3 /app/worker.py deaf
    stop_grace_period: 2s
    volumes: [".:/app", "${LIBRARIES}/stores:/libraries:ro"]
