#!/bin/bash
# What the capture costs, in about five minutes: one cluster, and the same load without and with it, PAIRS (3) times. The
# clients of kchaos are decoded like those of an application.
# RATE: of the steady load; a ninth of what the cluster takes without the capture, and at most 10000 records a second.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
STEADY_S=${STEADY_S:-30}
RECORDS=${RECORDS:-300000} # as fast as possible
export KCHAOS_CAPTURE_OWN=1
compose=$top/compose/throughput-3.yaml

cat >"$work/fast.yaml" <<YAML
name: fast
cluster: {compose: $compose}
topics: {fast: {partitions: 8, replication: 3}}
workloads:
  writer: {produce: fast, records: $RECORDS, value: {size: 1000B}, phase: fast, config: {linger.ms: 20}}
phases: [{name: fast, until: {written: writer, timeout: 60s}}]
expect: [lost: {workload: writer, at_most: 0}]
YAML

# measure NAME SCENARIO [OPTION]
measure() {
	"$KCHAOS" run --adopt "$project" -o "$work/$1" "${@:3}" "$work/$2.yaml" >"$work/$1.out" 2>"$work/$1.err"
	is $? 0 "$1" || failed=1
}

"$top/compose/image/helper.sh" && "$KCHAOS" up -q -p "$project" "$compose" >/dev/null || exit 1
measure compiling fast
measure fast-without fast
measure fast-with fast --capture
sync # what they wrote must not go to the disk during the steady load

RATE=${RATE:-$(field fast-without 'min(10000, round(r["workloads"][0]["bulk"]["per_s"] / 9))')} || exit 3
cat >"$work/steady.yaml" <<YAML
name: steady
cluster: {compose: $compose}
topics: {steady: {partitions: 8, replication: 3}}
workloads:
  writer: {produce: steady, rate: $RATE/s, value: {size: 1000B}, config: {linger.ms: 50}}
  reader: {consume: steady}
phases: [{name: steady, for: ${STEADY_S}s}]
expect: [lost: {workload: writer, at_most: 0}]
YAML
for pair in $(seq "${PAIRS:-3}"); do
	measure "steady-without-$pair" steady
	measure "steady-with-$pair" steady --capture
done
"$top/tests/bench/capture.py" "$work" "$RATE" || failed=1
