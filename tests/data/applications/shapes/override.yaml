# Strimzi's image, whose shell fills in the options. The application needs their port and their four partitions.
services:
  zookeeper:
    image: strimzi/kafka:0.38.0-kafka-3.6.0
    command: [sh, -c, "bin/zookeeper-server-start.sh config/zookeeper.properties"]
  kafka:
    image: strimzi/kafka:0.38.0-kafka-3.6.0
    depends_on: [zookeeper]
    command:
      - sh
      - -c
      - >-
        export PORT=29092 && bin/kafka-server-start.sh config/server.properties --override zookeeper.connect=$${ZK}
        --override listeners=PLAINTEXT://:$$PORT --override advertised.listeners=$${SHOWN}
        --override num.partitions=$${PARTS}
    environment: {ZK: "zookeeper:2181", SHOWN: "PLAINTEXT://kafka:29092", PARTS: 4}
  setup:
    image: strimzi/kafka:0.38.0-kafka-3.6.0
    depends_on: [kafka]
    command: [sh, -c, "bin/kafka-topics.sh --bootstrap-server kafka:29092 --create --topic visits"]
  app:
    extends: {file: app.yaml, service: app}
    depends_on: {setup: {condition: service_completed_successfully}}
    environment: {BROKER: "kafka:29092"}
