#!/bin/bash
# The time of `kchaos do kill controller`, beside the bare request to Docker's API that kills the same kind of node.
# The difference of the medians of PAIRS (5) pairs may be 0.3 s.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
socket=$(docker context inspect -f '{{.Endpoints.docker.Host}}')
TIMEFORMAT=%R

does() { "$KCHAOS" "do" -q --project "$project" "$@" 2>&3 || exit 3; }
median() { sort -n "$work/$1" | awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)], v[1], v[NR] }'; }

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
echo "$(median kchaos) $(median docker)" | awk '{
	printf("do kill controller: %.2f s (%.2f to %.2f), Docker alone %.2f s (%.2f to %.2f); its own: %.2f s (limit 0.3 s)\n",
		$1, $2, $3, $4, $5, $6, $1 - $4)
	exit $1 - $4 > 0.3
}' || failed=1
