# One node by its mounted file, another by the same and what its command overrides; a dynamic quorum.
name: mounted
x-kafka: &kafka
  image: apache/kafka:4.4.0
  volumes: ["./config:/mnt/shared/config:ro"]
  env_file: config/common.env
services:
  kafka1:
    <<: *kafka
    ports: ["127.0.0.1:29092:9092", "127.0.0.1:29191:9093"]
    stop_grace_period: 1m
  kafka2:
    <<: *kafka
    command:
      - sh
      - -c
      - >-
        /opt/kafka/bin/kafka-storage.sh format -t $$CLUSTER_ID -c /mnt/shared/config/server.properties &&
        exec /opt/kafka/bin/kafka-server-start.sh /mnt/shared/config/server.properties
        --override node.id=2 --override process.roles=broker
        --override listeners=PLAINTEXT://:19092,HOST://:9092
        --override advertised.listeners=PLAINTEXT://kafka2:19092,HOST://localhost:29093
    ports:
      - {target: 9092, published: 29093, host_ip: 127.0.0.1}
