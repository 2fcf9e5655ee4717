#!/bin/bash
# A scenario of an earlier `kchaos check`, on seven programs in four client libraries (tests/data/applications/planted). With their bugs, each bug
# is found and named; without, they pass. Either way the counts are those that the programs keep themselves.
# Covers: src/application/run/client_waits
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
readonly planted=$top/tests/data/applications/planted
live "$top/compose/image/helper.sh" || exit 3

check_planted() {
	local folder=$work/$1-project status
	"$planted/prepare.sh" "$1" "$folder" || exit 3
	(cd "$folder" && run_live "$1" kchaos-check.yaml --in-place journal)
	status=$?
	witness "$1" "$folder/journal"
	return "$status"
}

for variant in ${VARIANTS:-bugs twins}; do
	record "$variant" check_planted "$variant"
	if [ "$variant" = bugs ]; then check "bugs: it fails" is $rc 1 bugs; else check "twins: it passes" is $rc 0 twins; fi
	python3 "$planted/judge.py" "$variant" "$work/$variant/results.json" "$work/$variant/witness/journal" || failed=1
	live check "$variant: nothing is left" nothing_left
done
