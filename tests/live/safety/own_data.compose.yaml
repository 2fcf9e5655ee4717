# A broker and a PostgreSQL on each kind of the user's storage. own_data.sh sets THEIRS and makes what must exist.
x-settings: &settings
  CLUSTER_ID: hostdataAAAAAAAAAAAAAA
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 1
  KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
  KAFKA_BROKER_SESSION_TIMEOUT_MS: 4000
  KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: 500
  KAFKA_HEAP_OPTS: -Xmx256m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
  KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
x-broker: &broker
  <<: *settings
  KAFKA_PROCESS_ROLES: broker
  KAFKA_LISTENERS: PLAINTEXT://:9092
x-database: &database
  image: kchaos/test-postgres:1
  environment: {POSTGRES_HOST_AUTH_METHOD: trust}

services:
  kafka1:
    image: &kafka apache/kafka:4.4.0
    environment: {<<: *settings, KAFKA_NODE_ID: 1, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}
    volumes: ["./data/kafka-folder:/var/lib/kafka/data"]
  kafka2:
    image: *kafka
    environment: {<<: *settings, KAFKA_NODE_ID: 2, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}
    volumes: ["kafka-device:/var/lib/kafka/data"]
  kafka3:
    image: *kafka
    environment: {<<: *settings, KAFKA_NODE_ID: 3, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka3:9092"}
    volumes: ["kafka-external:/var/lib/kafka/data"]
  kafka4:
    image: *kafka
    environment: {<<: *broker, KAFKA_NODE_ID: 4, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka4:9092"}
    volumes: ["kafka-named:/var/lib/kafka/data"]
  kafka5:
    image: *kafka
    environment: {<<: *broker, KAFKA_NODE_ID: 5, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka5:9092"}
    volumes_from: ["container:${THEIRS}-kafka"]

  db1:
    <<: *database
    environment: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_PASSWORD_FILE: /run/secrets/db_password}
    secrets: [db_password]
    volumes: ["./data/db-folder:/var/lib/postgresql/data", "./data/ssd:/mnt/ssd"]
  db2: {<<: *database, volumes: ["db-device:/var/lib/postgresql/data"]}
  db3: {<<: *database, volumes: ["db-external:/var/lib/postgresql"]}
  db4: {<<: *database, volumes: ["db-named:/var/lib/postgresql/data"]}
  db5: {<<: *database, volumes_from: ["container:${THEIRS}-db"]}

  # Ends early, and has the database's image. It notes which databases have the user's table.
  migrate:
    <<: *database
    volumes: ["./results:/results", "./data:/above"]
    command:
      - sh
      - -c
      - >-
        for h in db1 db2 db3 db4 db5; do
        until pg_isready -q -h $$h; do sleep 0.5; done;
        psql -At -h $$h -U postgres -c "select distinct '$$h' from mine";
        psql -q -h $$h -U postgres -c "insert into fast values (1)" -c checkpoint;
        done >/results/found; date >/above/kafka-folder/migrated
  worker:
    image: *kafka
    profiles: [application]
    environment:
      KAFKA_HEAP_OPTS: -Xmx64m -XX:TieredStopAtLevel=1
      BROKERS: kafka1:9092,kafka2:9092,kafka3:9092
    command:
      - sh
      - -c
      - >-
        /opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server $$BROKERS --topic orders --group worker
        --from-beginning --command-property session.timeout.ms=6000 --command-property request.timeout.ms=4000
        --command-property socket.connection.setup.timeout.ms=1000 |
        /opt/kafka/bin/kafka-console-producer.sh --bootstrap-server $$BROKERS --topic billed --timeout 5
        --command-property socket.connection.setup.timeout.ms=1000

volumes:
  kafka-device: {driver_opts: {type: none, o: bind, device: ./data/kafka-device}}
  kafka-external: {external: true, name: "${THEIRS}-kafka-external"}
  kafka-named: {name: "${THEIRS}-kafka-named"}
  db-device: {driver_opts: {type: none, o: bind, device: ./data/db-device}}
  db-external: {external: true, name: "${THEIRS}-db-external"}
  db-named: {name: "${THEIRS}-db-named"}
secrets:
  db_password: {file: password.txt}
