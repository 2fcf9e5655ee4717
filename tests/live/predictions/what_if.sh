#!/bin/bash
# `kchaos what-if` on a cluster with ACLs, by address, by project and from Kafka's tools: logins that lack a
# right, a broker that has just crashed, the former active controller stopped, and a lost quorum.
# Covers: src/predict/input/ src/predict/cli/what_if_ src/predict/cli/what_if_ src/runner/admin/hidden_topics
# Covers: src/predict/cli/cmd_what_if src/runner/admin/broker_access
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

"$KCHAOS" up -q -p "$project" "$here/acl-cluster.yaml" >"$work/up.out" 2>"$work/up.err"
is $? 0 up || exit 3
address=$(docker port "$project-kafka1-1" 9092)

kafka() { # TOOL ARGS...
	docker exec -e KAFKA_HEAP_OPTS=-Xmx128m "$project-kafka1-1" "/opt/kafka/bin/$1.sh" \
		--bootstrap-server kafka1:19092 "${@:2}"
}

# ask LOGIN ARGS... : by address, or as "project" or "file"; sets rc
# shellcheck disable=SC2317 # check calls it
ask() {
	case $1 in
	project) set -- "$project" "${@:2}" ;;
	file) set -- "$work/tools.txt" "${@:2}" ;;
	*) set -- "$address" --client-config "$work/$1.properties" "${@:2}" ;;
	esac
	"$KCHAOS" what-if "$@" >"$work/ask.out" 2>"$work/ask.err"
	rc=$?
}

# answers CODE TEXT LOGIN ARGS...
# shellcheck disable=SC2317 # check calls it
answers() {
	ask "${@:3}"
	is "$rc" "$1" ask || return 1
	grep -qF -- "$2" "$work/ask.out" || { sed 's/^/# /' "$work/ask.out"; return 1; }
}

# shellcheck disable=SC2317 # check calls it
is_not_safe() {
	ask "$@"
	[ "$rc" = 1 ] || is "$rc" 4 ask
}

# reaches CODE TEXT LOGIN ARGS... : waits for the cluster to come to that state
# shellcheck disable=SC2317 # check calls it
reaches() {
	local until=$((SECONDS + 90))
	while [ "$SECONDS" -lt "$until" ]; do
		answers "$@" >/dev/null && return 0
		sleep 1
	done
	answers "$@"
}

for user in gate denied noconfigs prefix nobody; do
	cat >"$work/$user.properties" <<END
security.protocol=SASL_PLAINTEXT
sasl.mechanism=PLAIN
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="$user" password="secret";
END
done
{
	kafka kafka-topics --create --topic app.orders --partitions 3 --replication-factor 3 &&
		kafka kafka-topics --create --topic billing --replica-assignment 2 &&
		kafka kafka-acls --add --allow-principal User:gate --operation Describe --operation DescribeConfigs --topic '*' --cluster &&
		kafka kafka-acls --add --allow-principal User:noconfigs --operation Describe --topic '*' --cluster &&
		kafka kafka-acls --add --allow-principal User:prefix --operation All --topic app. --resource-pattern-type prefixed &&
		kafka kafka-acls --add --allow-principal User:denied --operation All --topic '*' --group '*' --cluster &&
		kafka kafka-acls --add --deny-principal User:denied --operation All --topic billing
} >"$work/setup.out" 2>"$work/setup.err"
is $? 0 setup || exit 3

# ---- rights ----
check "with the two documented rights, a broker may be stopped" reaches 0 "no outage for 2 topics" gate --stop 1
check "and by project" reaches 0 "no outage for 2 topics" project --stop kafka1
check "but not the one with the only replica of a topic" reaches 1 "(billing)" gate --stop 2
check "a rule that denies this topic gives no answer" reaches 4 "no topic is hidden" denied --stop 2
check "nor by project" is_not_safe project --client-config "$work/denied.properties" --stop 2
check "nor do rights on a prefix" answers 4 "no topic is hidden" prefix --stop 2
check "nor does a login without rights, also for a controller" answers 4 "Describe --cluster" nobody --stop 11
check "without DescribeConfigs the ACL is named" answers 4 "--operation DescribeConfigs" noconfigs --stop 1

"$KCHAOS" run --adopt "$project" -o "$work/hidden" "$here/hidden-topics.yaml" \
	--client-config "$work/denied.properties" >"$work/hidden.out" 2>"$work/hidden.err"
check "a run does not pass on the topics that it may see" is $? 4 hidden
check "and says that some are hidden" grep -q "may not describe" "$work/hidden/results.json"

# ---- a broker ----
check "after the run, a broker may be stopped" reaches 0 "no outage" gate --stop 1
docker kill "$project-kafka3-1" >/dev/null
check "directly after the crash of another it may not" answers 1 "down or starting: node 3" gate --stop 1
check "nor by project" answers 1 "down or starting: kafka3" project --stop kafka1
check "nor when that one is fenced" reaches 1 "replicas not in sync" gate --stop 1
check "a login that cannot read the minimum does not take it as 1" answers 4 "min.insync.replicas" noconfigs --stop 1
docker start "$project-kafka3-1" >/dev/null
check "it may when the other is back" reaches 0 "no outage" gate --stop 1

# ---- controllers ----
ask gate --json
active=$(python3 -c 'import json, sys
print(next(n["nodes"][0] for n in json.load(sys.stdin)["nodes"] if n["controller"]))' <"$work/ask.out") || exit 3
next=$((11 + (active - 10) % 3))
docker stop "$project-controller$((active - 10))-1" >/dev/null
check "directly after the stop of the active controller, no other may be stopped" is_not_safe gate --stop "$next"
check "a broker may, once another is active" reaches 0 "down or starting: node $active" gate --stop 1
check "a second controller still may not" reaches 1 "no majority" gate --stop "$next"
check "nor by project" reaches 1 "no majority" project --stop "$next"
{ kafka kafka-topics --describe && kafka kafka-metadata-quorum describe --replication; } >"$work/tools.txt" 2>&1
check "nor by the output of Kafka's tools" answers 1 "down or starting: node $active" file --stop "$next"

docker stop "$project-controller$((next - 10))-1" >/dev/null
check "without a quorum, no broker may be stopped" is_not_safe gate --stop 1
check "the project shows why" answers 1 "now: no majority of the controllers" project --stop kafka1
check "an address says what it lacks" reaches 4 "the state of the quorum" gate --stop 1
exit $failed
