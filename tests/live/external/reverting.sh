#!/bin/bash
# A stopped node runs again and the topic is gone, also if a command fails, kchaos is killed, or the credentials vanish.
# Covers: src/external/cluster/external src/external/cluster/saved src/external/cluster/stop_marks src/external/cli/external
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/external/processes_lib.sh
. "$here/processes_lib.sh"
nodes_up sasl
grant --topic kchaos- --resource-pattern-type prefixed --operation Create --operation Read --operation Write --operation Delete

# scenario_with NAME SED_SCRIPT : a run that stops a node, with changed commands
scenario_with() {
	sed "$2" cluster.yaml - >"$1.yaml" <<-YAML
		name: $1
		topics: {kchaos-t: {partitions: 1, replication: 3}}
		workloads: {writer: {produce: kchaos-t, rate: 10/s}}
		phases: [{name: stopped, do: [stop: node 2], until: {served: all, timeout: 30s}}]
		expect: [lost: 0]
	YAML
}

# kill_in_stop NAME [COMMAND...] : SIGKILL while the stop command runs, which outlives kchaos; COMMAND comes just before
kill_in_stop() {
	local watchdog
	rm -f stopping
	nodes ready 2
	scenario_with "$1" 's/^    stop: /&touch stopping; sleep 3; /'
	measure_in_background "$1" 'phase 1' run "$1.yaml" "$allow"
	until [ -e stopping ] || ! kill -0 $pid; do sleep 0.2; done
	watchdog=$(watchdog_of $pid)
	"${@:2}"
	kill -KILL $pid
	timeout 90 tail --pid "$watchdog" -f /dev/null
}

# The stop command fails at once, and the node goes later. The first start fails, too.
scenario_with flaky 's#^    stop: \(.*\)#    stop: setsid -f sh -c "sleep 2; \1" >stop.log 2>\&1; exit 255#
	s/^    start: /&test -e tried || { touch tried; exit 255; }; /'
measure flaky run flaky.yaml "$allow"
check "a failed stop is no pass" test "$rc" != 0
check "a failed start is repeated" test -e tried
check "the node runs" nodes runs 2
check "nothing is left" nothing_of_runs

kill_in_stop killed
check "after SIGKILL, the watchdog starts the node" grep -q 'started again' killed/watchdog.log
check "it runs" nodes runs 2
check "nothing is left" nothing_of_runs

kill_in_stop locked-out mv kafka/guest.properties guest.away
check "also without the credentials" nodes runs 2
mv guest.away kafka/guest.properties
check "heal removes the rest" "$KCHAOS" heal -q "kafka.${allow#*=}"
check "nothing is left" nothing_of_runs
