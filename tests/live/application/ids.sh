#!/bin/bash
# The ids of requests are followed through a topic to a container. A shop with planted bugs fails with its own counts,
# its correct twin passes, and stages that show nothing are inconclusive.
# Covers: src/application/arrival/ src/application/run/run_arrivals src/application/run/part
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

tools=$(live "$top/compose/image/helper.sh" --print) || exit 1
libraries=$(live "$top/tests/data/applications/libraries.sh" "${LIBRARIES:-$top/build/libraries}") || exit 1
port=$((20000 + RANDOM % 9000))
shop=
trap '[ -z "$shop" ] || kill "$shop"; end' EXIT

sed "s/kafka1:9092/127.0.0.1:$port/; s/\${PORT:-29092}/$port/; s/\${CONTROLLER_PORT:-29093}/$((port + 1))/" \
	"$top/tests/live/start/smallest.yaml" >"$work/compose.yaml"
cat >>"$work/compose.yaml" <<YAML
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
  db:
    image: "$tools"
    stop_grace_period: 0s
    configs: [{source: list, target: /list.sh}]
    command: [sh, -c, 'touch /tmp/rows; exec socat TCP-LISTEN:8080,fork,reuseaddr EXEC:"sh /list.sh"']
configs:
  list:
    content: |
      while read -r line && [ "\$\${#line}" -gt 1 ]; do :; done
      printf 'HTTP/1.0 200 OK\r\n\r\n'
      cat /tmp/rows
YAML
cat >"$work/shop.yaml" <<YAML
name: shop
cluster: {compose: compose.yaml}
topics: {unused: {partitions: 1, replication: 1}}
workloads:
  users:
    ask: http
    url: http://127.0.0.1:$((port + 2))/orders/{id}
    method: POST
    headers: {Idempotency-Key: "{id}", Authorization: Bearer very-secret-word}
    body: '{"order": "{id}"}'
    every: 200ms
    timeout: 10s
    late_after: 2s
    arrives:
      - topic: orders
      - {command: cat /tmp/rows, in: db, name: database}
      - url: http://db:8080/
    drain_quiet: 6s
phases:
  - {name: steady, for: 3s}
  - {name: down, settle: false, do: [kill: kafka1], for: 4s}
  - {name: back, do: [start: kafka1, wait: {isr: full, timeout: 90s}], until: {served: all}}
  - {name: after, for: 4s}
expect: [lost: 0, duplicated: 0]
YAML

# run_shop NAME [broken]
run_shop() {
	local status
	mkdir "$work/$1.own"
	touch "$work/$1.own/"{accepted,refused,in_topic,inserted}
	PYTHONPATH=$libraries/python python3 "$here/ids_shop.py" "127.0.0.1:$port" $((port + 2)) "$project-db-1" \
		"$work/$1.own" "${@:2}" &
	shop=$!
	run_live "$1" "$work/shop.yaml"
	status=$?
	kill "$shop"
	wait "$shop" 2>/dev/null
	shop=
	witness "$1" "$work/$1.own/"*
	return "$status"
}

# same_counts NAME : results.json has what the shop's own files say
same_counts() {
	python3 - "$work/$1" <<'PY'
import json, sys
a = json.load(open(sys.argv[1] + "/results.json"))["arrivals"][0]
accepted, refused, topic, rows = (open(f"{sys.argv[1]}/witness/{name}").read().split()
                                  for name in ("accepted", "refused", "in_topic", "inserted"))
own = [len(accepted), len(refused), len(set(accepted) - set(topic)), len(set(accepted) & set(topic) - set(rows)), 0,
       len(rows) - len(set(rows)), len(set(refused) & set(topic))]
found = [a["accepted"], a["refused"], *(s["lost"] for s in a["stages"]), a["duplicated"], a["refused_found"]]
print("# accepted, refused, lost at each stage, duplicated, refused but there:", found, "its own:", own)
sys.exit(found != own)
PY
}

names() { tr -s ' \n' ' ' <"$1" | grep -qF -- "$2" || { sed 's/^/# /' "$1" | tail -n 40 && false; }; }

record broken run_shop broken broken
check "the broken shop fails" is "$rc" 1 broken
check "both expectations fail" test "$(field broken '[x["verdict"] for x in r["expectations"]]')" = "['fail', 'fail']"
check "the counts are its own" same_counts broken
check "the screen has what never reached Kafka" names "$work/broken.out" 'never reached topic orders: sent from'
check "and what the worker skipped" names "$work/broken.out" 'reached topic orders, but not database'
check "and the fault" names "$work/broken.out" 'during kill'
for format in text html md junit; do
	"$KCHAOS" report --format "$format" -o "$work/report.$format" "$work/broken" >/dev/null 2>&1
	check "$format has the duplicates" names "$work/report.$format" '2 duplicates, first seen in database'
