#!/bin/bash
# Beside busy programs, two for each CPU, the shipped minority-outage passes, TIMES of TIMES (default 1), without
# --retry. The machine excuses neither a failover that waits for Kafka's session timeout nor the planted CLUSTERS.
# Covers: src/runner/cluster/cpu_priority src/runner/observe/cpu_use src/runner/observe/thread_waits src/runner/observe/instrument
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

live start_loops "${LOOPS:-$((2 * $(getconf _NPROCESSORS_ONLN)))}"

for i in $(seq "${TIMES:-1}"); do
	began=$SECONDS
	run "sound-$i" "$top/scenarios/minority-outage.yaml"
	check "a sound cluster passes, run $i: $((SECONDS - began)) s" is "$rc" 0 "sound-$i"
	check "the use of the CPUs was recorded" grep -q '"event":"cpu"' "$work/sound-$i/instrument.jsonl"
done

run killed "$here/slow-failover.yaml"
check "the failover after a kill fails its limit of 3 s" is "$rc" 1 killed
live check "nothing is left" nothing_left

[ -z "${CLUSTERS:-}" ] || CLUSTERS=${CLUSTERS//,/ } "$here/planted.sh" || failed=1
