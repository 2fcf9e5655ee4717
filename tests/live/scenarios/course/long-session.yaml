# A broker session twice as long as Kafka's default.
x-node: &node
  environment: {KAFKA_BROKER_SESSION_TIMEOUT_MS: 18000}
services:
  kafka1: *node
  kafka2: *node
  kafka3: *node