done
check "the token is written nowhere" test -z "$(grep -rl very-secret-word "$work/broken" "$work"/report.*)"

record correct run_shop correct
check "the correct shop passes" is "$rc" 0 correct
check "the counts are its own" same_counts correct
"$KCHAOS" compare --json "$work/correct" "$work/broken" >"$work/compared.json"
check "compare finds the broken one worse" grep -q '"worse"' "$work/compared.json"
check "and its service in nothing better" python3 -c 'import json, sys
parts = [p for p in json.load(open(sys.argv[1]))["parts"] if p["title"].endswith("users")]
sys.exit(not parts or any("better" in n["against_first"] for p in parts for n in p["numbers"]))' "$work/compared.json"

cat >"$work/unseen.yaml" <<YAML
name: unseen
cluster: {compose: compose.yaml}
workloads:
  encoded:
    ask: command
    command: echo {uuid} | base64 >>$work/encoded
    arrives: [command: cat $work/encoded]
    drain_quiet: 2s
  nowhere:
    ask: command
    command: echo {number}
    arrives: [topic: typo, {command: "echo no such table >&2; exit 3", in: db}]
    drain_quiet: 2s
  large:
    ask: command
    command: docker exec $project-db-1 sh -c 'echo {uuid} >>/tmp/large'
    timeout: 10s
    late_after: 5s
    arrives: [{command: "head -c 50000000 /dev/zero; tr a-z A-Z </tmp/large", in: db}]
phases: [{name: steady, for: 2s}]
expect:
  - lost: {workload: encoded, at_most: 0}
  - lost: {workload: nowhere, at_most: 0}
  - lost: {workload: large, at_most: 0}
YAML
run unseen "$work/unseen.yaml"
check "what is not seen is inconclusive" is "$rc" 4 unseen
check "for each its reason; ids behind 50 MB are found" test "$(field unseen '[x["code"] for x in r["expectations"]]')" = \
	"['K958', 'K959', None]"
check "the screen says why" names "$work/unseen.out" "the cluster has no topic 'typo'"
check "the error of a command is recorded" grep -q 'exit code 3: no such table' "$work/unseen/events.jsonl"

# Ids that are missing for other reasons than a loss.
missing_ids() {
	local python="env PYTHONPATH=$libraries/python python3" send
	send="$python $work/send.py 127.0.0.1:$port"
	cat >"$work/delete.py" <<-'PY'
		import sys, confluent_kafka.admin
		admin = confluent_kafka.admin.AdminClient({"bootstrap.servers": sys.argv[1]})
		admin.delete_topics(["again"])["again"].result()
	PY
	cat >"$work/send.py" <<-'PY'
		import sys, confluent_kafka
		producer = confluent_kafka.Producer({"bootstrap.servers": sys.argv[1], "client.id": sys.argv[2], "message.timeout.ms": 2000})
		producer.produce(sys.argv[2], sys.argv[3], "same key", on_delivery=lambda error, _: error and sys.exit(1))
		sys.exit(producer.flush(3))
	PY
	sed '/KAFKA_INTER_BROKER/a\      KAFKA_LOG_CLEANER_BACKOFF_MS: 200' "$work/compose.yaml" >"$work/cleaner.yaml"
	cat >"$work/missing.yaml" <<-YAML
		name: missing
		cluster: {compose: cleaner.yaml}
		capture: true
		topics: {compacted: {partitions: 1, replication: 1, config: {cleanup.policy: compact, segment.ms: 100}}}
		workloads:
		  compacted: {ask: command, command: "$send compacted {id}", every: 1s, timeout: 10s, late_after: 5s, arrives: [topic: compacted], drain_quiet: 4s}
		  again: {ask: command, command: "$send again {id}", every: 1s, timeout: 10s, late_after: 5s, arrives: [topic: again], drain_quiet: 4s}
		  busy: {ask: command, command: "echo {id} >>$work/queue", arrives: [command: "echo other >>$work/rows; head -n 2 $work/queue; cat $work/rows"], drain_quiet: 4s}
		phases:
		  - {name: steady, for: 3s}
		  - name: deleted
		    do: [command: {run: "$python $work/delete.py 127.0.0.1:$port"}]
		    for: 6s
		expect: [lost: 0]
	YAML
	run_live missing "$work/missing.yaml"
	check "ids that may not be lost leave the run inconclusive" is $? 4 missing
	check "compaction is named" names "$work/missing.out" 'compaction has removed records there'
	check "and the topic that was created again" names "$work/missing.out" 'in topic again, which was deleted and created again'
	check "also for captured records" names "$work/missing/results.json" 'again was deleted and created again, so'
	check "and the stage that still got other data" names "$work/missing.out" 'still got other data'
}
live missing_ids
live check "nothing of it is left" nothing_left
