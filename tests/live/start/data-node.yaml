# One node without log.dirs and without a volume.
services:
  a:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    stop_grace_period: 60s
    environment:
      CLUSTER_ID: kchaosAAAAAAAAAAAAAA3A
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@a:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://a:9092
      KAFKA_HEAP_OPTS: -Xms256m -Xmx256m
      KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=4
      KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
