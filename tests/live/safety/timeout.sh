#!/bin/bash
# `timeout -s INT` signals kchaos and then its whole group. That is one Ctrl-C, for a run and for a series.
# Covers: src/runner/run/signals src/cli/process/series_runner
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

cd "$work" || exit 3
cat >outage.yaml <<YAML
name: outage
cluster: {compose: $top/compose/combined-1.yaml}
topics: {orders: {partitions: 1, replication: 1}}
workloads:
  producer: {produce: orders, rate: 50/s, late_after: 10s}
phases:
  - {name: steady, for: 1s}
  - {name: down, settle: false, do: [kill: brokers], for: 30s}
expect: [lost: 0]
YAML

# times_out NAME FILE PATTERN ARGUMENT... : SIGALRM ends the time of `timeout` as soon as the file has the pattern
times_out() {
	local pid
	timeout --preserve-status -s INT 2m "$KCHAOS" "${@:4}" --project "$project" >"$1.out" 2>"$1.err" &
	pid=$!
	until grep -qs "$3" "$2" || ! kill -0 "$pid" 2>/dev/null; do sleep 0.1; done
	kill -ALRM "$pid"
	wait "$pid"
	rc=$?
	recorded+=("$1")
}

ended_in_order() { ! grep 'ended immediately' "$1.err" && nothing_left; }

times_out run run/events.jsonl '"step":"done"' run outage.yaml -o run
check "a run ends with 130" is "$rc" 130 run
check "it ends in order" ended_in_order run
check "it has its verdict" test "$(field run 'r["verdict"]')" = inconclusive

times_out series series/A1/events.jsonl '"step":"done"' run outage.yaml -o series --repeat 2
check "a series ends with 130" is "$rc" 130 series
check "it ends in order" ended_in_order series
check "its run has its verdict" test "$(field series/A1 'r["verdict"]')" = inconclusive
