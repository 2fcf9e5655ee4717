# The application registers in the brokers' ZooKeeper, at another port than usual. Kafka 3.9 has ZooKeeper's classes.
x-java: &java
  image: apache/kafka:3.9.1
  entrypoint: [java, -Xmx128m, -XX:TieredStopAtLevel=1, -Dzookeeper.admin.enableServer=false, -cp, /opt/kafka/libs/*]

services:
  zookeeper:
    <<: *java
    command: org.apache.zookeeper.server.ZooKeeperServerMain 32181 /tmp/data
    healthcheck: {test: [CMD, bash, -c, ": <>/dev/tcp/127.0.0.1/32181"], interval: 2s, start_period: 2m}
  kafka:
    image: confluentinc/cp-kafka:7.5.0
    depends_on: [zookeeper]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:32181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_CREATE_TOPICS: visits:4:1
  register:
    <<: *java
    depends_on: {zookeeper: {condition: service_healthy}, kafka: {condition: service_started}}
    command: org.apache.zookeeper.ZooKeeperMain -server zookeeper:32181 create /shop open
  app:
    extends: {file: app.yaml, service: app}
    depends_on: {register: {condition: service_completed_successfully}}
    environment: {BROKER: "kafka:9092"}
