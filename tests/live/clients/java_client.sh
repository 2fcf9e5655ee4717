#!/bin/bash
# Kafka's Java client as a workload: it is measured like librdkafka, beside it, and its container is none of the cluster's.
# Its clients can be killed and started again.
# Covers: src/runner/load/drivers/java_
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

cat >"$work/java.yaml" <<YAML
name: java
cluster: {compose: $top/compose/combined-3.yaml}
topics: {t: {partitions: 3, config: {min.insync.replicas: 2}}}
workloads:
  java:    {produce: t, rate: 20/s, client: java, late_after: 1s}
  library: {produce: t, rate: 20/s, late_after: 1s}
  reader:  {consume: t, group: readers, members: 2, client: java, late_after: 1s, config: {session.timeout.ms: 6000}}
phases:
  - {name: steady, for: 4s}
  - name: stopped in order
    do: [stop: leader of t/0]
    settle: false
    for: 8s
  - name: clients killed
    do:
      - start: stopped
      - kill-client: {workload: reader, member: 1}
      - kill-client: {workload: java, for: 3s}
    until: {served: all, timeout: 60s}
  - name: started again
    do:
      - start-client: reader
      - pause-client: {workload: reader, member: 0, for: 2s}
      - stop-client: {workload: java, for: 1s}
    for: 12s
expect:
  - lost: 0
  - unaccounted: 0
  - available: {workload: java, at_least: 50%}
YAML

# of NAME EXPRESSION : of the workload w of this name in the last run
of() { field run "next($2 for w in r['workloads'] if w['name'] == '$1')"; }

run run "$work/java.yaml"
check "the run passes" is "$rc" 0 run
due="sum(p['due'] for p in w['phases'][:2])"
check "as many records are due as of librdkafka" test "$(of java "$due > 100 and abs($due - $(of library "$due")) < 5")" = True
check "a producer that does not run demands nothing" test $(($(of library "w['run']['due']") - $(of java "w['run']['due']"))) -gt 60
check "the partitions of the killed member were unread until its session had ended" \
	test "$(of reader "4e9 < w['client_losses'][0]['unread_ns'] < 20e9")" = True
check "each has an outcome" test "$(of java "w['run']['due'] == sum(w['run'][k] for k in ('served', 'late', 'rejected', 'unknown'))")" = True
check "it has read what was acknowledged" test "$(of reader "w['run']['due'] > 300 and w['run']['missing'] == 0")" = True
live check "nothing is left" nothing_left
