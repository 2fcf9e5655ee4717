#!/bin/bash
# The load test as a student meets it: kchaos and kafka-producer-perf-test take turns, each on a new cluster with its
# data on disk, and each of them first in every second round. kchaos runs scenarios/load-test.yaml through the published
# ports; the tool gets the same settings, and runs in a container in the nodes' network.
# ROUNDS (5), RECORDS (250000), ACKS ("1 all"), COMPOSE. Exit code 1: kchaos is slower.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
# shellcheck source=tests/bench/kafka_tools.sh
. "$here/kafka_tools.sh"
BUILD=${BUILD:-$top/build/release}
RECORDS=${RECORDS:-250000}
COMPOSE=${COMPOSE:-$top/compose/throughput-3.yaml}

# Each adds "ACKS CLIENT RECORDS-PER-SECOND MEDIAN-MS" to $work/turns.
kchaos_turn() {
	sed -E "s/^( *records:) [0-9]+/\1 $RECORDS/; s/^( *acks:) 1/\1 $1/; s|^( *compose:) .*|\1 $COMPOSE|" \
		"$top/scenarios/load-test.yaml" >"$work/load-test.yaml"
	rm -rf "$work/run"
	run run "$work/load-test.yaml"
	[ "$(field run 'all(x["verdict"] == "pass" or x["kind"] == "throughput" for x in r["expectations"])')" = True ] ||
		is "$rc" 0 run || return 1
	"$KCHAOS" report "$work/run" | tr -s ' \n' ' ' | perf_test_figures | sed "s/^/$1 kchaos /" >>"$work/turns"
}

tool_turn() {
	"$KCHAOS" up -q --no-cpu-priority -p "$project" "$COMPOSE" >/dev/null &&
		"$BUILD/topic" "$(published_brokers)" create test_topic 8 3 || return 1
	sleep 3 # the scenario's first phase
	perf_test "${project}_default" kafka1:19092,kafka2:19092,kafka3:19092 test_topic "$RECORDS" "$1" 16384 |
		sed "s/^/$1 tool /" >>"$work/turns"
	"$KCHAOS" down -q "$project"
}

for round in $(seq "${ROUNDS:-5}"); do
	for acks in ${ACKS:-1 all}; do
		if ((round % 2)); then clients="kchaos tool"; else clients="tool kchaos"; fi
		for client in $clients; do
			"${client}_turn" "$acks" || exit 3
			sync # what one turn wrote must not go to the disk during the next
		done
	done
done
echo "$RECORDS records a turn; $(nproc) cores, $(free -g | awk 'NR == 2 { print $2 }') GiB"
"$here/fresh.py" "$work/turns" || failed=1
