#!/bin/bash
# `kchaos check` on seven programs in four client libraries (tests/data/applications/planted). With their bugs, each bug
# is found and named; without, they pass. Either way the counts are those that the programs keep themselves.
# Slice: 300 s VARIANTS=bugs
# Slice: 300 s VARIANTS=twins
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
readonly planted=$top/tests/data/applications/planted
"$top/compose/image/helper.sh" || exit 3

for variant in ${VARIANTS:-bugs twins}; do
	folder=$work/$variant-project
	"$planted/prepare.sh" "$variant" "$folder" || exit 3
	(cd "$folder" && "$KCHAOS" check -p "$project" -o "$work/$variant" --url http://shop:8080/ --body '{id}' \
		--arrives topic:orders --arrives "command:cat $folder/journal/worker") >"$work/$variant.out" 2>"$work/$variant.err"
	rc=$?
	if [ "$variant" = bugs ]; then check "bugs: it fails" is $rc 1 bugs; else check "twins: it passes" is $rc 0 twins; fi
	python3 "$planted/judge.py" "$variant" "$work/$variant/results.json" "$folder/journal" || failed=1
	check "$variant: nothing is left" nothing_left
done
