#!/bin/bash
# Kafka's scripts, which obey the same variables as those of its release. The name by which this is called
# picks the class from /opt/kafka/classes (install.sh writes that file and makes the links).
set -euo pipefail

readonly home=/opt/kafka
readonly logs=${LOG_DIR:-$home/logs}
readonly name=${0##*/}
readonly collector='-XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent'

# log_option [tools-]
log_option() {
	if [ -e "$home/config/log4j2.yaml" ]; then
		echo "-Dlog4j2.configurationFile=$home/config/${1:-}log4j2.yaml"
	else
		echo "-Dlog4j.configuration=file:$home/config/${1:-}log4j.properties"
	fi
}

jmx_options() {
	local prefix=-Dcom.sun.management.jmxremote
	[ -n "${JMX_PORT:-}${KAFKA_JMX_OPTS:-}" ] || return 0
	echo "${KAFKA_JMX_OPTS:-$prefix.authenticate=false $prefix.ssl=false}"
	echo "${JMX_PORT:+$prefix.port=$JMX_PORT $prefix.rmi.port=$JMX_PORT}"
	echo "${KAFKA_JMX_HOSTNAME:+-Djava.rmi.server.hostname=$KAFKA_JMX_HOSTNAME}"
}

# archive_options CLASS. Silent where the class-data archive does not fit the flags: the start is only slower then.
archive_options() {
	local archive=$home/kafka.jsa
	case $1 in *.KafkaDockerWrapper | *.StorageTool) archive=$home/storage.jsa ;; esac
	if [ -e "$archive" ]; then
		echo "-XX:SharedArchiveFile=$archive -Xlog:cds=off -Xlog:cds+dynamic=off"
	elif [ -n "${WRITE_CLASS_ARCHIVES:-}" ]; then
		echo "-XX:ArchiveClassesAtExit=$archive"
	fi
}

run_class() {
	local jars=("$home"/libs/*.jar)
	# shellcheck disable=SC2046,SC2086 # options are words
	exec java ${KAFKA_HEAP_OPTS:--Xmx256m} ${KAFKA_JVM_PERFORMANCE_OPTS:-$collector} ${KAFKA_GC_LOG_OPTS:-} \
		$(archive_options "$1") $(jmx_options) "-Dkafka.logs.dir=$logs" ${KAFKA_LOG4J_OPTS:-$(log_option tools-)} \
		-cp "${CLASSPATH:+$CLASSPATH:}$(IFS=: && echo "${jars[*]}")" ${KAFKA_OPTS:-} "$@"
}

start_server() {
	: "${1:?usage: $name [-daemon] server.properties [--override NAME=VALUE]...}"
	: "${KAFKA_HEAP_OPTS:=-Xmx1G -Xms1G}" "${KAFKA_LOG4J_OPTS:=$(log_option)}"
	mkdir -p "$logs"
	if [ "$1" != -daemon ]; then run_class kafka.Kafka "$@"; fi
	run_class kafka.Kafka "${@:2}" >"$logs/kafkaServer.out" 2>&1 </dev/null &
}

stop_server() {
	grep -l 'kafka\.Kafka' /proc/[0-9]*/cmdline | cut -d/ -f3 | xargs kill -s "${SIGNAL:-TERM}"
}

case $name in
kafka-server-start.sh) start_server "$@" ;;
kafka-server-stop.sh) stop_server ;;
kafka-run-class.sh) run_class "${1:?usage: $name CLASS ARGUMENT...}" "${@:2}" ;;
*) run_class "$(sed -n "s/^$name //p" "$home/classes")" "$@" ;;
esac
