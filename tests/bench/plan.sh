#!/bin/bash
# The time that `kchaos plan` needs for a topic with more and more partitions. No cluster is started.
# SIZES: each is PARTITIONS:LIMIT, in multiples of the CPU time of reference.py.
set -uo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
here=$top/tests/bench
KCHAOS=${KCHAOS:-$top/build/release/kchaos}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
TIMEFORMAT='%U %S'
failed=0
# shellcheck source=tests/bench/ratios.sh
. "$here/ratios.sh"

plan_seconds() {
	{ time "$KCHAOS" plan -q "$work/large.yaml" >/dev/null 2>"$work/errors"; } 2>&1 | awk '{ print $1 + $2 }' ||
		{ cat "$work/errors" >&2; return 1; }
}

for size in ${SIZES:-6: 600:2 10000:30}; do
	partitions=${size%:*} limit=${size#*:}
	cat >"$work/large.yaml" <<YAML
name: large
cluster: {compose: "$top/compose/combined-3.yaml"}
topics: {t: {partitions: $partitions}}
workloads:
  one: {produce: t, rate: 50/s}
  other: {produce: t, rate: 50/s}
  reader: {consume: t, group: g, members: 2}
phases:
  - {name: first, settle: false, do: [kill: random 1], for: 15s}
  - {name: back, do: [start: stopped], for: 15s}
  - {name: second, settle: false, do: [kill: leader of t/0], for: 15s}
YAML
	judge_cpu "plan with $partitions partitions" "$limit" plan_seconds
done
[ "$failed" = 0 ]
