#!/bin/bash
# The results and sentences of every kept run agree with what it recorded, by the checker in tests/generated/random; the checker
# finds wrong ones that are planted; generated scenarios are valid, and the same for the same seed.
# First: the checker reads all that the kept runs recorded.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
generate() { python3 tests/generated/random/generate.py "$@"; }

python3 tests/replay/verdicts/recount.py || bad=1
python3 tests/replay/verdicts/sentences.py || bad=1
python3 tests/replay/verdicts/wrong_results.py || bad=1

are_valid() {
	local seed
	for seed; do
		generate "$seed" "$work/$seed" && "$KCHAOS" validate "$work/$seed/scenario.yaml" >"$work/out" 2>&1 && continue
		sed 's/^/# /' "$work/out"
		return 1
	done
}
check "the scenarios of the seeds 1 to 20 are valid" are_valid {1..20}
generate 1 "$work/again"
check "the same seed gives the same files" diff -r "$work/1" "$work/again"
check "each seed gives other workloads and phases" \
	test "$(for seed in {1..20}; do sed 1,2d "$work/$seed/scenario.yaml" | cksum; done | sort -u | wc -l)" = 20
