#!/bin/bash
# `kchaos watch` around harmful and harmless maintenances, with an independent client (truth/) beside it.
# CASES="a b" or CASES=a,b selects cases; otherwise all run, in this order. Their steps are those of maintain.sh.
# Covers: src/runner/admin/group_commit src/external/health src/external/run/run_health src/external/cli/cmd_watch src/runner/fault/maintenance
# Covers: tests/live/external/maint tests/live/external/truth/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/external/processes_lib.sh
. "$here/processes_lib.sh"
# shellcheck source=tests/live/external/maintenances_lib.sh
. "$here/maintenances_lib.sh"

case_nothing() {
	cluster dedicated 3
	watch -- true
	check "$name: the run is inconclusive" is "$rc" 4 "$name"
	says 'nothing was seen to change'
}

# As after `kubectl rollout restart`, the brokers restart when the command has ended.
case_ordered() {
	cluster dedicated 3
	maintenance 'detach "sleep 5; restart 2; sleep 5; restart 3"'
	verdict PASS
	says '2 of 3 brokers restarted'
}

case_sigterm() {
	cluster dedicated 3
	meanwhile=terminate watch --for 10m
	verdict PASS
}

case_topic() {
	cluster dedicated 3
	steps 'admin create canary; in_sync'
	maintenance 'admin hosted 1 >seen/topics' --topic canary --for 1s
	verdict PASS
	check "$name: it creates no topic" lacks grep kchaos- <<<"$(seen topics)"
	live check "$name: the topic stays" ./maintain 'admin hosted 1 | grep -x canary >/dev/null'
}

case_background() {
	cluster dedicated 3
	maintenance 'detach "sleep 5; restart 2; touch seen/restarted"' --restarts 1 --calm 3s
	verdict PASS
	check "$name: it waits for the restart" seen restarted
	never_says 'no broker restarted'
}

case_one_offsets_replica() {
	cluster dedicated 3
	steps 'admin place 2 __consumer_offsets'
	maintenance 'outage 2'
	verdict FAIL commits
	says 'no offset could be committed for'
}

case_topics_down() {
	cluster dedicated 3
	steps 'admin place 2 orders; admin place 1,2 payments'
	maintenance 'outage 2'
	verdict FAIL writes
	says '3 partitions of orders offline for'
	says 'payments took no writes with acks=all for'
}

case_ignored() {
	cluster dedicated 3
	steps 'admin place 2 orders; admin place 1,2 payments'
	maintenance 'outage 2' --ignore 'orders,pay*'
	verdict PASS writes
}

refuses_faults() {
	cat >faults.yaml <<-YAML
		name: faults
		cluster:
		  bootstrap: $(<kafka/bootstrap)
		  commands:
		    stop: $nodes_command stop \$\$KCHAOS_NODE_ID
		    start: $nodes_command start \$\$KCHAOS_NODE_ID
		topics: {kchaos-t: {partitions: 1, replication: 2}}
		workloads: {writer: {produce: kchaos-t, rate: 10/s}}
		phases: [{name: stopped, do: [stop: node 2], settle: false, for: 1s}]
		expect: [lost: 0]
	YAML
	refused K254 run faults.yaml "--allow-faults=$(<kafka/cluster-id)"
}

case_degraded() {
	cluster dedicated 3
	steps 'stop 3'
	live check "$name: faults need --allow-degraded" refuses_faults
	maintenance 'start 3; in_sync; restart 2'
	verdict PASS
	says 'at the start: kafka3 down'
}

case_balancer() {
	cluster dedicated 3
	through_balancer
	maintenance 'end_balancer; sleep 5'
	verdict FAIL bootstrap
	says 'no new client could connect to the bootstrap address.*refused'
	is_prompt
}

case_keystores() {
	cluster dedicated 3
	over_tls
	maintenance 'certify untrusted; sleep 5'
	verdict FAIL bootstrap brokers
	says 'no new client could connect to.*certificate'
	is_prompt
	steps 'certify trusted'
}

case_scale_in() {
	cluster dedicated 3
	steps 'add 4'
	maintenance 'admin hosted 4 >seen/topics; stop 4; sleep 5'
	verdict PASS
	check "$name: the empty broker gets no replica" test -z "$(seen topics)"
}

case_scale_out() {
	cluster dedicated 3
	maintenance 'add_unreachable 5; admin place 5,1,2 orders; sleep 5'
	verdict FAIL writes brokers
	says "no new client could connect to kafka5.*$(seen advertised)"
	says 'kafka5 joined the cluster, but never responded'
	never_says 'kafka5 stopped responding'
}

case_no_controller() {
	cluster dedicated 3
	maintenance 'stop 9; sleep 5'
	verdict FAIL creation
	says 'no active controller'
	is_prompt
}

# As at a provider: the brokers go one at a time, and the bootstrap address outlives them.
case_replaced() {
	cluster dedicated 3
	through_balancer
	maintenance 'add 4 5 6; place_all 4,2,3; stop 1; place_all 4,5,3; stop 2; place_all 4,5,6; stop 3'
	verdict PASS
	discard
}

case_min_isr() {
	cluster dedicated 2
	maintenance 'outage 2'
	verdict FAIL writes commits
	says 'took no writes with acks=all for'
	says 'no offset could be committed for'
}

# The command returns before the last broker is in sync, as `systemctl restart` does.
case_zookeeper() {
	cluster zookeeper 3.9.1
	maintenance 'restart 1; restart 2; stop 3; nodes start 3'
	verdict PASS
	invents_nothing
}

case_migration() {
	cluster zookeeper 3.9.1
	limit=15 deadline=240 # the only controller restarts
	maintenance migrate
	verdict PASS
	invents_nothing
	discard
}

case_old_kafka() {
	cluster zookeeper 2.8.2
	maintenance 'restart 2'
	verdict PASS
	invents_nothing
}

case_raised_minimum() {
	cluster dedicated 3
	maintenance 'admin configure payments min.insync.replicas 3; outage 2'
	verdict FAIL writes
	says 'partitions of payments took no writes'
	steps 'admin configure payments min.insync.replicas 2'
}

case_frozen() {
	cluster dedicated 3
	maintenance 'freeze 2 8'
	verdict FAIL writes
}

case_connection_limit() {
	cluster dedicated 3
	maintenance 'limit_connections 2 1; sleep 12; limit_connections 2 1000'
	verdict FAIL brokers
	says 'no new client could connect to kafka2'
}

case_tls_roll() {
	cluster dedicated 3
	over_tls
	maintenance 'certify trusted; detach "restart 1; restart 2; restart 3"' --restarts all --calm 2s
	verdict PASS
	says '3 of 3 brokers restarted'
}

case_housekeeping() {
	cluster dedicated 3
	maintenance 'admin create scratch; admin place 3,1 orders; sleep 3; place_all 2,3,1; admin configure payments retention.ms 3600000'
	verdict PASS
}

# As Strimzi does, the operator removes a broker only when it has no replica.
case_drained() {
	cluster dedicated 3
	steps 'add 4; admin place 4,1,2 orders'
	maintenance 'place_all 1,2,3; sleep 4; admin hosted 4 >seen/topics; nodes kill 4; sleep 6'
	# The killed broker stays listed for about as long as the limit, and no client needs it.
	if truth_has brokers; then verdict PASS brokers; else verdict PASS; fi
	check "$name: its own topic has left the broker" test -z "$(seen topics)"
}

run_cases
