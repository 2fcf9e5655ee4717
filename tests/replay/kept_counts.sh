#!/bin/bash
# Kept runs give the verdicts and counts that the version which recorded them found: tests/data/runs/NAME.counts.
# KCHAOS_ACCEPT does not renew these. reports.sh, ci.sh and writeup.sh check the reports of the same runs.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"

# same_counts NAME : analysed anew; a kept run has no results.json
same_counts() {
	tar -C "$work" -xJf "$top/tests/data/runs/$1.tar.xz" || return
	"$KCHAOS" analyse -q "$work/$1" >"$work/out" 2>&1
	python3 "$top/tests/data/runs/counts.py" "$work/$1/results.json" 2>>"$work/out" |
		diff "$top/tests/data/runs/$1.counts" - >>"$work/out" && return
	sed 's/^/# /' "$work/out"
	return 1
}

for file in "$top"/tests/data/runs/*.counts; do
	name=$(basename "$file" .counts)
	check "$name has the verdicts and counts that were found when it was recorded" same_counts "$name"
done
