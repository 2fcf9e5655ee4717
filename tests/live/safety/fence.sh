#!/bin/bash
# Test traffic stays inside the project. The outside is a server in a network namespace, and one on this machine.
# PARTS, with commas: blocked, named, shared, lasting.
# Covers: src/runner/cluster/fence src/runner/run/run_fence src/runner/cluster/sidecar
# shellcheck disable=SC2317
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
[ "$(id -u)" = 0 ] || skip_all "a network namespace needs root"
"$top/tests/data/applications/image.sh" && "$top/compose/image/helper.sh" || exit 3
cd "$work" || exit 3
export CI=true

readonly net=198.18.$(($$ % 250)) space=fence$$ port=$((20000 + $$ % 3000 * 3))
servers=()
remove_outside() {
	kill "${servers[@]}"
	"$KCHAOS" down --force "$project"
	docker network rm "$project-shared"
	ip link del "$space"
	ip netns del "$space"
} >/dev/null 2>&1
trap 'remove_outside; end' EXIT
ip netns add "$space" && ip link add "$space" type veth peer name out netns "$space" &&
	ip addr add "$net.1/24" dev "$space" && ip link set "$space" up &&
	ip -n "$space" addr add "$net.2/24" dev out && ip -n "$space" link set out up || exit 3
for number in "$port" $((port + 1)); do
	ip netns exec "$space" python3 "$here/fence.py" mock "$work/seen" "$number" &
	servers+=($!)
done
python3 "$here/fence.py" mock "$work/seen" "$port" &
servers+=($!)

mkdir signals
cp "$here/fence.py" pip
cat >compose.yaml <<YAML
include: [$top/compose/combined-1.yaml]
services:
  api: &service
    image: kchaos/test-programs:1
    init: true
    command: python3 /fence.py api
    environment: {HOW: "\${HOW:-new}", SEND: "\$SEND", DOWNLOAD: "\${DOWNLOAD:-}"}
    extra_hosts: ["hooks.example.test:$net.2", "index.example.test:$net.2", "host.docker.internal:host-gateway"]
    volumes: ["$here/fence.py:/fence.py:ro", "./pip:/pip:ro", "./signals:/signals:ro"]
  late: {<<: *service, command: python3 /pip install, profiles: [late]}
YAML

# scenario [ACTIONS [WORKLOAD]]
scenario() {
	cat >fence.yaml <<YAML
name: fence
cluster: {compose: compose.yaml}
topics: {unused: {partitions: 1, replication: 1}}
workloads:
  users: {ask: http, url: "http://api:8080/", every: 200ms, timeout: 10s, late_after: 10s}
  ${2:-}
phases: [{name: work, do: [${1:-note: nothing}], for: 4s}]
expect: [available: {operation: http, at_least: 1%}]
YAML
	: >seen
}
says() { tr -s '\n ' ' ' <"$1.err" | grep -qF -- "$2" || { sed 's/^/# /' "$1.err" && false; }; }
got() { grep -c "^$1" seen; }
has_no_rule() { ! docker run --rm --network host --cap-add NET_ADMIN "$("$top/compose/image/helper.sh" --print)" nft list ruleset 2>&1 | grep -F "$net"; }
is_gone() { nothing_left && [ -z "$(docker ps -aq --filter "label=io.kchaos.project=$project")" ]; }

# is_blocked NAME ADDRESS ARGS...
is_blocked() {
	scenario
	run "$1" fence.yaml "${@:3}"
	check "$1: the run ends" is "$rc" 3 "$1"
	check "$1: with the address and the option" says "$1" "'--allow-outside $2'"
	check "$1: no request has left" test "$(got request)" = 0
	"$KCHAOS" analyse -q "$1" >/dev/null
	check "$1: the application is not blamed" test $? = 4
	check "$1: nothing is left" is_gone
}

part_blocked() {
	SEND=hooks.example.test:$port is_blocked webhook "hooks.example.test:$port"
	HOW=pool SEND=$net.1:$port is_blocked pool "$net.1:$port"
	HOW=udp SEND=$net.2:$port is_blocked datagram "$net.2:$port"
	HOW=impatient SEND=$net.2:$port is_blocked crash "$net.2:$port"
}

