#!/bin/bash
# `kchaos up` of three nodes beside the same containers started by Docker alone, PAIRS (3) times; then five nodes.
# A slower image or slower JVM options would delay both. So a second reference has fixed options and no class archive.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
# shellcheck source=tests/bench/ratios.sh
. "$here/ratios.sh"
python=$("$top/compose/host/packages.sh" --python) || exit 3
image=$("$top/compose/image/get.sh" --print) || exit 3
readonly no_archive='KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xshare:off'
TIMEFORMAT=%R

# up_seconds NODES : until all are registered and unfenced
up_seconds() {
	{ time "$KCHAOS" up -q -p "$project" --image "$image" "$top/compose/combined-$1.yaml" >/dev/null 2>&3; } 3>&2 2>&1 &&
		"$KCHAOS" down -q "$project" >&2
}

for _ in $(seq "${PAIRS:-3}"); do
	"$python" "$here/plain_start.py" "$image" >>"$work/docker" || exit 3
	up_seconds 3 >>"$work/kchaos" || exit 3
	"$python" "$here/plain_start.py" "$image" "$no_archive" >>"$work/no-archive" || exit 3
done
judge "start of 3 nodes, in s" "Docker alone" 1.4 <(paste "$work/kchaos" "$work/docker")
judge "the same" "Docker alone without the class archive" 1.1 <(paste "$work/kchaos" "$work/no-archive")
five=$(up_seconds 5) || exit 3
echo "start of 5 nodes: $five s"
