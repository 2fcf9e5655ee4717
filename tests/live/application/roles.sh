#!/bin/bash
# `kchaos check` passes a correct application on three combined nodes of its own Compose file, wherever the coordinator of its
# group is: on the active controller (PLACES=0), or on one of the two nodes after it (1, 2).
# Covers: src/application/cli/check_phases src/runner/selector/select_nodes
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
readonly roles=$top/tests/data/applications/roles

libraries=$("$top/tests/data/applications/libraries.sh" "${LIBRARIES:-$top/build/libraries}" python) || exit 3
export PYTHONPATH=$libraries/python
"$top/compose/image/helper.sh" || exit 3
mkdir "$work/folder"
cd "$work/folder" || exit 3
cp "$top/compose/combined-3.yaml" compose.yaml
partitions=$(sed -n 's/.*KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: //p' compose.yaml)

check_with_coordinator_at() {
	"$KCHAOS" check --project "$project" -o "$work/place-$1" --skip refused-writes,restart,deployment,poison \
		-- python3 "$roles/app.py" "$work/place-$1" "$1" >"$work/place-$1.out" 2>"$work/place-$1.err"
}

for place in ${PLACES:-0 1 2}; do
	record "place-$place" check_with_coordinator_at "$place"
	check "place $place: a correct application passes" is "$rc" 0 "place-$place"
	read -r seen first second < <(python3 "$roles/placement.py" "$work/place-$place" "$partitions")
	check "place $place: the coordinator was there when it froze (seen: $seen)" test "$seen" = "$place"
	check "place $place: two nodes freeze, and the third dies after them" test "$first $second" = "2 1"
	check "place $place: nothing is left" nothing_left
done