part_named() {
	export DOWNLOAD=index.example.test:$((port + 1))
	scenario "command: {run: touch signals/go}, restart: api, wait: {for: 5s}"
	SEND=hooks.example.test:$port run without fence.yaml --profile late --block-outside "hooks.example.test:$port"
	check "an application that works without a server gets its verdict" is "$rc" 0 without
	check "that server has no request" test "$(got request)" = 0
	check "a download works at each start" test "$(got download)" = 2
	check "a package manager may begin late" test "$(got package)" = 1
	unset DOWNLOAD

	scenario
	SEND=hooks.example.test:$port run allowed fence.yaml --allow-outside hooks.example.test
	check "an allowed server is no obstacle" is "$rc" 0 allowed
	check "and gets the requests" test "$(got request)" -ge 10

	scenario "" "mock: {program: python3 $here/fence.py mock seen $((port + 2))}"
	SEND=host.docker.internal:$((port + 2)) run own fence.yaml
	check "nor is a program of the run" is "$rc" 0 own
	check "which gets them, too" test "$(got request)" -ge 10
	check "nothing is left" is_gone
}

part_shared() {
	docker network create "$project-shared" >/dev/null
	echo "networks: {default: {external: true, name: $project-shared}}" >shared.yaml
	# In this form, the settings name no address.
	SEND=$((198 << 24 | 18 << 16 | ${net##*.} << 8 | 2)):$port is_blocked shared "$net.2:$port" \
		--compose compose.yaml --compose shared.yaml
	scenario
	SEND=$net.2:$port run known fence.yaml --compose compose.yaml --compose shared.yaml
	check "a known address ends such a run before it starts" says known "[K353]"
	SEND=$net.2:$port "$KCHAOS" up -q compose.yaml shared.yaml --project "$project" >/dev/null 2>&1
	record known-adopted run_adopted known-adopted fence.yaml
	check "also if the project is adopted" says known-adopted "[K353]"
	"$KCHAOS" down -q "$project"
}

part_lasting() {
	export SEND=$net.2:$port
	local ask=(docker exec "$project-api-1" python3 -c "import socket; socket.create_connection(('$net.2', $port), 2)")
	scenario
	run kept fence.yaml --keep --block-outside all
	check "an application that works without any server passes" is "$rc" 0 kept
	check "a project that is kept stays inside" test -z "$("${ask[@]}" 2>/dev/null && echo reached)"
	sed -i 's/unused/other/' fence.yaml
	record again run_adopted again fence.yaml --allow-outside "$SEND"
	check "a later run on it allows what it names" test "$(got request)" -ge 10
	"$KCHAOS" down -q "$project"
	check "nothing of either is left" is_gone

	scenario "command: {run: $KCHAOS down -q --force $project}, wait: {for: 1m}"
	run removed fence.yaml --block-outside all
	check "a project that others remove is the reason of the end" says removed "were removed from outside"

	scenario "wait: {for: 1m}"
	name=killed
	"$KCHAOS" run --project "$project" -o killed fence.yaml --block-outside "$SEND" >killed.out 2>killed.err &
	pid=$!
	await wait 1 requested
	kill -KILL "$pid"
	wait "$pid" 2>/dev/null
	watchdog_ends
	check "after kill -9 nothing is left" is_gone
	check "nor a rule in the kernel" has_no_rule
	check "and no request has left" test "$(got request)" = 0

	scenario
	"$KCHAOS" up -q compose.yaml --project "$project" >/dev/null 2>&1
	record adopted run_adopted adopted fence.yaml
	check "an adopted project is fenced" says adopted "[K566]"
	check "no request has left it" test "$(got request)" = 0
	check "and it reaches the outside again" "${ask[@]}"
}

IFS=, read -ra parts <<<"${PARTS:-blocked,named,shared,lasting}"
for part in "${parts[@]}"; do "part_$part"; done
