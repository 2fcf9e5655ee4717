#!/bin/bash
# Kafka nodes as Java processes on 127.0.0.1, with all their state in DIR.
#
#	processes.sh DIR COMMAND
#
#	up [sasl]           starts three combined nodes (1 to 3) and waits for them; writes DIR/bootstrap and DIR/cluster-id
#	dedicated N [sasl] [KEY=VALUE...]
#	                    the same for N brokers and a controller (9); also writes DIR/bootstrap-tls and DIR/tls.properties
#	zookeeper VERSION   the same for three brokers of an older Kafka and a ZooKeeper (0)
#	down                kills all nodes; their files stay
#	start ID            returns at once; does nothing if the node runs
#	ready ID...         waits until the nodes have started
#	stop ID, kill ID    SIGTERM or SIGKILL; waits for the exit
#	runs ID             exit 0 if the node runs
#	move ID             gives a stopped node a new client port
#	wipe ID             gives a stopped node an empty disk
#	add ID              starts a new node that is only a broker, and waits for it
#	new ID [ROLE]       creates a node and does not start it
#	remove ID           kills a node and deletes its files
#	set ID KEY=VALUE... changes settings, from the node's next start
#	users ID NAME...    accepts only these users of PLAIN, from the node's next start
#	role ID ROLE        changes the role, from the node's next start; processes_settings.sh has the roles
#	tool CLASS ARGS...  runs a tool of Kafka, such as TopicCommand, as a super user
#	token SECONDS       prints an unsecured JWT for guest
#
# With sasl, clients need PLAIN (DIR/guest.properties) or OAUTHBEARER, and guest has no ACLs.
# Nor have shop and billing; ops (DIR/ops.properties) is a super user. All have the same password.
# A node's output is in DIR/node-ID/log. Docker is needed once, to copy the jars. Exit 3: the command has failed.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
top=$(cd "$here/../../.." && pwd)
dir=$(realpath -m "${1:?usage: processes.sh DIR COMMAND}")
libraries=$(realpath -m "${LIBRARIES:-$top/build/libraries}")
readonly here top dir libraries password=guest-secret patience=60
# shellcheck source=tests/live/external/processes_java.sh
. "$here/processes_java.sh"
# shellcheck source=tests/live/external/processes_settings.sh
. "$here/processes_settings.sh"

fail() {
	echo "processes: $*" >&2
	exit 3
}

# await COMMAND... : until it succeeds
await() {
	local deadline=$((SECONDS + patience))
	until "$@"; do
		[ "$SECONDS" -lt "$deadline" ] || fail "timed out after $patience s: $*"
		sleep 0.05
	done
}

base64url() { base64 -w 0 | tr '+/' '-_' | tr -d =; }

nodes() { compgen -G "$dir/node-*" | sed 's/.*-//' | sort -n || true; }

role() { cat "$dir/node-$1/role"; }

is_voter() { [[ $(role "$1") == *controller ]]; }

is_broker() { [[ $(role "$1") == *broker* ]]; }

# those PREDICATE : the ids of such nodes
those() {
	local id
	for id in $(nodes); do
		if "$1" "$id"; then echo "$id"; fi
	done
}

must_exist() { [ -d "$dir/node-${1:-}" ] || fail "there is no node \"${1:-}\" in $dir"; }

must_be_stopped() { ! do_runs "$1" || fail "node $1 runs; stop it first"; }

# Below the ephemeral ports, so that no connection takes the port of a stopped node. Never the same one twice.
new_address() {
	local port
	while port=$((10000 + RANDOM % 10000)); do
		grep -qsx "$port" "$dir/ports" || grep -qs "$(printf ':%04X ' "$port")" /proc/net/tcp{,6} || break
	done
	echo "$port" >>"$dir/ports"
	echo "127.0.0.1:$port"
}

# address ID client|tls|internal|controller
address() { cat "$dir/node-$1/$2"; }

broker_addresses() {
	local id
	for id in $(those is_broker); do address "$id" "$1"; done | paste -sd ,
}

