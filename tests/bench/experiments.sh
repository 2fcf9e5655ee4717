#!/bin/bash
# Runs the shipped scenarios and writes their results into docs/reference/scenarios.md (experiments.py).
#
#	experiments.sh [NAME...]   all of scenarios/, or those named; the others' results are kept
#
# RUNS=DIR: nothing is run, the newest run directory DIR/NAME or DIR/NAME-* is used.
# Pass, fail and inconclusive are all results. Exit 1: a scenario has no new result.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 3
compose/host/packages.sh witness || exit 3
export KCHAOS=${KCHAOS:-$PWD/build/release/kchaos}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The newest run directory of the scenario in RUNS.
recorded() {
	local dir newest=
	for dir in "$RUNS/$1" "$RUNS/$1"-*; do
		if [ -e "$dir/run.json" ] && [[ ! $newest || $dir/run.json -nt $newest/run.json ]]; then newest=$dir; fi
	done
	[ "$newest" ] && echo "$newest"
}

# A new run directory of the scenario.
run() {
	local rc=0
	"$KCHAOS" run -q "scenarios/$1.yaml" -o "$work/$1" >&2 || rc=$?
	case $rc in 0 | 1 | 4) echo "$work/$1" ;; *) return 1 ;; esac
}

names=("$@")
[ $# -gt 0 ] || for file in scenarios/*.yaml; do names+=("$(basename "$file" .yaml)"); done
runs=() failed=0
for name in "${names[@]}"; do
	# A series has no row.
	grep -qs '^which_role:' "scenarios/$name.yaml" && continue
	echo "$name ..." >&2
	if dir=$(if [ "${RUNS:-}" ]; then recorded "$name"; else run "$name"; fi); then
		runs+=("$dir")
	else
		echo "experiments: no new result of $name; the old one is kept" >&2
		failed=1
	fi
done
[ ${#runs[@]} -eq 0 ] || python3 tests/bench/experiments.py "${runs[@]}" || exit 1
exit $failed
