#!/bin/bash
# kchaos against a plain librdkafka loop with the same load, in PAIRS (3) turns of STEADY_S (15) seconds each:
# CPU time at 1000 records/s on three nodes, monitoring included; and memory at SIZE, on simulated nodes.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
# shellcheck source=tests/bench/ratios.sh
. "$here/ratios.sh"
# shellcheck source=tests/bench/kafka_tools.sh
. "$here/kafka_tools.sh"
BUILD=${BUILD:-$top/build/release}
readonly seconds=${STEADY_S:-15} pairs=${PAIRS:-3}
IFS=: read -ra size <<<"${SIZE:-30:1000:50}"

cpu_pair() {
	local loop
	loop=$("$BUILD/paced_loop" "$brokers" 1000 1024 "$seconds" plain) || exit 3
	record "run$1" run_adopted "run$1" "$work/load.yaml"
	is "$rc" 0 "run$1" >&2 || exit 3
	echo "$(field "run$1" '100 * r["instrument"]["cpu_share"]') ${loop% *}"
}

memory_pair() {
	local loop own
	loop=$("$BUILD/bench_scale" "${size[@]}" 3 - plain "$BUILD/paced_loop") || exit 3
	own=$("$BUILD/bench_scale" "${size[@]}" 3 "$work/scale$1" | sed -n 's/^  loaded: .* at most \(.*\) MiB/\1/p') || exit 3
	echo "$own ${loop#* }"
}

sed "s/for: 30s/for: ${seconds}s/; s|compose: \.\./\.\./|compose: $top/|" "$here/thousand.yaml" >"$work/load.yaml"
"$KCHAOS" up -q -p "$project" "$top/compose/combined-3.yaml" >/dev/null || exit 3
brokers=$(published_brokers)
"$BUILD/topic" "$brokers" create plain 8 3 || exit 3
for pair in $(seq "$pairs"); do cpu_pair "$pair"; done >"$work/cpu"
"$KCHAOS" down -q "$project" >&2
judge "% of a core at 1000 records/s" "the plain loop" 1.5 "$work/cpu"
for pair in $(seq "$pairs"); do memory_pair "$pair"; done >"$work/memory"
judge "MiB for ${size[0]} nodes, ${size[1]} partitions and ${size[2]} producers" "the plain loop" 1.5 "$work/memory"
