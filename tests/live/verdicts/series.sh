#!/bin/bash
# A series tells a setting that decides from the spread, and keeps its runs on Ctrl-C; --try-fixes measures the printed fix.
# Covers: src/runner/run/reuse src/runner/admin/all_topics src/cli/process/shared_cluster src/runner/report/document/series_document
# Covers: src/cli/process/series_runner src/cli/process/vary src/cli/process/try_fixes src/runner/advice/candidates
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

cd "$work" || exit 3
cat >retries.yaml <<YAML
name: retries
cluster: {compose: $top/compose/combined-1.yaml}
topics: {orders: {partitions: 1, replication: 1}}
workloads:
  producer: {produce: orders, rate: 50/s, acks: all, idempotent: false}
phases:
  - {name: steady, for: 1s}
  - {name: lost, do: [lose-responses: {node: brokers, for: 1s}], for: 4s}
expect: [lost: 0, duplicated: 0]
YAML

# says NAME PATTERN
says() { grep -qE -- "$2" <(tr -s ' \n' ' ' <"$1.out") || is 1 0 "$1"; }
seed_of() { jq -r .plan.seed "varied/$1/run.json"; }
taken_from() { for run; do jq -r '.environment["cluster taken from"].text' "$run/run.json"; done | xargs; }

vary() {
	local pid
	"$KCHAOS" run retries.yaml --project "$project" -o varied --seed 7 --vary enable.idempotence=false,true >varied.out 2>varied.err &
	pid=$!
	while [ ! -e varied/A3/kchaos.log ] && kill -0 $pid; do sleep 0.2; done
	kill -TERM $pid
	wait $pid
	check "a signal ends the series" is $? 130 varied
	check "the finished runs are compared" says varied 'B enable.idempotence=true against A: .*failed only with A, in 2 of 2 runs; duplicated .* only with A'
	check "the other one is named" says varied 'not finished, and left out: A3, B3'
	check "the variants of a round share their seed" test "$(seed_of A1) $(seed_of B1) $(seed_of A2) $(seed_of B2)" = "7 7 8 8"
	check "each run has the cluster of the one before" test "$(taken_from varied/{A1,B1,A2,B2})" = "null A1 B1 A2"
	check "and knows its version" test "$(jq '.environment["kafka version"].text' varied/{A1,B2}/run.json | uniq | wc -l)" = 1
	check "the page and the write-up have a dot for each run" grep -q '<circle' varied/charts/timeline.svg
	check "one JUnit file has all runs" grep -q '<testsuites .*tests="9" failures="2" errors="1"' varied/junit.xml
	check "the write-up has the table" grep -q '^| duplicated' varied/report.md
	check "compare prints the same again" cmp varied.out <("$KCHAOS" compare varied)
}

fixes() {
	"$KCHAOS" run retries.yaml --project "$project" -o tried --try-fixes 5m >tried.out 2>tried.err
	check "the run still fails" is $? 1 tried
	check "its fix is measured" says tried 'enable.idempotence=true: [1-9].* → 0 .*passed 3 of 3 .*Measured fix.* failed 3 of 3 more times'
	check "and saved" grep -q 'Measured fix' tried/fixes.md
}

shards() {
	local shard
	for shard in 1 2; do
		"$KCHAOS" run retries.yaml --project "$project" -o shard$shard --seed 7 --vary enable.idempotence=false,true --shard $shard/2 --jobs $((3 - shard)) >shard$shard.out 2>shard$shard.err
		check "shard $shard has its failures" is $? 1 shard$shard
	done
	check "the rounds are divided" test "$(echo shard[12]/[AB]?)" = "shard1/A1 shard1/A3 shard1/B1 shard1/B3 shard2/A2 shard2/B2"
	[ "$(nproc)" = 1 ] || check "two jobs have a cluster each" test "$(taken_from shard1/{A1,B1})" = "null null"
	"$KCHAOS" compare shard1 shard2 >joined.out
	check "together they are one series" says joined 'failed only with A, in 3 of 3 runs.* FAIL: passed 3 of 6'
	"$KCHAOS" run retries.yaml --project "$project" --repeat 1 --shard 2/2 --jobs 2 --data in-place >alone.out 2>&1
	check "data in place has one job" says alone "lowered to 1, because all runs use your data in place"
	sed -E 's/[$][{][A-Z0-9_]+:-([0-9]+)[}]/\1/g' "$top/compose/combined-1.yaml" >fixed.yaml
	"$KCHAOS" run retries.yaml --project "$project" --repeat 1 --shard 2/2 --jobs 2 --compose fixed.yaml >alone.out 2>&1
	check "and so has a fixed port" says alone "lowered to 1, because the Compose file has a fixed host port"
}

parts=${PARTS:-vary,fixes,shards}
for part in ${parts//,/ }; do "$part"; done
[ -z "${KEEP:-}" ] || cp -R "$work" "$KEEP/series"
check "nothing is left" nothing_left
project=$project-2 check "nor of a second job" nothing_left
