#!/bin/bash
# Each benchmark runs to its last figure at a tiny size. Limits are not judged, because they are for the full size.
# Covers: tests/bench/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
export KCHAOS BUILD=${BUILD:-$top/build/release}
export PAIRS=1 ROUNDS=1 WARM_TURNS=1 ACKS=all RECORDS=5000 RATE=200 STEADY_S=4 DIVIDE=1000 ONLY_SHOP=1 LONG_S=60
cd "$top/tests/bench" || exit 3

# prints PATTERN COMMAND... : exit code 1 is a missed limit
prints() {
	echo "$*" >>"$work/commands"
	"${@:2}" >"$work/bench.out" 2>"$work/bench.err"
	rc=$?
	if [ $rc -gt 1 ] || ! grep -qE -- "$1" "$work/bench.out" || grep -qE '^not ok|^Traceback' "$work"/bench.{out,err}; then
		is $rc "0 or 1, with its figures," bench
	fi
}

sed "s/for: 30s/for: ${STEADY_S}s/; s|compose: \.\./\.\./|compose: $top/|" thousand.yaml >"$work/short.yaml"
check "what-if" prints '10000 brokers, .* 200 replicas' ./what_if.py "$KCHAOS"
check "analysis" prints '[0-9] ms' "$BUILD/bench_analyse" 10000
check "ids" prints '[0-9]' "$BUILD/bench_ids"
check "plan" prints 'plan with 6 partitions: [0-9]' env SIZES=6: ./plan.sh
check "do" prints 'its own: -?[0-9.]+ s' ./do.sh
check "overhead" prints 'produced and consumed .* [0-9.]+ % of a core' env SIZES=3:30:1 ./overhead.sh
check "against a plain loop" prints 'MiB for 3 nodes.* [0-9.]+ times' env SIZE=3:30:1 ./instrument.sh
check "cost of a scenario" prints '^\| short \| [0-9.]+ s .* exit code 0' ./cost.py "$work/short.yaml"
check "replaced cluster" prints 'ready in [0-9.]+ times' ./replaced.sh
check "CPU priority" prints 'has [0-9.]+ times the throughput' ./priority.sh
check "capture" prints 'as fast as possible .* [1-9][0-9]* with it' ./capture.sh
check "check" prints 'check of shop: [0-9]+ s' ./check.sh
check "watch" prints 'watch of 3 brokers: [0-9.]+ %' ./watch.sh
check "load test on a fresh cluster" prints '^\| all \| [1-9].* \| [1-9].* s \|$' ./fresh.sh
check "load test on a warm cluster" prints 'kafka-consumer-perf-test \| [1-9][0-9]* \| [1-9]' ./speed.sh

# bench.sh only calls the others, and experiments.sh writes the manual.
left_out() { for script in *.sh; do [ ! -x "$script" ] || grep -qF "./$script" "$work/commands" || echo "$script"; done; }
check "no benchmark is left out" test "$(left_out | xargs)" = "bench.sh experiments.sh"
