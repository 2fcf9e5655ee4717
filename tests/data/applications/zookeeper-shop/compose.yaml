# The shop's API with ZooKeeper, and each kind of path that a checkout moves. Tests add compose/shop/Shop.base64 to api/.
services:
  zookeeper:
    image: wurstmeister/zookeeper
  kafka:
    image: wurstmeister/kafka
    depends_on: [zookeeper]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_LISTENERS: PLAINTEXT://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  api:
    build: {context: api, args: {BASE: "${SHOP_BASE:-apache/kafka:4.4.0}"}}
    depends_on: [kafka]
    env_file: api.env
    environment:
      BOOTSTRAP_SERVERS: ${SHOP_BROKER:?}
    volumes: ["./api:/srv:ro"]
