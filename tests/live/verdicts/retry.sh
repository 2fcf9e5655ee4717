#!/bin/bash
# --retry repeats a run that busy programs made inconclusive, and no run that failed. The node has no CPU weight here.
# Covers: src/cli/process/retry src/cli/commands/cmd_run src/runner/observe/thread_waits src/runner/observe/cpu_use src/runner/run/watchdog
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

# scenario NAME LIMIT_OF_LOST
scenario() {
	cat >"$work/$1.yaml" <<YAML
name: $1
cluster: {compose: $top/tests/live/start/smallest.yaml}
topics: {t: {partitions: 1, replication: 1}}
workloads: {writer: {produce: t, rate: 100/s}}
phases:
  - {name: quiet, for: 2s}
  - {name: judged, do: [note: now], for: 10s, expect: [available: {operation: produce, at_least: 99%}]}
expect: [lost: $2]
YAML
}

# disturbed NAME : its first attempt has six seconds beside 30 busy programs for each CPU
disturbed() {
	name=$1
	run_live "$1" --no-cpu-priority --retry 2 "$work/$1.yaml" &
	pid=$!
	await note 1 'done'
	start_loops $((30 * $(getconf _NPROCESSORS_ONLN)))
	sleep 6
	stop_loops
	wait "$pid"
}

scenario late 0
disturbed late
check "the second attempt passes" is $? 0 late
check "results.json says which it was" test "$(field late 'r["attempt"]')" = 2
check "and so does the verdict" grep -q 'attempt 2' "$work/late.out"
check "the first is kept beside it, inconclusive because of the machine" \
	grep -qxE 'inconclusive K9(06|14)' <(field late.attempt-1 'r["verdict"] + " " + r["expectations"][0]["code"]')
check "without a file for build servers" test ! -e "$work/late.attempt-1/junit.xml"
check "the machine is the reason of its outage" \
	test "$(field late.attempt-1 '"busy machine" in [w["reason"] for w in r["workloads"][0]["windows"]]')" = True

scenario wrong '{at_least: 1}'
disturbed wrong
check "a run that fails beside them" is $? 1 wrong
check "is not repeated" test "$(field wrong 'r["attempt"]')" = 1 -a ! -e "$work/wrong.attempt-1"
check "nothing is left" nothing_left
