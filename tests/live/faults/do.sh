#!/bin/bash
# `kchaos do` on a cluster of `kchaos up --rm`, as Docker and Kafka's tools see it.
# PARTS: usual (nodes, durations, refusals, the end of --rm), others (each other kind of action).
# Covers: src/cli/commands/cmd_do src/cli/commands/cmd_up src/runner/run/single_action src/cli/process/revert_timer src/cli/open/action_arguments src/runner/admin/topic_transactions
# Covers: src/cli/open/project. src/cli/open/running_cluster src/cli/open/node src/runner/cluster/container_service src/runner/fault/note
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

# does ARGS... : through pipes, which no timer may keep open
does() {
	{ "$KCHAOS" "do" --project "$project" --json "$@" | cat >"$work/do.out"; } 2>&1 | cat >"$work/do.err"
	is $? "${WANT:-0}" "do"
}
refuses() { WANT=$1 does "${@:3}" && { grep -qE -- "$2" "$work/do.err" || is 0 "the text $2" "do"; }; }
json() { python3 -c 'import json, sys; r = json.load(sys.stdin); print(eval(sys.argv[1]))' "$1"; }
hit() { json '" ".join(n["name"] for n in r["nodes"])' <"$work/do.out"; }
is_state() { [ "$(docker inspect -f '{{.State.Status}}' "$project-$1-1")" = "$2" ]; }
soon() {
	for _ in $(seq 600); do
		! "$@" >/dev/null || return 0
		sleep 0.1
	done
	return 1
}
topics() { docker exec "$project-kafka1-1" /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka1:19092 --topic orders "$@"; }
status() { "$KCHAOS" status "$project" --json | json "$1"; }
no_journal() { [ -z "$(find "$XDG_STATE_HOME" -name '*.journal')" ]; }

up() {
	mkfifo "$work/input"
	"$KCHAOS" up "$top/compose/$1.yaml" --project "$project" --json --rm <"$work/input" >"$work/up.out" 2>"$work/up.err" &
	owner=$!
	exec 7>"$work/input"
	soon test -s "$work/up.out" || { not_ok "up: $(cat "$work/up.err")"; exit 1; }
}

nodes() {
	check "up --json has the project and the bootstrap servers" test "$(json 'r["project"], r["bootstrap_servers"]' <"$work/up.out")" = \
		"$(status 'r["project"], ",".join(n["address"] for n in r["nodes"])')"
	check "a cluster without topics is in sync" does wait --isr full --timeout 5s
	topics --create --replica-assignment 2:3:1,3:1:2 >/dev/null
	does stop "leader of orders/0" --for 3s
	check "stop hits the leader" test "$(hit)" = kafka2
	check "and returns while it is down" is_state kafka2 exited
	check "a wait sees it come back by itself" does wait --isr full
	check "it runs again" is_state kafka2 running
	controller=kafka$(status 'r["controller"]')
	does kill controller
	check "kill hits the active controller" test "$(hit)" = "$controller"
	check "it is dead" is_state "$controller" exited
	check "a fault without effect fails" refuses 3 K607 kill "$controller"
	check "so does a wait in vain" refuses 3 K615 wait --isr full --timeout 1s
	check "do heal" does heal
	check "returns when all replicas are in sync" test "$(status 'r["in_sync"], r["controller"] > 0')" = "(6, True)"
}

durations() {
	does pause kafka1 --for 1s
	check "a fault ends on time while a later action has the journal" does repeat --every 2s --times 2 --do 'note: on' \
		--do "command: {run: 'docker inspect -f {{.State.Status}} $project-kafka1-1 >$work/seen'}"
	check "as that action saw" grep -qx running "$work/seen"
	does pause kafka1 --for 2s && does unpause paused && does pause kafka1
	sleep 3
	check "the timer of a reverted fault leaves the next fault alone" is_state kafka1 paused
	"$KCHAOS" heal -q "$project"
	check "kchaos heal reverts it" is_state kafka1 running
}

refusals() {
	check "an unknown topic" refuses 2 "did you mean 'orders'" add-partitions --topic order --to 3
	check "a wrong value" refuses 2 "soon" stop kafka1 --for soon
	project=$project-other check "a project that kchaos has not started" refuses 2 K108 kill kafka1
	check "an unknown node" refuses 2 "kafka9" stop kafka9
	"$KCHAOS" up "$top/compose/combined-3.yaml" --project "$project" --rm </dev/null >"$work/again.out" 2>"$work/again.err"
	check "--rm refuses a project that is there" is $? 3 again
	does heal
	cat >"$work/long.yaml" <<-EOF
		name: long
		cluster: {compose: none.yaml}
		topics: {t: {partitions: 1}}
		workloads: {w: {produce: t, rate: 10/s}}
		phases: [{name: only, for: 5m}]
	EOF
	"$KCHAOS" run --adopt "$project" -o "$work/long" "$work/long.yaml" >"$work/long.out" 2>&1 7>&- &
	pid=$!
	soon grep -qs '"only"' "$work/long/events.jsonl"
	check "a cluster that a run is using is refused" refuses 3 K512 kill kafka1
	check "and is not touched" is_state kafka1 running
	kill "$pid"
	wait "$pid"
}

