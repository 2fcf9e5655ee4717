#!/bin/bash
# What the users of an application notice, and why: its container is killed, it fails by itself, and Kafka behind it
# is away. The application is the service `orders` of compose/service-3.yaml, and a command of this machine.
# Covers: src/runner/load/drivers/request_http src/runner/load/drivers/request_command src/runner/load/drivers/request_service
# Covers: src/docker/web_client src/docker/local_network
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

cat >"$work/application.yaml" <<YAML
name: application
cluster: {compose: $top/compose/service-3.yaml}
topics: {orders: {partitions: 3, config: {min.insync.replicas: 2}}}
workloads:
  users:
    {ask: http, url: http://orders:8080/orders, method: POST, body: tea, status: 201, contains: saved,
     every: 200ms, timeout: 5s, late_after: 1s}
  shell: {ask: command, command: 'test ! -e "$work/broken" || exit 7', every: 200ms, late_after: 1s}
phases:
  - {name: steady, for: 5s}
  - name: service killed
    do: [kill: {node: orders, for: 4s}]
    for: 20s
  - name: command broken
    do: [command: {run: 'touch "$work/broken"', undo: 'rm "$work/broken"', for: 3s}]
    for: 8s
  - name: without a majority
    do: [kill: majority]
    settle: false
    for: 10s
  - name: recovery
    do: [start: stopped]
    until: {isr: full, timeout: 90s}
  - {name: as before, for: 5s}
expect:
  - available: {operation: http, at_least: 10%}
  - available: {operation: command, at_least: 50%}
YAML

# windows WORKLOAD PHASE : reason and evidence of each of its outages that began in this phase (1: the first), or in the
# second before, a line each
windows() {
	field run "'\\n'.join(' | '.join([w['reason']] + w['evidence']) for x in r['workloads'] if x['name'] == '$1'
		for w in x['windows'] if r['phases'][$2 - 1]['begin_ns'] - 10**9 <= w['from_ns'] < r['phases'][$2 - 1]['end_ns'] - 10**9)"
}

# told WORKLOAD PHASE PATTERN : one of these lines is like that; else they are shown
told() {
	windows "$1" "$2" >"$work/windows"
	grep -qE "$3" "$work/windows" && return 0
	sed 's/^/# /' "$work/windows"
	return 1
}

run run "$work/application.yaml"
check "the run passes" is "$rc" 0 run
check "a killed container is the reason" told users 2 '^node down \| orders \(kill at [^)]*\) was down until '
check "the service is found again, and serves" test "$(field run "[p['served'] > 0 for x in r['workloads'] if x['name'] == 'users' for p in x['phases']][2]")" = True
check "an exit code is told, without a reason" told shell 3 '^application error \| .*x exit code 7: the command fails'
check "Kafka without a majority is the reason" told users 4 '^no quorum \| the quorum had no leader '
check "and the service's answer is told" told users 4 'x status 503: the application responds, but with an error'
check "the command does not notice" test -z "$(windows shell 4)"
live check "nothing is left" nothing_left
