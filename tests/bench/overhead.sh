#!/bin/bash
# What kchaos itself costs: validating, 1 and 1000 records a second for STEADY_S (30) seconds,
# and monitoring at the SIZES NODES:PARTITIONS:WORKLOADS. Exit code 1: a limit is missed.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
# shellcheck source=tests/bench/ratios.sh
. "$here/ratios.sh"
BUILD=${BUILD:-$top/build/release}

# best_us ARGUMENTS... : of 20 calls of kchaos
best_us() {
	local began best=999999 took
	for _ in $(seq 20); do
		began=$(date +%s%N)
		"$KCHAOS" "$@" >/dev/null || return 1
		took=$((($(date +%s%N) - began) / 1000))
		[ "$took" -lt "$best" ] && best=$took
	done
	echo "$best"
}

bench_validate() {
	local all start
	all=$(best_us validate -q "$top/scenarios/minority-outage.yaml") && start=$(best_us --version) || return 1
	echo "$all $start" >"$work/validate"
	judge "validate a scenario, best of 20 in us" "--version, which only loads the libraries" 1.85 "$work/validate"
}

# run_steady SCENARIO [SED-SCRIPT]
run_steady() {
	rm -rf "$work/load"
	sed "s/for: 30s/for: ${STEADY_S:-30}s/; s|compose: \.\./\.\./|compose: $top/|; ${2:-}" "$here/$1.yaml" >"$work/load.yaml"
	run load "$work/load.yaml"
	is "$rc" 0 load
}

bench_monitoring() {
	run_steady thousand 's|rate: 1000/s|rate: 1/s|' || return 1
	field load '"monitoring of 3 nodes, with 1 record a second: %.1f %% of a core" % (100 * r["instrument"]["cpu_share"])'
}

# bench_load SCENARIO WHAT [SED-SCRIPT] : kchaos itself, observer on
bench_load() {
	run_steady "$1" "${3:-}" || return 1
	field load '"'"$2"', the observer on: %.1f %% of a core, peak memory %.1f MiB, clock tick at worst %.1f ms late" % (100 * r["instrument"]["cpu_share"], r["instrument"]["peak_rss_kib"] / 1024, r["instrument"]["worst_tick_late_ns"] / 1e6)'
	field load '"produced %d, lost %d; produce p50 %.2f ms, p99 %.2f ms; schedule lag at worst %.2f ms" % (r["settlement"][0]["produced"], r["settlement"][0]["lost"], r["workloads"][0]["run"]["latency"]["p50_ns"] / 1e6, r["workloads"][0]["run"]["latency"]["p99_ns"] / 1e6, r["workloads"][0]["run"]["worst_schedule_lag_ns"] / 1e6)'
}

# Of the last run. A saturated cluster has no such limit: its backlog waits in librdkafka's queue.
judge_memory() {
	local kib
	kib=$(field load 'r["instrument"]["peak_rss_kib"]') || return 1
	echo "its memory: $kib KiB (limit 39000 KiB)"
	((kib <= 39000)) || failed=1
}

# NODES PARTITIONS WORKLOADS, against nodes that only speak the protocol
bench_scale() {
	rm -rf "$work/scale"
	"$BUILD/bench_scale" "$1" "$2" "$3" "${STEADY_S:-10}" "$work/scale"
}

bench_validate && bench_monitoring &&
	bench_load thousand "1000 records a second produced" && judge_memory &&
	bench_load thousand "the same with linger.ms=5" 's/linger.ms: 50/linger.ms: 5/' &&
	bench_load thousand-read "1000 records a second produced and consumed (twice the work)" && judge_memory || exit 3
for size in ${SIZES:-3:30:1 10:300:10 30:1000:50}; do
	IFS=: read -r nodes partitions workloads <<<"$size"
	bench_scale "$nodes" "$partitions" "$workloads" || exit 3
done
