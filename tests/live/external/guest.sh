#!/bin/bash
# A user with only the ACLs of the guide: each missing one is named, a loss is counted exactly, and tokens are renewed.
# Covers: src/external/cluster/ src/external/cli/external src/kafka/oauth/renewal
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/external/processes_lib.sh
. "$here/processes_lib.sh"
nodes_up sasl

needs() { check "a missing ACL is named: $1" refused "needs the ACL $1" watch "$bootstrap" --client-config kafka/guest.properties -- true; }

needs "Delete on group"
grant --group kchaos- --resource-pattern-type prefixed --operation Delete
needs "Read, Write, Delete on topic"
grant --topic kchaos- --resource-pattern-type prefixed --operation Read --operation Write
needs "Delete on topic"
grant --topic kchaos- --resource-pattern-type prefixed --operation Delete
needs Create
grant --topic kchaos- --resource-pattern-type prefixed --operation Create
needs "Read on group"
grant --group kchaos- --resource-pattern-type prefixed --operation Read

printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=OAUTHBEARER \
	"sasl.oauthbearer.token.command=echo >>$work/fetches; $nodes_command token 10" >token.properties
measure token watch "$bootstrap" --client-config token.properties --for 22s --max-outage 2s
passes
check "the token was renewed" test "$(wc -l <fetches)" -ge 6
check "no client was locked out" lacks grep -q AUTHENTICATION token/kchaos.log
check "it is written nowhere" lacks grep -rq eyJ token token.out token.err
check "the voters are not observed" grep -q 'voters are not observed' token.err

cat cluster.yaml - >loss.yaml <<YAML
name: loss
topics: {kchaos-t: {partitions: 1, replication: 1}}
workloads: {writer: {produce: kchaos-t, rate: 50/s}}
phases:
  - name: the only replica is erased
    do:
      - stop-client: {workload: writer, at: 1s}
      - command: $nodes_command tool GetOffsetShell --topic kchaos-t >end
      - stop: leader of kchaos-t/0
      - command: find kafka -path '*/kchaos-t-0/0*' -delete
      - wait: 2s
      - start: stopped
    until: {nodes: in-sync, timeout: 60s}
expect: [lost: 0]
YAML
measure loss run loss.yaml "$allow"
fails_by lost
says "FAIL $(cut -d : -f 3 end) .*lost"

check "a blind rolling restart is refused" refused 'Describe on all topics' run rolling-restart --cluster cluster.yaml "$allow"
grant --cluster --operation Describe --operation DescribeConfigs --topic '*'
measure minority run minority-outage --cluster cluster.yaml "$allow"
passes
measure controller run controller-outage --cluster cluster.yaml "$allow"
passes
has_reasons_of_a_crash
check "nothing is left" nothing_of_runs
