#!/bin/bash
# Common shapes of Kafka in a Compose file, each replaced by three nodes. An application that knows only the old
# address goes on while the first node is dead, on a topic that the file's set-up service has made. SHAPES names some.
# Covers: src/compose/nodes/replac src/compose/nodes/old_ src/compose/nodes/survey src/compose/nodes/setup_
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
readonly applications=$top/tests/data/applications shapes=$work/shapes
LIBRARIES=$("$applications/libraries.sh") && "$applications/image.sh" && "$top/compose/image/helper.sh" || exit 3
"$top/compose/image/get.sh" && KAFKA_IMAGE=apache/kafka:3.9.1 "$top/compose/image/get.sh" || exit 3
export LIBRARIES
cp -r "$applications/shapes" "$shapes"

# scenario_of SHAPE. A command that finds no new round in its time ends the run without a pass.
scenario_of() {
	local first=kafka1 app='{service: app}' kafka='' journal=', in_place: [journal]'
	[ "$1" != apache ] || journal=
	[ "$1" != two ] || kafka=', kafka: east'
	local next_round="command: {run: python3 $shapes/next_round.py $shapes/journal, timeout: 50s}"
	[ "$1" != three ] || first='kafka-node1'
	[ "$1" != apache ] || app="{program: env BROKER=localhost:9092 JOURNAL=journal PYTHONPATH=$LIBRARIES/python python3 app.py}"
	cat <<YAML
name: $1
cluster: {compose: $1.yaml$kafka$journal}
workloads:
  app: $app
phases:
  - {name: steady, do: [$next_round], for: 1s}
  - name: one node is dead
    do:
      - kill: $first
      - $next_round
    settle: false
    for: 1s
    expect:
      - partitions: {offline: 0, within: 40s}
expect:
  - exited: 0
YAML
}

# round_while_dead SHAPE : a round that began after the kill was back before the node was
round_while_dead() {
	local from to
	from=$(field "$1" '(r["wall_start_ns"] + r["actions"][1]["done_ns"]) / 1e9') &&
		to=$(field "$1" '(r["wall_start_ns"] + r["actions"][2]["done_ns"]) / 1e9') &&
		[ "$(field "$1" '[(a["action"], a["failed"]) for a in r["actions"][1:3]]')" = "[('kill', False), ('command', False)]" ] &&
		awk -v from="$from" -v to="$to" '$1 > from && $1 < to { found = 1 } END { exit !found }' "$shapes/journal"
}

for shape in ${SHAPES:-confluent wurstmeister bitnami apache three zookeeper override two}; do
	: >"$shapes/journal"
	scenario_of "$shape" >"$shapes/scenario.yaml"
	run "$shape" --nodes 3 "$shapes/scenario.yaml"
	check "$shape: three nodes in its place pass" is "$rc" 0 "$shape"
	check "$shape: new clients found the cluster and were served while a node was dead" round_while_dead "$shape"
	check "$shape: the result says that Kafka was replaced" grep -q '^replaced  *3 KRaft nodes' "$work/$shape.out"
	check "$shape: each service ran, and none lacked anything" test -z "$(grep -E 'ran without|may break' "$work/$shape/results.json")"
	check "$shape: the file is unchanged" cmp -s {"$applications/shapes","$shapes"}/"$shape.yaml"
	check "$shape: nothing is left" nothing_left
done
