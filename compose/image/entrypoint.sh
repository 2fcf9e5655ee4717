#!/bin/bash
# The node's start, with the demands and the rough edges of apache/kafka. At every start a first JVM writes
# the configuration and tries to format the storage. Meanwhile this shell is PID 1, and SIGTERM is lost.
set -euo pipefail

readonly bin=/opt/kafka/bin final=/opt/kafka/config
readonly defaults=/etc/kafka/docker mounted=/mnt/shared/config secrets=/etc/kafka/secrets

die() {
	echo "$*"
	exit 1
}

require() { [ -n "${!1:-}" ] || die "$1 is not set"; }

# from_secrets VARIABLE NAMED_BY echo|cat : the path or the content of a file among the secrets.
from_secrets() {
	require "$2"
	[ -e "$secrets/${!2}" ] || die "there is no file $secrets/${!2}"
	export "$1=$("$3" "$secrets/${!2}")"
}

find_stores() {
	from_secrets KAFKA_SSL_KEYSTORE_LOCATION KAFKA_SSL_KEYSTORE_FILENAME echo
	from_secrets KAFKA_SSL_KEYSTORE_PASSWORD KAFKA_SSL_KEYSTORE_CREDENTIALS cat
	from_secrets KAFKA_SSL_KEY_PASSWORD KAFKA_SSL_KEY_CREDENTIALS cat
	if [[ ${KAFKA_SSL_CLIENT_AUTH:-} == *requ* ]]; then
		from_secrets KAFKA_SSL_TRUSTSTORE_LOCATION KAFKA_SSL_TRUSTSTORE_FILENAME echo
		from_secrets KAFKA_SSL_TRUSTSTORE_PASSWORD KAFKA_SSL_TRUSTSTORE_CREDENTIALS cat
	fi
}

# The names of the listeners decide, not their protocols.
check_listeners() {
	local advertised=${KAFKA_ADVERTISED_LISTENERS:-}
	[ -n "$advertised" ] || return 0
	if [ "${KAFKA_PROCESS_ROLES:-}" = controller ]; then
		die "KAFKA_ADVERTISED_LISTENERS is not for a node that is only a controller: unset it"
	fi
	# shellcheck disable=SC2001 # a regular expression
	export KAFKA_LISTENERS=${KAFKA_LISTENERS:-$(sed 's|://[^:]*:|://0.0.0.0:|g' <<<"$advertised")}
	if [[ $advertised == *SSL://* ]]; then find_stores; fi
	if [[ $advertised == *SASL_*://* ]]; then require KAFKA_OPTS; fi
}

# KAFKA_A_B → a.b, __ → _, ___ → -
settings() {
	local name key
	for name in ${!KAFKA_*}; do
		case $name in *_OPTS | *_LOG4J_*) continue ;; esac
		key=${name#KAFKA_}
		key=${key//_/.}
		key=${key//.../-}
		key=${key//../_}
		echo "${key,,}=${!name}"
	done
}

# Kafka has its class for containers since 3.7.
set_up_old_kafka() {
	local text
	text=$(cat "$mounted/server.properties" 2>/dev/null && echo; settings)
	echo "${text:-$(cat "$defaults/server.properties")}" >"$final/server.properties"
	"$bin/kafka-storage.sh" format "--cluster-id=$CLUSTER_ID" -c "$final/server.properties"
}

set_up() {
	if compgen -G '/opt/kafka/libs/kafka_*-3.[0-6].*' >/dev/null; then
		set_up_old_kafka
	else
		"$bin/kafka-run-class.sh" kafka.docker.KafkaDockerWrapper setup -D "$defaults" -M "$mounted" -F "$final"
	fi
}

main() {
	local output
	export CLUSTER_ID=${CLUSTER_ID:-5L6g3nShT-eMCtK--X86sw}
	export JMX_PORT=${KAFKA_JMX_PORT:-${JMX_PORT:-}}
	[ -w "$final" ] || die "$final is not writable for user $(id -u)"
	check_listeners
	if ! output=$(set_up 2>&1); then
		echo "${output//[$'\n\t']/ }" # in one line, as apache/kafka prints it
		[[ $output == *"already formatted"* ]] || exit 1
	fi
	exec "$bin/kafka-server-start.sh" "$final/server.properties"
}

main