# in_network_of NODE COMMAND...
in_network_of() {
	docker run --rm --network "container:$project-$1-1" --cap-add NET_ADMIN --entrypoint "$2" \
		"$("$top/compose/image/helper.sh" --print)" "${@:3}"
}

# The packets of kafka2 to kafka1 get another source, as from the MASQUERADE rule of a leftover bridge.
leaking_cut() {
	local format='{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' to other
	to=$(docker inspect -f "$format" "$project-kafka1-1")
	other=${to%.*}.$((${to##*.} + 8))
	check "a cut in one direction that holds is an effect" does partition kafka1 --from kafka2 --direction in --for 100ms
	in_network_of kafka2 sh -c "ip address add $other/32 dev eth0 && iptables -t nat -A POSTROUTING -d $to -j SNAT --to $other"
	check "one that lets a peer connect is none" refuses 3 'still connects.*K607' partition kafka1 --from kafka2 --direction in
	in_network_of kafka2 iptables -t nat -D POSTROUTING -d "$to" -j SNAT --to "$other"
	does heal
}

transactions() {
	docker exec "$project-kafka1-1" /opt/kafka/bin/kafka-producer-perf-test.sh --topic orders --num-records 10 --record-size 10 \
		--throughput -1 --transactional-id tx --producer-props bootstrap.servers=kafka1:19092 >/dev/null 2>&1
	check "a topic with transactions does not refuse writes" refuses 3 'written in transactions' refuse-writes orders
}

part_usual() {
	up combined-3
	nodes
	durations
	refusals
	does kill kafka3 --for 1h
	docker rm -fv "$project-kafka2-1" >/dev/null
	check "a cluster that has lost a container is not called healed" refuses 3 'only 2 of its 3 nodes' heal
	exec 7>&-
	wait "$owner"
	check "up --rm ends with its input" is $? 0 up
}

part_others() {
	up dynamic-3
	topics --create --replica-assignment 2:3:1,3:1:2 >/dev/null
	while read -r line; do
		eval "set -- $line"
		check "do $line" does "$@" </dev/null
	done <<-'EOF'
		configure --topic orders --config retention.ms=777777 --config min.insync.replicas=1
		configure --topic orders --config '{"segment.ms": 777777}'
		add-partitions --topic orders --to 3
		move --partition orders/0 --to "kafka1, kafka3, kafka2"
		move --partition orders/0 --to "kafka1, kafka3, kafka2"
		elect --type preferred --topic orders
		poison orders
		refuse-writes orders
		cpu kafka1 --limit 0.9
		rate kafka2 --per-second 1MiB
		partition kafka3 --from kafka1
		disconnect kafka2
		heal
		remove-voter kafka3
		add-voter kafka3
		storm --for 2s --every 1s --of 'pause: {node: random 1, for: 200ms}' --seed 1
		restart kafka1
		wait --nodes in-sync
		power-cut kafka2 --unflushed 100ms
		heal
	EOF
	leaking_cut
	transactions
	topics --describe >"$work/described"
	check "Kafka has the new partition, and the old replicas again" grep -qzE 'PartitionCount: 3.*Partition: 0[^R]*Replicas: 2,3,1' "$work/described"
	check "and no changed setting" test "$(grep -cE '777777|max.message' "$work/described")" = 0
	check "a new container needs a scenario" refuses 2 'use them in a scenario' restart kafka1 --new-address
	does command --run true --undo "mkdir $work/first && exit 1; touch $work/second" --for 1s
	check "the timer tries again if reverting fails" soon test -e "$work/second"
	TOKEN=hidden-4711 does command --run "touch $work/marker; echo \${TOKEN}" --undo "rm $work/marker"
	check "the value of a variable is not printed" test "$(grep -c hidden-4711 "$work/do.out")" = 0
	check "a command runs" test -e "$work/marker"
	kill -KILL "$owner"
	wait "$owner" 2>/dev/null
	check "after SIGKILL of up --rm, its watchdog reverts the command" soon test ! -e "$work/marker"
}

"part_${PARTS:-usual}"
check "no process is left" watchdog_ends
check "no container, network or volume is left" nothing_left
check "no undo journal is left" no_journal
