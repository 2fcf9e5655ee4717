#!/bin/bash
# The time that `kchaos plan` needs for a topic with more and more partitions. No cluster is started.
# SIZES: each is PARTITIONS:LIMIT, in seconds of CPU time.
set -uo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
KCHAOS=${KCHAOS:-$top/build/release/kchaos}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
TIMEFORMAT='%U %S'
failed=0

for size in ${SIZES:-6: 600:1 10000:15}; do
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
  - {name: first, do: [kill: random 1], for: 15s}
  - {name: back, do: [start: stopped], for: 15s}
  - {name: second, do: [kill: leader of t/0], for: 15s}
YAML
	{ time "$KCHAOS" plan -q "$work/large.yaml" 2>"$work/errors"; } 2>"$work/time" ||
		{ cat "$work/errors" >&2; exit 1; }
	awk -v n="$partitions" -v limit="$limit" '{
		printf("plan with %d partitions: %.2f s of CPU%s\n", n, $1 + $2, limit ? " (limit " limit " s)" : "")
		exit limit && $1 + $2 >= limit
	}' "$work/time" || failed=1
done
exit $failed
