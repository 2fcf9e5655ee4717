#!/bin/bash
# Probes do not change the outage that they measure: the same faults with and without them, PAIRS times (5).
# Covers: src/runner/load/drivers/request src/runner/load/drivers/prober src/runner/run/snapshots
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

figures() { python3 "$here/own_probe.py" "$@"; }

topic_is_left_out() {
	grep -l kchaos-admin- "$work/$1"/{observer.jsonl,snapshots.jsonl,results.json} "$work/$1.out"
	[ $? = 1 ]
}

cp "$here/own-probe.yaml" "$work/with.yaml"
grep -v '{ask: ' "$here/own-probe.yaml" >"$work/without.yaml"
for pair in $(seq "${PAIRS:-5}"); do
	for kind in with without; do
		run "$kind-$pair" --compose "$top/compose/combined-3.yaml" "$work/$kind.yaml"
		check "run $pair $kind probes passes" is "$rc" 0 "$kind-$pair"
		check "its writes return" figures delay "$work/$kind-$pair"
	done
	check "admin is available with a quorum, and unavailable without" figures admin "$work/with-$pair"
	check "its topic is not recorded as a part of the cluster" topic_is_left_out "with-$pair"
done
check "the medians differ by less than 1.5 s" figures medians "${recorded[@]/#/$work/}"
live check "nothing of it is left" nothing_left