write_bootstrap() {
	broker_addresses client >"$dir/bootstrap"
	broker_addresses internal >"$dir/bootstrap-internal"
	[ ! -e "$dir/tls.properties" ] || broker_addresses tls >"$dir/bootstrap-tls"
}

# create ID ROLE
create() {
	local listener
	mkdir "$dir/node-$1"
	echo "$2" >"$dir/node-$1/role"
	touch "$dir/node-$1/settings"
	for listener in client tls internal controller; do new_address >"$dir/node-$1/$listener"; done
}

configure() { node_settings "$1" >"$dir/node-$1/server.properties"; }

format_voter() {
	local output
	output=$(run_class kafka.tools.StorageTool format "--cluster-id=$(<"$dir/cluster-id")" \
		-c "$dir/node-$1/server.properties" 2>&1) || fail "cannot format the disk of node $1: $output"
}

# A broker's disk needs one file, which is not worth the start of a JVM.
format() {
	if is_voter "$1"; then
		format_voter "$1"
	elif [ "$(role "$1")" = broker ]; then
		mkdir "$dir/node-$1/data"
		printf '%s\n' version=1 "node.id=$1" "cluster.id=$(<"$dir/cluster-id")" >"$dir/node-$1/data/meta.properties"
	fi
}

# birth PID : when a living process began, which tells it from a later one with its id.
# A zombie holds its ports until its last thread has ended.
birth() { awk '$3 != "Z" || $20 > 1 { print $22 }' "/proc/$1/stat" 2>/dev/null; }

has_ended() { ! do_runs "$1"; }

is_detached() { has_ended "$1" || grep -qsx java "/proc/$(<"$dir/node-$1/pid")/comm"; }

has_started() {
	if has_ended "$1"; then
		tail -n 20 "$dir/node-$1/log" >&2
		fail "node $1 has ended"
	fi
	grep -qE 'Kafka Server started|KafkaServer id=[0-9]+\] started|binding to port' "$dir/node-$1/log"
}

# become_node FOLDER : keeps none of the caller's pipes, locks and ignored signals
become_node() {
	local fd class=kafka.Kafka
	[ "$(<"$1/role")" != zookeeper ] || class=org.apache.zookeeper.server.ZooKeeperServerMain
	[[ ! $archive || -e $archive ]] || jvm+=("-XX:DumpLoadedClassList=$1/classes")
	for fd in /proc/self/fd/*; do
		fd=${fd##*/}
		[ "$fd" -le 2 ] || exec {fd}>&-
	done
	cd "$1"
	exec setsid env --default-signal "${jvm[@]}" "$(logging)" "-Dkafka.logs.dir=$1/logs" "$class" "$1/server.properties"
}

# end_node SIGNAL ID
end_node() {
	do_runs "$2" || return 0
	kill -s "$1" "$(<"$dir/node-$2/pid")" 2>/dev/null || true
	await has_ended "$2"
}

do_runs() {
	local node=$dir/node-$1
	[ -s "$node/birth" ] && [ "$(birth "$(<"$node/pid")")" = "$(<"$node/birth")" ]
}

do_start() {
	local node=$dir/node-$1
	{
		flock 9
		if do_runs "$1"; then return; fi
		[ ! -e "$node/log" ] || mv --backup=numbered "$node/log" "$node/log.old"
		become_node "$node" </dev/null >"$node/log" 2>&1 &
		echo $! >"$node/pid"
		birth $! >"$node/birth" || fail "cannot start node $1: $(<"$node/log")"
		await is_detached "$1"
	} 9>"$node/lock"
}

do_ready() {
	local id
	for id in "$@"; do await has_started "$id"; done
}

do_stop() { end_node TERM "$1"; }

do_kill() { end_node KILL "$1"; }

do_down() {
	local id
	for id in $(nodes); do do_kill "$id"; done
}

# begin_cluster [VERSION]
begin_cluster() {
	local id
	for id in $(nodes); do must_be_stopped "$id"; done
	mkdir -p "$dir"
	rm -rf "$dir"/node-* "$dir"/{bootstrap*,{guest,ops,tls}.properties,version,quick}
	[ -z "${1:-}" ] || echo "$1" >"$dir/version"
	echo "test$(head -c 13 /dev/urandom | base64url)" >"$dir/cluster-id"
}

