#!/bin/bash
# The figures of docs/explanation/performance.md, measured now. Exit code 1: a benchmark has missed its limit, or did not run.
# tests/live/scenarios/benchmarks.sh runs each of them at a tiny size.
set -uo pipefail
here=$(cd "$(dirname "$0")" && pwd)
BUILD=${BUILD:-$here/../../build/release}
failed=0

"$here/what_if.py" "${KCHAOS:-$BUILD/kchaos}" || failed=1
for program in "$BUILD/bench_analyse" "$here"/{ids,plan,do,start,overhead,instrument,replaced,priority,capture,check,tables,watch,fresh,speed}.sh; do
	"$program" || failed=1
done
exit $failed
