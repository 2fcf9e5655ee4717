# FIRST and SECOND are the commands of two services.
services:
  postgres:
    image: kchaos/test-postgres:1
    command: -p 5433
    environment: {POSTGRES_PASSWORD: example-password}
    volumes: ["./postgres.sql:/docker-entrypoint-initdb.d/tables.sql:ro"]
    healthcheck: {test: pg_isready -h 127.0.0.1 -p 5433 -U postgres, interval: 1s, retries: 200}

  mariadb:
    image: kchaos/test-mariadb:1
    command: --innodb-flush-log-at-trx-commit=2
    environment:
      MARIADB_ROOT_PASSWORD: example-password
      MARIADB_RANDOM_ROOT_PASSWORD: ${RANDOM_ROOT:-}
      MARIADB_DATABASE: shop
      MARIADB_USER: shop
      MARIADB_PASSWORD: example-password
    tmpfs: ["${FORGETS:-/mnt}"]
    volumes: ["./mariadb.sql:/docker-entrypoint-initdb.d/tables.sql:ro"]
    healthcheck: {test: mariadb-admin -h 127.0.0.1 -ushop -p$$MARIADB_PASSWORD ping, interval: 1s, retries: 200}

  first: &service
    image: kchaos/test-programs:1
    init: true
    depends_on: {postgres: {condition: service_healthy}, mariadb: {condition: service_healthy}}
    command: python3 /app/${FIRST}
    environment: {PYTHONPATH: /libraries, KAFKA: "${KAFKA}"}
    volumes: [".:/app:ro", "${LIBRARIES}/stores:/libraries:ro"]

  second:
    <<: *service
    command: python3 /app/${SECOND}
