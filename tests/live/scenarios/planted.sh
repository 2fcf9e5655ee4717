#!/bin/bash
# The shipped minority-outage fails on each cluster with a planted mistake and names it, whichever node the seed picks.
# It passes on sound clusters. CLUSTERS names some of them; SEED is random unless given.
# Covers: src/runner/admin/cluster_description src/runner/selector/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
seed=${SEED:-$RANDOM}

# ---- parts of a compose.override.yaml ----

# settings "SERVICE..." NAME=VALUE...
settings() {
	local service setting
	for service in $1; do
		printf '  %s:\n    environment:\n' "$service"
		for setting in "${@:2}"; do echo "      KAFKA_${setting%%=*}: \"${setting#*=}\""; done
	done
}

everywhere() { settings "kafka1 kafka2 kafka3" "$@"; }

# topic OPTION... : a service that creates the user's topic `orders`
topic() {
	cat <<-YAML
		  create-topics:
		    image: \${KAFKA_IMAGE:-apache/kafka:4.4.0}
		    depends_on: [kafka1, kafka2, kafka3]
		    command: /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka1:19092 --create --topic orders --partitions 1 $*
	YAML
}

# plant CLUSTER : prints the services of its override; sets base, a shipped Compose file, and mistake, the words that name it
plant() {
	local voters=CONTROLLER_QUORUM_VOTERS=1@kafka1:9093,2@kafka2:9093
	base=combined-3 mistake=
	case $1 in
	offsets-replicas)
		mistake='offsets.topic.replication.factor is 1'
		everywhere OFFSETS_TOPIC_REPLICATION_FACTOR=1
		;;
	transaction-replicas)
		mistake='transaction.state.log.replication.factor is 1'
		everywhere TRANSACTION_STATE_LOG_REPLICATION_FACTOR=1 TRANSACTION_STATE_LOG_MIN_ISR=1
		;;
	transaction-min-isr)
		mistake='transaction.state.log.min.isr is 3'
		everywhere TRANSACTION_STATE_LOG_MIN_ISR=3
		;;
	topic-replicas)
		mistake='replication.factor is 1, needs 3 (orders)'
		topic --replication-factor 1
		;;
	default-replicas)
		mistake='default.replication.factor is 1'
		everywhere DEFAULT_REPLICATION_FACTOR=1
		;;
	min-isr)
		mistake='min.insync.replicas is 3'
		everywhere MIN_INSYNC_REPLICAS=3
		;;
	topic-min-isr)
		mistake='min.insync.replicas is 3, needs 2 (orders)'
		topic --config min.insync.replicas=3
		;;
	one-voter) base=dedicated-1c3b mistake='the quorum has 1 voter' ;;
	two-voters)
		mistake='the quorum has 2 voters'
		settings "kafka1 kafka2" "$voters"
		settings kafka3 "$voters" PROCESS_ROLES=broker LISTENERS=PLAINTEXT://:19092,PLAINTEXT_HOST://:9092
		;;
	two-brokers)
		mistake='the cluster has 2 brokers'
		settings "kafka1 kafka2" {DEFAULT,OFFSETS_TOPIC,TRANSACTION_STATE_LOG,SHARE_COORDINATOR_STATE_TOPIC}_REPLICATION_FACTOR=2
		settings kafka3 PROCESS_ROLES=controller LISTENERS=CONTROLLER://:9093
		echo '      KAFKA_ADVERTISED_LISTENERS: !reset null'
		;;
	sound-dedicated) base=dedicated-3c3b ;;
	# What the shipped files change only to start faster.
	sound-defaults) everywhere GROUP_INITIAL_REBALANCE_DELAY_MS=3000 OFFSETS_TOPIC_NUM_PARTITIONS=50 ;;
	*) return 1 ;;
	esac
}

# ---- what a run must show ----

# names_mistake CLUSTER : on the final screen, and in a failure of junit.xml
names_mistake() {
	"$KCHAOS" report "$work/$1" --format short | tr -s ' \n' ' ' | grep -F "$mistake" >/dev/null &&
		grep '<failure' "$work/$1/junit.xml" | grep -F "$mistake" >/dev/null
}

# stopped CLUSTER : the roles of the nodes that were stopped
stopped() {
	python3 - "$work/$1" <<'PY'
import json, sys
nodes = json.load(open(sys.argv[1] + "/run.json"))["topology"]["nodes"]
ids = json.load(open(sys.argv[1] + "/results.json"))["actions"][0]["nodes"]
print(*sorted("+".join(n["roles"]) for n in nodes if n["id"] in ids))
PY
}

for cluster in ${CLUSTERS:-$(sed -nE 's/^scenarios.(planted|busy).sh .*CLUSTERS=//p' "$here/../parts.txt" | tr , '\n' | sort -u)}; do
	dir=$work/$cluster-files
	mkdir "$dir"
	plant "$cluster" >"$dir/services" || { not_ok "there is a cluster $cluster" && continue; }
	cp "$top/compose/$base.yaml" "$dir/compose.yaml"
	[ ! -s "$dir/services" ] || cat <(echo services:) "$dir/services" >"$dir/compose.override.yaml"
	run "$cluster" "$top/scenarios/minority-outage.yaml" --compose "$dir" --seed "$seed"
	if [ "$mistake" ]; then
		check "$cluster, seed $seed: minority-outage fails" is "$rc" 1 "$cluster"
		check "$cluster: the mistake is named" names_mistake "$cluster"
	else
		check "$cluster, seed $seed: minority-outage passes" is "$rc" 0 "$cluster"
		[ "$base" = combined-3 ] && roles=broker+controller || roles="broker controller"
		check "$cluster: a broker and a voter were away" test "$(stopped "$cluster")" = "$roles"
	fi
	live check "$cluster: nothing is left" nothing_left
done
