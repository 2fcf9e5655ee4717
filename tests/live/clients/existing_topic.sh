#!/bin/bash
# Workloads on a topic that exists in an adopted cluster: its history is not read, records of others do not disturb, and
# the topic and the user's group stay. A missing topic, a compacted one and a group that is in use are refused.
# Covers: src/runner/run/workload_setup src/runner/load/prepare
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
history=30000

"$KCHAOS" up "$top/compose/combined-3.yaml" --project "$project" >"$work/up.out" 2>"$work/up.err"
check "the cluster starts" is $? 0 up
bootstrap=$(docker port "$project-kafka1-1" 9092/tcp | head -n 1)

create() {
	docker exec -e KAFKA_HEAP_OPTS=-Xmx128m "$project-kafka1-1" sh -c \
		'PATH=$PATH:/opt/kafka/bin:/opt/bitnami/kafka/bin; exec "$(command -v kafka-topics.sh || command -v kafka-topics)" "$@"' - \
		--bootstrap-server kafka1:19092 --create --topic "$@" >/dev/null
}
# adopt NAME SED : a run of the scenario, changed by this script of sed
adopt() {
	sed "$2" "$here/existing-topic.yaml" >"$work/$1.yaml"
	"$KCHAOS" run --adopt "$project" -o "$work/$1" "$work/$1.yaml" >"$work/$1.out" 2>"$work/$1.err"
	rc=$?
}
# Prints what the user's group has not read yet, and commits.
read_as_user() { timeout 60 kcat -q -b "$bootstrap" -G users -X auto.offset.reset=earliest -e orders; }

check "the user has a topic" create orders --partitions 4 --replication-factor 2
check "and a compacted one" create table --partitions 1 --config cleanup.policy=compact
seq "$history" | kcat -q -P -b "$bootstrap" -t orders -X sticky.partitioning.linger.ms=0
check "whose group has read its history" test "$(read_as_user | wc -l)" = "$history"

# Until the file is there, in transactions, whose markers leave gaps between the offsets.
while [ ! -e "$work/enough" ]; do
	seq 8 | kcat -q -P -b "$bootstrap" -t orders -X transactional.id=other -X sticky.partitioning.linger.ms=0 2>/dev/null
	sleep 0.2
done &
others=$!
adopt used ''
touch "$work/enough"
wait "$others"
check "the run passes" is "$rc" 0 used
check "it says that it writes into the topic" grep -q "topic 'orders' exists: the run writes test records" "$work/used.err" "$work/used.out"
check "partitions and replicas are those of the cluster" test "$(python3 -c 'import json, sys
t = json.load(open(sys.argv[1]))["plan"]["topics"][0]
print(t["partitions"], t["replication"])' "$work/used/run.json")" = "4 2"
check "consumers receive every record of the run" \
	test "$(field used '[w["run"]["due"] > 0 and w["run"]["unknown"] == 0 for w in r["workloads"][2:]]')" = "[True, True]"
foreign=$(field used 'r["foreign_records"]')
check "the read-back finds $foreign records of others, and not the history" test "$foreign" -gt 0 -a "$foreign" -lt $((history / 4))
most=$(grep -o 'not of this run: [0-9]*' "$work/used/load.jsonl" | sort -k5n | tail -n 1)
check "nor do the consumers read it" test "${most##* }" -lt $((history / 4))
read_as_user >"$work/new"
check "the user's group goes on where it was" test "$(wc -l <"$work/new")" -lt $((history / 4))
check "and receives the test records" test "$(grep -c '^kc1:' "$work/new")" = "$(field used 'r["settlement"][0]["acked"]')"

refused() {
	adopt "$1" "$2"
	is "$rc" 2 "$1" && grep -q "$3.*K715" <(tr '\n' ' ' <"$work/$1.err")
}
check "a missing topic is refused" refused missing 's/orders/odrers/' "no such topic"
check "and not created" test "$(kcat -L -b "$bootstrap" | grep -c odrers)" = 0
check "a compacted one is refused" refused compacted 's/orders/table/' "is compacted"
check "so are too many members" refused members 's/group: test/group: test, members: 5/' "has 4 partitions"
