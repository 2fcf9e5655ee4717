#!/bin/bash
# The Kafka image by itself: three nodes started with plain docker commands come up, log what chaos
# runs read, stop on SIGTERM and come back with their data. The same checks hold for apache/kafka and for the
# image of compose/image/build.sh, so that the second is no kinder. TAP on stdout; exit 1 when a check failed.
# Covers: compose/image/
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
readonly root
readonly run=kchaos-image-$$-$RANDOM
readonly nodes=(1 2 3)
readonly patience=90

checks=0
failed=0
image=
started=

check() {
	local text=$1
	shift
	checks=$((checks + 1))
	if "$@" >/dev/null 2>&1; then
		echo "ok $checks - $text"
	else
		echo "not ok $checks - $text"
		failed=$((failed + 1))
	fi
}

bail_out() {
	echo "Bail out! $*"
	exit 1
}

cleanup() {
	docker ps -aq --filter "label=io.kchaos.run=$run" | xargs -r docker rm -f -v >/dev/null || true
	docker network rm "$run" >/dev/null 2>&1 || true
}

start_node() {
	local id=$1 voters=1@$run-1:9093,2@$run-2:9093,3@$run-3:9093
	docker run -d --name "$run-$id" --hostname "$run-$id" --network "$run" \
		--label io.kchaos.test=image --label "io.kchaos.run=$run" -p 127.0.0.1:0:9092 \
		-e "KAFKA_NODE_ID=$id" -e KAFKA_PROCESS_ROLES=broker,controller -e TZ=UTC \
		-e "KAFKA_CONTROLLER_QUORUM_VOTERS=$voters" -e KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER \
		-e KAFKA_INTER_BROKER_LISTENER_NAME=PLAINTEXT \
		-e KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT \
		-e KAFKA_LISTENERS=PLAINTEXT://:19092,CONTROLLER://:9093,PLAINTEXT_HOST://:9092 \
		-e "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://$run-$id:19092,PLAINTEXT_HOST://localhost:9092" \
		-e KAFKA_MIN_INSYNC_REPLICAS=2 \
		-e 'KAFKA_HEAP_OPTS=-Xms256m -Xmx256m' \
		-e 'KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1' \
		-e 'KAFKA_LOG4J_LOGGERS=state.change.logger=INFO' \
		"$image" >/dev/null
}

log_of() { docker logs "$run-$1" 2>&1; }

# log_has NODE COUNT PATTERN
log_has() { [ "$(log_of "$1" | grep -Ec "$3")" -ge "$2" ]; }

# await_running COUNT NODE...: each node has been unfenced COUNT times over all its starts.
await_running() {
	local count=$1 id deadline=$((SECONDS + patience))
	shift
	for id in "$@"; do
		until log_has "$id" "$count" 'Transitioning from RECOVERY to RUNNING'; do
			if [ $SECONDS -ge $deadline ]; then return 1; fi
			sleep 0.2
		done
	done
}

all_registered() {
	docker exec "$run-1" /opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server "$run-1:19092" |
		awk '/\(id: [123] .*isFenced: false/ { seen++ } END { exit seen != 3 }'
}

java_is_first() { [ "$(docker exec "$run-$1" cat /proc/1/comm)" = java ]; }

inside() { docker exec "$run-1" sh -ec "$1"; }

controller_lines_are_in_a_file() {
	inside 'grep -F "(org.apache.kafka.controller." /opt/kafka/logs/controller.log' &&
		! any_log_has '\(org.apache.kafka.controller\.'
}

any_log_has() {
	local id
	for id in "${nodes[@]}"; do
		if log_has "$id" 1 "$1"; then return; fi
	done
	return 1
}

# The controller confirms a topic before the brokers have created its logs.
await_state_change() {
	local deadline=$((SECONDS + patience))
	until any_log_has 'Leader image-[0-9] .*\(state.change.logger\)'; do
		[ $SECONDS -lt $deadline ] || return 1
		sleep 0.2
	done
}

# "[2026-01-31 12:34:56,789] LEVEL message (logger)"; lists of settings and stack traces go on below.
lines_are_stamped() {
	local stamp='^\[[0-9]{4}-[0-9]{2}-[0-9]{2} [0-9]{2}:[0-9]{2}:[0-9]{2},[0-9]{3}\] (TRACE|DEBUG|INFO|WARN|ERROR|FATAL) '
	log_has "$1" 100 "$stamp.* \\([^ ]+\\)\$" && [ "$(log_of "$1" | grep '^\[' | grep -Evc "$stamp")" = 0 ]
}

stops_on_sigterm() {
	docker kill --signal TERM "$run-$1"
	[ "$(timeout 20 docker wait "$run-$1")" = 143 ] && log_has "$1" 1 'Transition from SHUTTING_DOWN to SHUTDOWN'
}

makes_topic() {
	docker exec "$run-1" /opt/kafka/bin/kafka-topics.sh --bootstrap-server "$run-1:19092" \
		--create --topic image --partitions 3 --replication-factor 3
}

keeps_data() {
	docker start "$run-$1" && await_running 2 "$1" &&
		docker exec "$run-$1" test -e /tmp/kafka-logs/image-0
}

compose_files_name_version() {
	local version
	version=$(cat "$root/compose/image/VERSION")
	! grep -h 'image:' "$root"/compose/*.yaml | grep -v "/kafka:$version}"
}

start_all() {
	local id begin=$EPOCHREALTIME
	docker network create --label io.kchaos.test=image "$run" >/dev/null
	for id in "${nodes[@]}"; do start_node "$id"; done
	await_running 1 "${nodes[@]}" || { log_of 1 | tail -n 20 >&2 && bail_out "three nodes do not run within $patience s"; }
	started=$(awk -v a="$begin" -v b="$EPOCHREALTIME" 'BEGIN { printf "%.1f", b - a }')
}

main() {
	image=$(env -u KAFKA_IMAGE "$root/compose/image/get.sh" --print) || bail_out "no image"
	trap cleanup EXIT
	trap 'exit 130' INT TERM HUP
	start_all
	echo "# $image: three nodes run after $started s"
	check "three nodes are registered and unfenced" all_registered
	check "java is process 1" java_is_first 1
	check "the user is not root" inside 'id -u | grep -x 1000'
	check "Java has no compiler" inside 'java --list-modules >/tmp/modules; ! grep jdk.compiler /tmp/modules'
	check "there are no tools for network faults" inside '! command -v iptables && ! command -v tc'
	check "Kafka's scripts are there" inside 'cd /opt/kafka/bin; ls kafka-server-start.sh kafka-acls.sh'
	check "the data is on no volume" inside 'ls /tmp/kafka-logs/meta.properties; ! grep " /tmp" /proc/mounts'
	check "controller lines are in a file only" controller_lines_are_in_a_file
	check "log lines are stamped as the log reader expects" lines_are_stamped 1
	check "a topic can be made" makes_topic
	check "state changes are in the container's log" await_state_change
	check "SIGTERM stops a node cleanly" stops_on_sigterm 3
	check "a stopped node comes back with its data" keeps_data 3
	check "it has tried to format its storage again" log_has 3 1 'already formatted'
	check "the class in service-3.yaml is that of its source" "$root/compose/orders/compile.sh" --check
	check "the class of the shop is that of its source" "$root/compose/shop/compile.sh" --check
	check "compose files name the pinned version" compose_files_name_version
	echo "1..$checks"
	[ "$failed" = 0 ]
}

main "$@"
