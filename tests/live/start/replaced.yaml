# One broker with ZooKeeper, for replaced_broker.sh. None of these images is needed.
services:
  zookeeper:
    image: confluentinc/cp-zookeeper:5.5.0
  kafka:
    image: confluentinc/cp-kafka:5.5.0
    depends_on: [zookeeper]
    ports: ["${PLAIN_PORT}:9092", "${SECURE_PORT}:9094"]
    volumes: ["./certs:/certs"]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_LISTENERS: INSIDE://:29092,OUTSIDE://:9092,LOGIN://:9094
      KAFKA_ADVERTISED_LISTENERS: INSIDE://kafka:29092,OUTSIDE://localhost:${PLAIN_PORT},LOGIN://kafka:9094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,LOGIN:SASL_SSL
      KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_LISTENER_NAME_LOGIN_PLAIN_SASL_JAAS_CONFIG: >-
        org.apache.kafka.common.security.plain.PlainLoginModule required user_shop="${PASSWORD}";
      KAFKA_SSL_KEYSTORE_TYPE: PEM
      KAFKA_SSL_KEYSTORE_LOCATION: /certs/broker.pem
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      KAFKA_CREATE_TOPICS: prices:2:1:compact,visits:1:1
  setup:
    image: confluentinc/cp-kafka:5.5.0
    depends_on: [zookeeper, kafka]
    volumes: ["./setup.sh:/setup.sh"]
    environment: {KAFKA_BROKER_ID: ignored, KAFKA_ZOOKEEPER_CONNECT: ignored}
    command: bash /setup.sh
