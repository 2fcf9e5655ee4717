#!/bin/bash
# Two share groups read what kchaos writes, and one of them hangs: the watch and the capture against their own output.
# Covers: src/runner/observe/offset_ src/kafka/protocol/api_group_state src/application/capture/decoder_share src/application/capture/decoder_fetch
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

echo services: >"$work/consumers.yaml"
for group in healthy queue; do
	cat >>"$work/consumers.yaml" <<YAML
  $group:
    image: \${KAFKA_IMAGE:-apache/kafka:4.4.0}
    depends_on: [kafka1, kafka2, kafka3]
    environment: {KAFKA_HEAP_OPTS: -Xmx96m, KAFKA_JVM_PERFORMANCE_OPTS: "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"}
    command: >-
      /opt/kafka/bin/kafka-run-class.sh org.apache.kafka.tools.consumer.ConsoleShareConsumer
      --bootstrap-server kafka1:19092,kafka2:19092,kafka3:19092 --topic tasks --group $group
      --property print.offset=true --property print.value=false
YAML
done
cat >"$work/share-group.yaml" <<YAML
name: share-group
cluster: {compose: "$top/compose/combined-3.yaml", merge: [consumers.yaml]}
capture: true
topics: {tasks: {partitions: 3}}
workloads:
  feed: {produce: tasks, rate: 15/s}
  healthy: {service: healthy, role: consumer}
  queue: {service: queue, role: consumer}
phases:
  - {name: steady, for: 15s}
  # Longer than the locks of its records last, whose end is no progress.
  - name: a consumer hangs
    do: [pause-client: {workload: queue, for: 35s}]
    for: 39s
    # Not of the whole run: a share group may be unobserved while Kafka creates the topic for its state.
    expect: [lag: {group: queue, records: 100}]
expect:
  - lost: 0
  - stalled: {group: healthy, at_most: 10s}
  - lag: {group: all, records: 0, at: end}
  - stalled: {group: all, at_most: 10s}
YAML

run run "$work/share-group.yaml"
gives() { [ "$(field run "$1")" = "$2" ] || { echo "# $(field run "$1")" && false; }; }
printed() { grep -c 'Offset:[0-9]' "$work/run/logs/$1.log"; }
clients='r["capture"]["clients"]'

check "the run fails" is "$rc" 1 run
check "by the group that hung" gives 'sorted((x["text"], x["verdict"]) for x in r["expectations"] if x["verdict"] != "pass")' \
	"[('lag: {group: queue, records: 100}', 'fail'), ('stalled: {group: all, at_most: 10s}', 'fail')]"
check "both are share groups with a member, and have caught up" \
	gives '[(x["name"], x["share_group"], len(x["clients"]), x["drained"]) for x in r["watched"]]' \
	"[('healthy', True, 1, True), ('queue', True, 1, True)]"
check "the stall is as long as the pause" gives '33e9 < r["watched"][1]["longest_stall_ns"] < 38e9' True
check "the screen has it" grep -q 'share group queue stalled' <<<"$(tr -s ' \n' ' ' <"$work/run.out")"
check "and misses no records" test -z "$(grep 'no topic of yours' "$work/run.out")"
check "each client was captured with its group" \
	gives "[(g['name'], g['share_group'], g['joins'] > 0, g['commits'] > 0) for c in $clients for g in c['groups']]" \
	"[('healthy', True, True, True), ('queue', True, True, True)]"
check "the healthy one with the records that it printed" gives "${clients}[0]['fetched']" "$(printed healthy)"
check "the other one with its pause" \
	gives "[any(p['to_ns'] - p['from_ns'] > 33e9 for p in c['pauses']) for c in $clients]" "[False, True]"
live check "nothing of the cluster is left" nothing_left
