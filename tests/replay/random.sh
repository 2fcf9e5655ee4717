#!/bin/bash
# The results of every kept run agree with what it recorded, by the checker in tests/generated/random; the checker finds wrong
# results that are planted; generated scenarios are valid, and the same for the same seed.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
export PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=$top/tests/generated/random
generate=$top/tests/generated/random/generate.py

mkdir "$work/runs"
for archive in "$top"/tests/data/runs/*.tar.xz "$top"/tests/generated/random/runs/*.tar.xz; do
	tar -C "$work/runs" -xJf "$archive" || exit 3
done
"$top/tests/generated/random/check.py" --kchaos "$KCHAOS" "$work"/runs/* || failed=1
python3 "$top/tests/replay/wrong_results.py" "$KCHAOS" "$work/runs" || failed=1

are_valid() {
	local seed
	for seed; do
		"$generate" "$seed" "$work/$seed" && "$KCHAOS" validate "$work/$seed/scenario.yaml" >"$work/out" 2>&1 && continue
		sed 's/^/# /' "$work/out"
		return 1
	done
}
check "the scenarios of the seeds 1 to 20 are valid" are_valid {1..20}
"$generate" 1 "$work/again"
check "the same seed gives the same files" diff -r "$work/1" "$work/again"
check "each seed gives other workloads and phases" \
	test "$(for seed in {1..20}; do sed 1,2d "$work/$seed/scenario.yaml" | cksum; done | sort -u | wc -l)" = 20
