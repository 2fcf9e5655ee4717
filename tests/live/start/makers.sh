#!/bin/bash
# A Compose file for Bitnami's image runs on Apache's: settings, defaults, volume and health check.
# Covers: src/compose/nodes/translat src/model/kafka/image_maker
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
image=apache/kafka:$(cat "$top/compose/image/VERSION")

cat >"$work/compose.yaml" <<'YAML'
name: makers
services:
  kafka:
    image: bitnami/kafka:3.9
    ports: ["127.0.0.1:${PORT:-29094}:9094"]
    volumes: ["data:/bitnami/kafka"]
    healthcheck: {test: command -v kafka-topics.sh, interval: 1s}
    environment:
      KAFKA_KRAFT_CLUSTER_ID: kchaosAAAAAAAAAAAAAA1A
      KAFKA_HEAP_OPTS: -Xms256m -Xmx256m
      KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=4
      KAFKA_CFG_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
      KAFKA_CFG_NODE_ID: 0
      KAFKA_CFG_PROCESS_ROLES: controller,broker
      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
      KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,HOST://:9094
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,HOST://127.0.0.1:${PORT:-29094}
      KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,HOST:PLAINTEXT,PLAINTEXT:PLAINTEXT
      KAFKA_CFG_OFFSETS_TOPIC_NUM_PARTITIONS: 2
      KAFKA_CFG_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
volumes: {data: {}}
YAML

# On one node a group works only with Bitnami's default of one replica for its offsets.
cat >"$work/makers.yaml" <<YAML
name: makers
cluster: {compose: compose.yaml}
topics: {t: {partitions: 1, replication: 1}}
workloads:
  writer: {produce: t, rate: 20/s, late_after: 3s}
  reader: {consume: t, group: readers, late_after: 3s}
phases:
  - {name: steady, for: 2s}
  - name: made anew
    do:
      - command: {run: "docker inspect -f '{{.State.Health.Status}}' $project-kafka-1 >$work/health"}
      - restart: {node: kafka, config: {num.io.threads: 3}}
    until: {served: writer, timeout: 90s}
expect:
  - lost: 0
YAML

refuses_restart() {
	sed 's|config: {num.io.threads: 3}|image: "bitnami/kafka:4.0"|' "$work/makers.yaml" >"$work/back.yaml"
	! "$KCHAOS" validate "$work/back.yaml" --image "$image" 2>"$work/said" && grep -q 'cannot restart with' "$work/said"
}

run run "$work/makers.yaml" --image "$image"
check "the run passes, and the data outlives the container" is "$rc" 0 run
check "one line says what was translated" test "$(grep -c 'translated from bitnami/kafka to apache/kafka' "$work/run.err")" = 1
check "Kafka has the cluster id" grep -rq kchaosAAAAAAAAAAAAAA1A "$work/run/logs"
check "Kafka has the settings of the file" grep -rq 'offsets.topic.num.partitions = 2' "$work/run/logs"
check "Kafka has the setting of the restart" grep -rq 'num.io.threads = 3' "$work/run/logs"
check "the health check finds its tool" grep -qx healthy "$work/health"
check "validate refuses a restart with the other maker's image" refuses_restart
check "nothing is left" nothing_left
