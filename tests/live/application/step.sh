#!/bin/bash
# --step: the waiting lengthens an outage, is marked, and does not count against its limit. With --program, a script
# that ends runs again, and one that buffers its output is quoted in time.
# Covers: src/runner/run/user_wait src/cli/open/step_option src/runner/load/drivers/program_process
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

cd "$work" || exit 1
cat >compose.yaml <<YAML
include: ["$top/compose/combined-1.yaml"]
services:
  ui: {image: "kchaos/kafka-ui:$project", entrypoint: [sleep, "600"], ports: ["\${UI_PORT:-18080}:8080"], stop_signal: KILL}
YAML
cat >step.yaml <<'YAML'
name: step
about: "A pause.\n::error::no command"
cluster: {compose: compose.yaml}
topics: {orders: {partitions: 1, replication: 1}}
workloads: {writer: {produce: orders, rate: 20/s, late_after: 1s}}
phases:
  - {name: steady, for: 4s}
  - {name: frozen, do: [pause: leader of orders/0], for: 2s}
  - {name: back, do: [unpause: paused], for: 10s}
expect:
  - outage: {workload: writer, at_most: 12s}
  - available: {workload: writer, at_least: 50%}
YAML
# Enter at once, then 20 s after the second prompt; at the end of the input the run goes on.
press_enter() {
	local i
	echo
	for ((i = 0; i < 600; i++)); do
		! grep -qs 'press Enter' run.err run.out || break
		sleep 0.2
	done
	sleep 20
}
live_run() {
	docker tag "$("$top/compose/image/helper.sh" --print)" "kchaos/kafka-ui:$project"
	run run step.yaml --step --program 'echo once' --program 'while sleep 1; do echo tick; done | sed s/i/o/' < <(press_enter)
	docker rmi "kchaos/kafka-ui:$project" >/dev/null
	check "no line of the scenario is a command for GitHub" test -z "$(grep -h '^::' run.err run.out)"
	check "the prompt has the address of the UI" grep -q 'press Enter to go on; ui: http://localhost:[0-9]' run.err run.out
}
if is_live; then live_run; else run run; fi
check "the waiting does not fail the run" is "$rc" 0 run
check "the outage has it, and says so" grep -qE 'for [2-9][0-9]\.[0-9]+ s \(including [12][0-9]\.[0-9]+ s of waiting for Enter\)' run/report.md
check "the script that ends runs in each phase" test "$(grep -c once run/logs/script.program.log)" = 4
check "buffered output is quoted before the fault" grep -qE '^.script-2.:$' <(sed -n '/kchaos:begin step-1/,/kchaos:end/p' run/report.md)
live check "nothing is left" nothing_left
