#!/bin/bash
# A series tells a setting that decides from the spread, and keeps its runs on Ctrl-C; --try-fixes measures the printed fix.
# Covers: src/cli/process/series_runner src/cli/process/vary src/cli/process/try_fixes src/advice/candidates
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

vary() {
	local pid
	"$KCHAOS" run retries.yaml --project "$project" -o varied --seed 7 --vary enable.idempotence=false,true >varied.out 2>varied.err &
	pid=$!
	while [ ! -e varied/A3/kchaos.log ] && kill -0 $pid; do sleep 0.2; done
	kill -TERM $pid
	wait $pid
	check "a signal ends the series" is $? 130 varied
	check "the finished runs are compared" says varied 'B enable.idempotence=true against A: better: verdict, duplicated'
	check "the other one is named" says varied 'not finished, and left out: A3'
	check "the variants of a round share their seed" test "$(seed_of A1) $(seed_of B1) $(seed_of A2) $(seed_of B2)" = "7 7 8 8"
	check "one JUnit file has all runs" grep -q '<testsuites .*tests="8" failures="2"' varied/junit.xml
	check "the write-up has the table" grep -q '^| duplicated' varied/report.md
	check "compare prints the same again" cmp varied.out <("$KCHAOS" compare varied)
}

fixes() {
	"$KCHAOS" run retries.yaml --project "$project" -o tried --try-fixes 5m >tried.out 2>tried.err
	check "the run still fails" is $? 1 tried
	check "its fix is measured" says tried 'enable.idempotence=true: [1-9].* → 0 .*passed 2 of 2 Measured fix'
	check "and saved" grep -q 'Measured fix' tried/fixes.md
}

case ${PARTS:-} in
vary) vary ;;
fixes) fixes ;;
*) vary && fixes ;;
esac
[ -z "${KEEP:-}" ] || cp -R "$work" "$KEEP/series"
check "nothing is left" nothing_left
