#!/bin/bash
# Questions from public issue trackers, each a scenario in questions/: the last screen has the true answer, and the
# independent checker agrees with the results. QUESTIONS=a,b selects some.
# Covers: src/runner/analyse/cluster/change src/runner/analyse/cluster/logged src/runner/analyse/records/retention src/runner/analyse/records/skips src/runner/observe/topic_reports
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
export PROGRAM=$KCHAOS ANSWER=$work/what-if.txt

# shellcheck source=tests/live/verdicts/screen_lib.sh
. "$here/screen_lib.sh"

judge_new_protocol() {
	passes
	says "workers: 0 rebalances in 'coordinator dies'.* 0 redelivered"
}

judge_min_isr() {
	fails_by outage
	says 'board unavailable .* below min ISR'
}

judge_last_replica() {
	passes
	says '0 lost'
	check "$name: the report names the partition that refused writes" grep -q 'partition refusing' <("$KCHAOS" report "$work/$name")
}

judge_lost_voter() {
	fails_by 'quorum survives'
	says 'has a new directory id and no longer votes'
	says 'remove-controller.*add-controller'
	never_says 'no setting that decides'
}

judge_unnoticed_voter() {
	live witness "$name" "$ANSWER"
	fails_by survives
	says 'no longer votes.*timed out after .* waiting for .nodes: in-sync'
	check "$name: what-if names the remedy" grep -q add-controller "$work/$name/witness/what-if.txt"
	check "$name: and takes no broker for down" lacks grep -q 'down or starting' "$work/$name/witness/what-if.txt"
}

# Whether the followers try the old address depends on the age of their DNS cache.
judge_new_address() {
	holds "no long outage is the client's" \
		'all(w["reason"] == "follower not connected" for x in r["workloads"] for w in x["windows"] if w["to_ns"] - w["from_ns"] > 5e9 and w["partition"] == 0)'
	[ "$rc" = 0 ] || says 'follower not connected: .* had a new address'
}

judge_compacted() {
	passes
	says '0 lost.* compacted \(each key has its last value\); 3 replicas not compared'
}
judge_compacted_java() { judge_compacted; }

judge_tombstones() {
	fails_by lost
	says 'deleted keys are back.* raise delete.retention.ms'
	never_says 'cause not found'
}

judge_reassignment() {
	passes
	says 'reassignment of stock/0 ended, .* after it began .* it waited for kafka'
	never_says 'stock/0 reassigned'
}

judge_flapping() {
	passes
	says 'left the ISR of trades/0 4 times.* 8 changes of the ISR'
}

judge_retention() {
	fails_by skipped
	says 'ingest never received [0-9]+ records .*retention.ms=5000'
	says 'raise retention.ms'
}

judge_packet_loss() {
	says "app: [0-9.]+ ?% in time, latency p50 .* in 'lossy link'.* 0 lost"
}

judge_processor_stalls() {
	passes
	holds "nothing was committed during the pause" 'r["workloads"][1]["transactions"]["blocked_ns"] > 22e9'
	says 'coordinator aborted a transaction of stream'
	never_says 'newer instance'
}

judge_operator() {
	passes
	says 'orders has 3 partitions now.* deleted on request before it read them.* 9 of 9 replicas identical'
}

judge_new_partitions() {
	fails_by skipped
	says 'books never received [0-9]+ records .*auto.offset.reset=latest'
}

judge_offsets_reset() {
	fails_by skipped
	says 'books never received [0-9]+ records .* --reset-offsets'
	never_says 'auto.offset.reset'
}

judge_recreated() {
	fails_by 'lost survives'
	says 'topic deleted: there was no topic orders .* delete.topic.enable.* replication is 1, needs 3'
	never_says 'no setting that decides'
}

judge_two_voters() {
	fails_by survives
	says 'the quorum has 2 voters now.* make kafka[1-3] a voter: .*add-controller'
}

judge_minimum_raised() {
	holds "skipped and survives fail" '{x["kind"] for x in r["expectations"] if x["verdict"] == "fail"} == {"skipped", "survives"}'
	says 'retention.ms=3000.* min.insync.replicas is 3, needs 2'
}

names=${QUESTIONS:-$(basename -s .yaml "$here"/questions/*.yaml)}
folders=()
for name in ${names//,/ }; do
	run "$name" "$here/questions/$name.yaml"
	"judge_${name//-/_}"
	folders+=("$work/$name")
done
python3 "$top/tests/generated/random/check.py" "${folders[@]}" || failed=1
live check "nothing of it is left" nothing_left
