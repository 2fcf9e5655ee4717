#!/bin/bash
# What `kchaos watch` costs on three brokers, over STEADY_S seconds, and on 30 simulated ones; and the analysis of
# that run when LONG_S seconds are added to it.
# Exit code 1: too much CPU time beside a plain librdkafka loop that writes as many records, over 60 MiB, or its
# memory grows.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
# shellcheck source=tests/bench/ratios.sh
. "$here/ratios.sh"
# shellcheck source=tests/live/external/processes_lib.sh
. "$top/tests/live/external/processes_lib.sh"
BUILD=${BUILD:-$top/build/release}
readonly rate=30 bytes=100 seconds=${STEADY_S:-60} long=${LONG_S:-86400}

ticks() { awk '{ print $14 + $15 }' "/proc/$pid/stat"; }
kib() { awk '/^VmRSS/ { print $2 }' "/proc/$pid/status"; }

live nodes_up
"$BUILD/topic" "$bootstrap" create plain 3 3 || exit 3
measure_in_background run 'Ctrl-C ends it' watch "$bootstrap"
"$BUILD/paced_loop" "$bootstrap" $rate $bytes "$seconds" plain >"$work/loop" &
loop=$!
before=$(ticks) memory=()
for _ in 1 2 3 4; do
	sleep $((seconds / 4))
	memory+=("$(kib)")
done
percent=$(awk "BEGIN { printf(\"%.2f\", ($(ticks) - $before) * 100 / $(getconf CLK_TCK) / $seconds) }")
wait $loop
kill -INT $pid
# The analysis comes last.
while now=$(awk '/^VmHWM/ { print $2 }' "/proc/$pid/status" 2>/dev/null) && [ -n "$now" ]; do
	peak=$now
	sleep 0.02
done
wait $pid
rc=$?
passes
nodes down
echo "watch of 3 brokers: $percent % of a core; KiB after each quarter of $seconds s: ${memory[*]}; at most ${peak:=0}, with the analysis"
judge "its % of a core" "the plain loop" 3.5 <(echo "$percent $(cut -d' ' -f1 "$work/loop")")
"$top/tests/support/tools/lengthen_watch.py" "$work/run" "$long" >/dev/null || exit 3
began=$SECONDS
analysis=$("$top/tests/support/tools/peak_memory.py" "$KCHAOS" analyse -q "$work/run") || exit 3
echo "its analysis with $long s more: $analysis KiB, $((SECONDS - began)) s"
"$BUILD/bench_scale" 30 30 1 $((seconds < 10 ? seconds : 10)) "$work/simulated" external || exit 3
((peak < 60 * 1024 && analysis <= peak && memory[3] - memory[0] < 1024))
