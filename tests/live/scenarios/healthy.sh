#!/bin/bash
# The four usual scenarios pass on healthy clusters of each shape, TIMES times of TIMES (default 1), without --retry.
# Covers: src/runner/run/phases src/model/run/view_answers src/model/plan/action_schedule
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

for i in $(seq "${TIMES:-1}"); do
	for cluster in ${CLUSTERS:-combined-3 combined-5 dedicated-3c3b}; do
		for name in ${SCENARIOS:-minority-outage majority-outage controller-outage rolling-restart}; do
			began=$SECONDS
			run "$name-$cluster-$i" "$top/scenarios/$name.yaml" --compose "$top/compose/$cluster.yaml"
			check "$name on $cluster, run $i: $((SECONDS - began)) s" is "$rc" 0 "$name-$cluster-$i"
		done
	done
done
check "nothing is left" nothing_left
