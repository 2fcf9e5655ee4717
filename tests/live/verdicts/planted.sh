#!/bin/bash
# A planted duplicate, a planted reordering and planted losses are found, on one cluster. First another
# client writes a record with the stamp of one that is due later. When that one is written it is a second
# copy, and those between come behind a higher sequence. Then, with acks=1, the followers are frozen and the
# leader is killed with what only it has.
# Covers: src/runner/load/readback src/runner/load/sent_records
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

plant_duplicate() {
	run_live planted --keep "$here/planted.yaml" &
	pid=$!
	for _ in $(seq 1800); do
		grep -q '"begin": *true' "$work/planted/events.jsonl" 2>/dev/null && break
		sleep 0.1
	done
	bootstrap=$(bootstrap_of planted)
	run_id=$(jq .run_id "$work/planted/run.json")
	# On a busy machine a program needs seconds to start, so kcat connects before the stamp is chosen.
	{
		sleep 2
		rows=$(($(stat -c %s "$work/planted/load/till-0.produced") / 44))
		printf 'kc1:%08x:0:%d:0;planted\n' "$run_id" $((rows + 400))
	} | kcat -q -P -b "$bootstrap" -t orders -p 0
	wait "$pid"
}

record planted plant_duplicate
check "the run fails" is "$rc" 1 planted
echo "# duplicated $(field planted 'r["settlement"][0]["duplicated"]'), reordered $(field planted 'r["settlement"][0]["reordered"]')"
check "the one duplicate is counted" test "$(field planted 'r["settlement"][0]["duplicated"]')" = 1
check "what came behind it is counted as reordered" \
	test "$(field planted '100 < r["settlement"][0]["reordered"] < 600')" = True
check "none is called lost" test "$(field planted 'r["settlement"][0]["lost"]')" = 0
check "both expectations fail by it" \
	test "$(field planted 'sorted(x["kind"] for x in r["expectations"] if x["verdict"] == "fail")')" = "['duplicated', 'reordered']"

record loss run_adopted loss "$here/planted-loss.yaml"
check "a run that lost acknowledged records fails" is "$rc" 1 loss
lost=$(field loss 'r["settlement"][0]["lost"]')
echo "# $lost acknowledged records are lost"
check "they are counted" test "$lost" -gt 20
check "and the expectation that none is lost fails by that number" \
	test "$(field loss '[x for x in r["expectations"] if x["kind"] == "lost"][0]["verdict"]')" = fail
live "$KCHAOS" down -q "$project"
live check "nothing is left" nothing_left
