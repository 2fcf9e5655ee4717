#!/bin/bash
# Lost responses under TLS, on a listener that replication shares: a producer without idempotence stores
# duplicates, an idempotent one none, and the reports name the cause.
# Covers: src/runner/fault/net_script
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

tools=$(live "$top/compose/image/helper.sh" --print) || exit 1

cat >"$work/lost.yaml" <<YAML
name: lost
cluster: {compose: $top/tests/live/start/secured.yaml}
topics: {t: {partitions: 1, replication: 3}}
workloads:
  plain: {produce: t, rate: 20/s, idempotent: false, late_after: 2s}
  safe: {produce: t, rate: 20/s, idempotent: true, late_after: 2s}
phases:
  - {name: before, for: 2s}
  - name: lost
    do: [lose-responses: {node: leader of t/0, for: 5s}]
    for: 12s
    expect: [isr: {topic: t, full: true}]
  - {name: after, for: 2s}
expect:
  - lost: 0
  - duplicated: {workload: safe, at_most: 0}
  - duplicated: {workload: plain, at_most: 0}
YAML

run lost --keep "$work/lost.yaml"
names() { grep -qE "$2" "$1" || { sed 's/^/# /' "$1" | head -n 60 && false; }; }
no_rule_left() {
	local node
	! for node in 1 2 3; do
		docker run --rm --cap-add NET_ADMIN --network "container:$project-kafka$node-1" "$tools" iptables-save || echo KCHAOS
	done | grep KCHAOS
}

check "the run fails" is "$rc" 1 lost
check "by the duplicates of the producer without idempotence alone" test \
	"$(field lost '[x["verdict"] for x in r["expectations"]]')" = "['pass', 'pass', 'pass', 'fail']"
check "packets were dropped and connections reset" names "$work/lost/events.jsonl" \
	'no longer losing its responses to clients; [1-9][0-9]* packets were dropped; [1-9][0-9]* connections with unsent'
check "the screen has the cause of the duplicates" names "$work/lost.out" 'the responses were lost, so the producer sent'
check "and advises idempotence" names "$work/lost.out" 'enable.idempotence=true'
check "both outages have the reason" test \
	"$(field lost '[w["windows"][0]["reason"] for w in r["workloads"]]')" = "['responses lost', 'responses lost']"
live check "no rule is left" no_rule_left
