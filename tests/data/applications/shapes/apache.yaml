# Apache's image without settings. It advertises localhost:9092, so the application runs on the host, and the
# set-up service in the host's network.
services:
  broker:
    image: apache/kafka:latest
    ports: ["9092:9092"]
  setup:
    image: apache/kafka:latest
    network_mode: host
    depends_on: [broker]
    command: /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --create --topic visits --partitions 4 --replication-factor 1
