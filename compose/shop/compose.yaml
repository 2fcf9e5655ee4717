# A small shop as people develop one: a single broker, a service that takes orders by HTTP, and one
# that reads them. It loses and doubles orders; docs/getting-started/find-bugs.md finds out why with `kchaos check`.
name: shop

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

  # Shop.java. The Kafka image has Java and Kafka's client but no compiler, so it comes compiled.
  api:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    depends_on: [kafka]
    environment:
      BOOTSTRAP_SERVERS: kafka:9092
      WAIT_FOR_KAFKA: "false"
      ACKS: "1"
      IDEMPOTENCE: "false"
    command:
      - sh
      - -c
      - >-
        sed 1d /srv/Shop.base64 | base64 -d >/tmp/Shop.class &&
        exec java -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/tmp:/opt/kafka/libs/*' Shop
    volumes: ["./Shop.base64:/srv/Shop.base64:ro,z"]
    ports: ["127.0.0.1::8080"]

  # Prints the orders.
  packing:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    depends_on: [kafka]
    environment:
      KAFKA_HEAP_OPTS: -Xmx96m -XX:TieredStopAtLevel=1
    command: >-
      /opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server kafka:9092
      --topic orders --group packing --from-beginning