# start_cluster ID... : in this order
start_cluster() {
	local id
	choose_java
	get_jars
	trap do_down EXIT
	for id in "$@"; do
		configure "$id"
		format "$id"
		do_start "$id"
	done
	do_ready "$@"
	archive_classes "$dir/node-1/classes"
	write_bootstrap
	trap - EXIT
}

do_up() {
	local id
	[ "${1:-sasl}" = sasl ] || fail "usage: up [sasl]"
	begin_cluster
	[ -z "${1:-}" ] || write_credentials
	for id in 1 2 3; do create "$id" broker,controller; done
	start_cluster 1 2 3
}

do_dedicated() {
	local id ids settings=("${@:2}")
	[[ ${1:-} == [1-8] ]] || fail "usage: dedicated BROKERS [sasl] [KEY=VALUE...]"
	mapfile -t ids < <(seq "$1")
	begin_cluster
	touch "$dir/quick"
	write_certificates
	if [ "${2:-}" = sasl ]; then
		write_credentials
		settings=("${@:3}")
	fi
	create 9 controller
	for id in "${ids[@]}"; do create "$id" broker; done
	for id in $(nodes); do
		[ "$1" -ge 3 ] || do_set "$id" {default,offsets.topic}".replication.factor=$1"
		[ ${#settings[@]} = 0 ] || do_set "$id" "${settings[@]}"
	done
	start_cluster 9 "${ids[@]}"
}

do_zookeeper() {
	local id
	begin_cluster "${1:?usage: zookeeper VERSION}"
	touch "$dir/quick"
	create 0 zookeeper
	for id in 1 2 3; do create "$id" zookeeper-broker; done
	start_cluster 0 1 2 3
	sed -n 's/^cluster.id=//p' "$dir/node-1/data/meta.properties" >"$dir/cluster-id"
}

do_set() {
	printf '%s\n' "${@:2}" >>"$dir/node-$1/settings"
	configure "$1"
}

do_users() { do_set "$1" "$(plain_users "${@:2}")"; }

do_role() {
	echo "$2" >"$dir/node-$1/role"
	configure "$1"
}

do_move() {
	must_be_stopped "$1"
	new_address >"$dir/node-$1/client"
	configure "$1"
	write_bootstrap
}

do_wipe() {
	must_be_stopped "$1"
	rm -rf "$dir/node-$1/data"
	format "$1"
}

do_new() {
	[ -n "$(nodes)" ] || fail "there is no cluster in $dir"
	[[ ${1:-} =~ ^[0-9]+$ && ! -e $dir/node-$1 ]] || fail "a new node needs a number that no node has"
	create "$1" "${2:-broker}"
	configure "$1"
	format "$1"
	write_bootstrap
}

do_add() {
	do_new "${1:-}"
	do_start "$1"
	do_ready "$1"
}

do_remove() {
	do_kill "$1"
	rm -rf "$dir/node-$1"
	write_bootstrap
}

do_tool() {
	local class id servers=
	class=$(tool_class "${1:?usage: tool CLASS ARGS...}") || fail "Kafka $version has no tool $1"
	for id in $(those is_broker); do
		if do_runs "$id"; then servers+=,$(address "$id" internal); fi
	done
	[ -n "$servers" ] || fail "no node runs"
	run_class "$class" --bootstrap-server "${servers#,}" "${@:2}"
}

do_token() {
	local claims
	[[ ${1:-} =~ ^-?[0-9]+$ ]] || fail "usage: token SECONDS"
	claims=$(printf '{"sub":"guest","iat":%d,"exp":%d}' "$EPOCHSECONDS" $((EPOCHSECONDS + $1)) | base64url)
	echo "$(printf '{"alg":"none"}' | base64url).$claims."
}

declare -F "do_${2:-}" >/dev/null || fail "usage: processes.sh DIR $(declare -F | sed -n 's/.* do_//p' | paste -sd '|')"
choose_java
case $2 in start | ready | stop | kill | runs | move | wipe | remove | set | users | role) must_exist "${3:-}" ;; esac
"do_$2" "${@:3}"
