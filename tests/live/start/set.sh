#!/bin/bash
# --set changes a broker with mounted properties, a dedicated controller, a topic and clients, and proves it.
# Covers: src/compose/nodes/override src/runner/run/override_proof src/runner/admin/reported_settings src/runner/scenario/overrides
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
is_live || skip_all "it needs a cluster"

mkdir -p "$work/project/config"
cd "$work/project" || exit 3
cat >config/broker.properties <<'END'
node.id=1
process.roles=broker
controller.quorum.voters=11@controller:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092
advertised.listeners=PLAINTEXT://broker:9092
num.io.threads=2
END
cat >config/start.sh <<'END'
/opt/kafka/bin/kafka-storage.sh format -g -t kchaosAAAAAAAAAAAAAAAA -c /config/broker.properties
exec /opt/kafka/bin/kafka-server-start.sh /config/broker.properties
END
chmod -R a+rX config
cat >compose.yaml <<'END'
x-common: &common
  CLUSTER_ID: kchaosAAAAAAAAAAAAAAAA
  KAFKA_HEAP_OPTS: -Xms256m -Xmx256m
  KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
services:
  broker:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    command: sh /config/start.sh
    volumes: ["./config:/config:z"]
    environment: *common
  controller:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    environment:
      <<: *common
      KAFKA_NODE_ID: 11
      KAFKA_PROCESS_ROLES: controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 11@controller:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CONTROLLER://:9093
END
cat >set.yaml <<'END'
name: set
cluster: {compose: compose.yaml}
topics: {orders: {}}
workloads: {writer: {produce: orders, rate: 20/s}}
phases: [{name: calm, for: 1s}]
expect: [lost: 0]
END
cp -R . "$work/before"

says() { cat "$work/$1.out" "$work/$1.err" | tr -s ' \n' ' ' | grep -qF -- "$2"; }
lacks() { [ -e "$2" ] && ! grep -rqF -- "$@"; }

run_live changed set.yaml --set replication.factor=1 --set num.io.threads=3 --set node/broker:num.io.threads=5 \
	--set controllers:auto.leader.rebalance.enable=FALSE --set unclean.leader.election.interval.ms=9s \
	--set retention.ms=1h --set acks=1 --set brokers:ssl.key.password=s3cret-word
check "the changed run passes" is $? 0 changed
for proof in "replication.factor=1 (orders)" "num.io.threads=3 (controller)" "num.io.threads=5 (broker)" \
	"enable=FALSE (controller)" "interval.ms=9s (broker, controller)" "retention.ms=1h (orders)" "acks=1 (writer)"; do
	check "it proves $proof" says changed "$proof"
done
check "the broker's own log agrees" grep -q 'num.io.threads = 5' "$work/changed/logs/broker.log"
check "a password cannot be proven" says changed "unknown whether brokers:ssl.key.password=***"
check "it is written nowhere" lacks s3cret-word "$work"/changed*
check "the report repeats the options" grep -qF -- "--set acks=1" "$work/changed/report.html"
check "the user's files are unchanged" diff -r . "$work/before"

run_live unknown set.yaml --set replication.factor=1 --set controllers:num.io.thraeds=3
check "a name that Kafka does not know ends the run" is $? 2 unknown
check "with a suggestion" says unknown "(did you mean 'num.io.threads'?) [K118]"
check "before its first phase" lacks '"calm"' "$work/unknown/events.jsonl"
