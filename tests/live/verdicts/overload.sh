#!/bin/bash
# A load that is not served before anything was done says nothing about failures: the run ends there, as inconclusive.
# Covers: src/runner/run/overload src/runner/run/warmup src/runner/run/interim_verdict
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

run overload "$here/overload.yaml"
check "a steady phase that misses what it expects ends inconclusive" is "$rc" 4 overload
if [ "$(field overload 'r["expectations"][0]["code"]')" = K914 ]; then
	check "on a busy machine the run goes on to its fault" test "$(field overload 'len(r["actions"])')" = 1
else
	check "with its code" test "$(field overload '"[K913]" in r["sentence"]')" = True
	check "and says what to do" grep -q 'Fix: .*lower the rates' "$work/overload.out"
	check "no action was asked for" test "$(field overload 'len(r["actions"])')" = 0
fi
live check "nothing of it is left" nothing_left
