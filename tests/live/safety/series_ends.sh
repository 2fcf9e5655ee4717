#!/bin/bash
# A series, hunt or sweep ends with its process: after SIGKILL and Ctrl-C nothing is left, and its files say that it is unfinished.
# Covers: src/cli/process/lifeline src/cli/process/series_runner src/cli/process/shared_cluster src/cli/output/series_
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

cd "$work" || exit 3
# scenario NAME LENGTH
scenario() {
	cat >"$1.yaml" <<YAML
name: $1
cluster: {compose: $top/compose/combined-1.yaml}
topics: {t: {partitions: 1, replication: 1}}
workloads: {w: {produce: t, rate: 10/s}}
phases:
  - {name: steady, for: 1s}
  - {name: frozen, do: [pause: brokers], for: $2}
expect: [lost: 0]
YAML
}
scenario long 10m
scenario short 2s

# begin NAME FILE PATTERN ARGUMENT... : starts kchaos in a process group `pid` of its own, and waits until FILE has PATTERN.
# All its processes hold the pipe of their standard error, so `reader` ends with the last of them.
begin() {
	mkfifo "$1.pipe"
	timeout 120 cat "$1.pipe" >"$1.err" &
	reader=$!
	GITHUB_STEP_SUMMARY=$1.summary setsid env --default-signal=INT "$KCHAOS" "${@:4}" --project "$project" -o "$1" >"$1.out" 2>"$1.pipe" &
	pid=$!
	await "$1/$2" "$3"
}
await() { until grep -qs "$2" "$1" || ! kill -0 "$pid" 2>/dev/null; do sleep 0.1; done; }

# ended NAME EXIT_CODE
ended() {
	wait "$pid" 2>/dev/null
	check "$1: it ends with $2" is $? "$2" "$1"
	wait "$reader"
	check "$1: no process is left" is $? 0 "$1"
	check "$1: nothing of its cluster is left" nothing_left
	check "$1: JUnit has an error" grep -q '<error .*unfinished' "$1/junit.xml"
	check "$1: JSON says that it is unfinished" test "$(jq -r '"\(.finished) \(.verdict)"' "$1/series.json")" = "false inconclusive"
	check "$1: so does GitHub's summary" grep -q unfinished "$1.summary"
	"$KCHAOS" compare "$1" >"$1.compared"
	check "$1: compare is inconclusive" is $? 4 "$1"
}
says() { grep -q -- "$2" <(tr -s ' \n' ' ' <"$1"); }
fault='"step":"done"'

jobs_killed() {
	begin jobs A1/events.jsonl "$fault" run long.yaml --vary acks=1,all --jobs 2
	[ "$(nproc)" = 1 ] || await jobs/B1/events.jsonl "$fault"
	kill -KILL -- "-$pid"
	ended jobs 137
	project=$project-2 check "jobs: nor is anything of the second job" nothing_left
	check "jobs: the page says so" says jobs/report.html 'unfinished: this report has 0 of its 6 runs'
}

# The second run has the cluster of the first, so two watchdogs follow it.
shared_killed() {
	begin shared A2/events.jsonl "$fault" run short.yaml --repeat 6
	kill -KILL "$pid"
	ended shared 137
	check "shared: the planned runs count" says shared.compared 'passed 1 of 6'
}

interrupted() {
	begin interrupted A2/events.jsonl "$fault" run short.yaml --repeat 6
	kill -INT -- "-$pid"
	ended interrupted 130
	for file in interrupted.{out,summary} interrupted/report.{md,html}; do
		check "interrupted: $file counts the planned runs" says "$file" 'unfinished: this report has 1 of its 6 runs'
	done
}

hunt_killed() {
	begin hunt 1/events.jsonl '"phase"' hunt short.yaml
	kill -KILL "$pid"
	ended hunt 137
}

hunt_interrupted() {
	begin search 2/events.jsonl '"phase"' hunt short.yaml
	kill -INT -- "-$pid"
	ended search 130
	check "search: the result says so" says search/hunt.md 'The hunt is unfinished'
}

sweep_killed() {
	begin sweep combined-3-kill-a-broker/run.json . sweep combined-3 --faults "kill a broker" --run
	kill -KILL "$pid"
	ended sweep 137
}

parts=${PARTS:-jobs_killed,shared_killed,interrupted,hunt_killed,hunt_interrupted,sweep_killed}
for part in ${parts//,/ }; do "$part"; done
