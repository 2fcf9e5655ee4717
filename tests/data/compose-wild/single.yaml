# Nothing is said: the image is a cluster of one. What else uses it, by a command, is no node.
name: single
services:
  kafka:
    image: apache/kafka:4.4.0
    ports: ["127.0.0.1:9092:9092"]
    environment:
      - TZ=UTC
  topics:
    image: apache/kafka:4.4.0
    depends_on: [kafka]
    entrypoint: /opt/kafka/bin/kafka-topics.sh
    command: --bootstrap-server kafka:9092 --create --topic 'a b'
