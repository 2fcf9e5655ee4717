services:
  # The sender runs on this machine.
  kafka:
    ports: ["127.0.0.1:${KAFKA_PORT:-29092}:29092"]
    environment:
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,HOST://:29092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,HOST://127.0.0.1:${KAFKA_PORT:-29092}
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,HOST:PLAINTEXT
  registry:
    image: kchaos/test-programs:1
    init: true
    command: python3 /app/registry.py
    expose: [8081]
    volumes: [".:/app:ro"]
  ledger:
    image: kchaos/test-programs:1
    init: true
    command: python3 /app/ledger.py
    environment: {PYTHONPATH: "/libraries:/avro", BUG: "${BUG:-}"}
    volumes: [".:/app:ro", "${LIBRARIES}/stores:/libraries:ro", "${LIBRARIES}/avro:/avro:ro"]
