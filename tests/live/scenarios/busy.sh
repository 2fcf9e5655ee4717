#!/bin/bash
# Beside busy loops, two for each CPU, the shipped minority-outage passes or is inconclusive, and never fails. A
# failover that takes longer than its limit because of Kafka's session timeout fails all the same.
# Covers: src/observe/cpu_use src/observe/instrument
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

loops=()
trap 'kill "${loops[@]}"; end' EXIT
for _ in $(seq "${LOOPS:-$((2 * $(getconf _NPROCESSORS_ONLN)))}"); do
	sh -c 'while kill -0 "$1"; do :; done' loop $$ 2>/dev/null & # also ends with this script
	loops+=($!)
done

run sound "$top/scenarios/minority-outage.yaml"
echo "# $(field sound 'r["sentence"]')"
[ "$rc" = 0 ] || check "a sound cluster does not fail" is "$rc" 4 sound
check "the use of the CPUs was recorded" grep -q '"event":"cpu"' "$work/sound/instrument.jsonl"

run killed "$here/slow-failover.yaml"
if [ "$(field killed 'len(r["actions"])')" = 0 ]; then # the machine did not get as far as the fault
	check "a load that is not served is inconclusive" is "$rc" 4 killed
else
	check "the failover after a kill fails its limit of 3 s" is "$rc" 1 killed
fi
check "nothing is left" nothing_left
