#!/bin/bash
# The time of `kchaos do kill controller`, beside the bare request to Docker's API that kills the same kind of node.
# The median ratio of PAIRS (5) pairs is judged.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
# shellcheck source=tests/bench/ratios.sh
. "$here/ratios.sh"
socket=$(docker context inspect -f '{{.Endpoints.docker.Host}}')
TIMEFORMAT=%R

does() { "$KCHAOS" "do" -q --project "$project" "$@" 2>&3 || exit 3; }

exec 3>&2
"$KCHAOS" up -q "$top/compose/combined-3.yaml" --project "$project" >/dev/null || exit 3
for _ in $(seq "${PAIRS:-5}"); do
	does heal
	node=$project-$("$KCHAOS" status "$project" | awk '$6 == "active" { print $2 }')-1
	{ time curl -sf -X POST --unix-socket "${socket#unix://}" "http://localhost/containers/$node/kill"; } 2>>"$work/docker" || exit 3
	does start all
	does heal
	"$KCHAOS" status "$project" >/dev/null # the same rest as before Docker's turn
	{ time does kill controller; } 2>>"$work/kchaos"
done
judge "do kill controller, in s" "Docker alone" 1.9 <(paste "$work/kchaos" "$work/docker")
