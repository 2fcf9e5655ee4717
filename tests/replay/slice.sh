#!/bin/bash
# The slice of the slow tests that CI runs: it can be repeated, fits its time, and leaves no script out for good.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
cd "$top" || exit 3

parts() { tests/slice.sh --list "$1" | sed -n 's/^#   //p'; }

parts one >"$work/one"
seconds=$(awk '{ sum += $1 } END { print sum + 0 }' "$work/one")
check "a slice takes nine to ten minutes" test "$seconds" -ge 540 -a "$seconds" -le 600
check "the same key gives the same slice" test "$(parts one)" = "$(cat "$work/one")"
check "another key gives another slice" test "$(parts two)" != "$(cat "$work/one")"

SLICE_SECONDS=1000000 parts one >"$work/all"
for group in long faults scenarios torture packages hosts; do tests/run.sh --list "$group"; done | sort >"$work/scripts"
check "every script but those that make and remove the test bed has a part" \
	test "$(cut -d ' ' -f 2 "$work/all" | sort -u | comm -13 - "$work/scripts" | xargs)" = "tests/live/hosts/leave.sh tests/live/hosts/remake.sh"
check "no part is longer than a slice" test -z "$(awk '$1 > 600' "$work/all")"
shipped=(scenarios/*.yaml)
check "each shipped scenario is a part" test "$(grep -c 'shipped.sh TIMES=1 SCENARIOS=' "$work/all")" = ${#shipped[@]}
tests/run.sh tests/e2e/none.sh 2>/dev/null
check "a script that does not exist is an error" test $? = 2
