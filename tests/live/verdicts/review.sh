#!/bin/bash
# The harm that the rules of the review foretell happens on real clusters, and a red job says where and why. Each case is a
# shipped cluster with a few other lines. docs/internals/tested-rules.md says which case shows which rule.
#
#	CASES=a,b   only these of: clients refusals computed starts shared stop heartbeat authorizer blame volume exit min_isr health
# Covers: src/runner/run/health_check src/runner/review/ src/runner/run/listener_check src/model/cluster/review src/runner/analyse/cluster/review_text
# Covers: src/runner/expect/risks src/compose/nodes/image_variables src/cli/open/file_review
# shellcheck disable=SC2016 # variables of Compose and of containers
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
cd "$work" || exit 3

# cluster NODES SED-SCRIPT... : compose.yaml is the shipped cluster with these changes
cluster() {
	local script scripts=()
	for script in "${@:2}"; do scripts+=(-e "$script"); done
	sed "${scripts[@]}" "$top/compose/combined-$1.yaml" >compose.yaml
}

# setting "NAME: VALUE" : the script that sets it on all nodes
setting() { printf '/^ *%s:/d; s|^\\( *\\)TZ: UTC|&\\n\\1%s|' "${1%%:*}" "$1"; }

# scenario REPLICAS PHASES EXPECTATIONS [ACCEPTED]
scenario() {
	cat >scenario.yaml <<-END
		name: review
		cluster: {compose: compose.yaml}
		accept: [${4:+"{finding: $4}"}]
		topics: {orders: {partitions: 6, replication: $1}}
		workloads: {writer: {produce: orders, rate: 12/s, acks: all, late_after: 2s}}
		phases: [{name: steady, for: 1s}, $2]
		expect: [$3]
	END
}

# job NAME ARGUMENTS... : a run as in GitHub Actions; sets rc
job() {
	GITHUB_ACTIONS=true GITHUB_STEP_SUMMARY=$work/$1.md run_live "$1" "${@:2}"
	rc=$?
}

# annotates NAME TEXT PATTERN : at the last line of compose.yaml that has TEXT, an annotation matches PATTERN
annotates() {
	local line
	line=$(grep -nF -- "$2" compose.yaml | tail -n 1 | cut -d: -f1)
	grep "^::error file=compose.yaml,line=$line," "$1.err" | grep -qE -- "$3" && return
	echo "# nothing like that at line $line:"
	grep '^::' "$1.err" | sed 's/^/# /'
	return 1
}

is_short() { [ -s "$1.md" ] && [ "$(sed '/<details>/,$d' "$1.md" | wc -w)" -le 200 ]; }
finds() { grep -qF "($1)" <("$KCHAOS" validate scenario.yaml 2>&1); }
down() { "$KCHAOS" down -q --force "$project"; }
port_of() { docker port "$project-$1-1" "$2" | head -n 1; }

# written SERVERS [RECORD [OPTION...]] : to how many of the six partitions an ordinary client gets a record
written() {
	local partition
	for partition in 0 1 2 3 4 5; do
		{ echo "${2:-a}" | kcat -q -P -b "$1" -t orders -p "$partition" -X acks=1 -X message.timeout.ms=5000 "${@:3}" 2>/dev/null && echo; } &
	done | wc -l
}

node_reports() {
	docker exec "$project-kafka1-1" /opt/kafka/bin/kafka-configs.sh --bootstrap-server kafka1:19092 --describe --all \
		--entity-type brokers --entity-name 1 | grep "^ *$1 " >/dev/null
}

case_clients() {
	cluster 3 's/PLAINTEXT_HOST:\/\/127.0.0.1:${KAFKA3_PORT:-29093}/PLAINTEXT_HOST:\/\/127.0.0.1:${KAFKA2_PORT:-29092}/' \
		"$(setting 'KAFKA_MIN_INSYNC_REPLICAS: 1')" "$(setting 'KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "true"')" \
		"$(setting 'KAFKA_NUM_PARTITION: 12')"
	scenario 3 '' 'risks: 0'
	job clients --keep scenario.yaml
	check "cases 1, 2 and 4: the job is red" is "$rc" 1 clients
	check "at the minimum" annotates clients MIN_INSYNC min-isr-too-low
	check "at the unclean elections" annotates clients UNCLEAN unclean-election
	check "at the address" annotates clients KAFKA_ADVERTISED 'leads to kafka2'
	check "at the misspelt name" annotates clients KAFKA_NUM_PARTITION: 'write KAFKA_NUM_PARTITIONS: 12'
	check "its summary is short" is_short clients
	check "and names the listener of the load" grep -q 'load used listener PLAINTEXT\b' clients.md
	check "advertised-address: an ordinary client cannot write to the partitions of kafka3" test "$(written "$(port_of kafka1 9092)")" = 4
	check "ignored-setting: the node has the default" node_reports num.partitions=1
	down
}

case_refusals() {
	cluster 3 's/^\( *\)KAFKA_NODE_ID: 1/&\n\1KAFKA_MESSAGE_MAX_BYTES: 2000/' "$(setting 'KAFKA_GROUP_MAX_SESSION_TIMEOUT_MS: 30000')" \
		's|^\( *\)hostname: .*|&\n\1tmpfs: /tmp|'
	scenario 3 '' 'lost: 0'
	check "nodes-differ is found" finds nodes-differ
	check "conflicting-timeouts is found" finds conflicting-timeouts
	check "noexec-tmp is found" finds noexec-tmp
	job refusals --keep scenario.yaml
	check "a large record fits where kafka1 does not lead" test "$(written "$(port_of kafka1 9092)" "$(printf %03000d 0)")" = 4
	check "one that is compressed with zstd is refused everywhere" \
		test "$(written "$(port_of kafka1 9092)" "$(printf %01000d 0)" -z zstd):$(written "$(port_of kafka1 9092)" "$(printf %01000d 0)" -z gzip)" = 0:6
	check "a consumer with its defaults is refused" \
		grep -qi 'Invalid session timeout' <(timeout 30 kcat -b "$(port_of kafka1 9092)" -G group orders 2>&1)
	down
}

# computed LISTENERS : kafka3 advertises these by a script, and all nodes have one more listener than shipped
computed() {
	local start="command: [sh, -c, 'KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka3:19092,$1 exec /etc/kafka/docker/run']"
	cluster 3 "s|^\( *\)hostname: kafka3|&\n\1$start|" 's|^ *KAFKA_LISTENERS: .*|&,APPS://:39092|' 's|PROTOCOL_MAP: .*|&,APPS:PLAINTEXT|' \
		's|ADVERTISED_LISTENERS: PLAINTEXT://\(kafka.\).*|&,APPS://\1:39092|'
	scenario 3 '' 'risks: 0'
	check "the files do not show what a script advertises" "$KCHAOS" validate -q scenario.yaml
}

case_computed() {
	computed 'PLAINTEXT_HOST://127.0.0.1:${KAFKA3_PORT:-29093},APPS://kafka-3:39092'
	job inside scenario.yaml
	check "the run follows a name from the network" is "$rc" 1 inside
	check "and says where it ends" annotates inside 'KAFKA_ADVERTISED_LISTENERS: ' 'APPS as .* from the other containers'
	check "and nothing else" test "$(grep -c '^::' inside.err)" = 1
	computed 'PLAINTEXT_HOST://127.0.0.1:${KAFKA2_PORT:-29092},APPS://kafka3:39092'
	job outside scenario.yaml
	check "a wrong port for the load ends the run before it" is "$rc" 2 outside
	check "with the node that answers there" annotates outside 'KAFKA_ADVERTISED_LISTENERS: ' 'PLAINTEXT_HOST as .* where kafka2 answers'
}

# ends RULE CAUSE SED-SCRIPT : the review refuses or warns; where that is accepted, the node ends
ends() {
	cluster 1 "$3"
	scenario 1 '' 'lost: 0'
	check "$1 is found" finds "$1"
	scenario 1 '' 'lost: 0' "$1"
	rm -rf starts
	job starts scenario.yaml
	check "and the node ends: $2" grep -qE "^::error file=compose.yaml.*($2)" starts.err
}

case_starts() {
	ends invalid-listeners 'advertised.listeners|MORE' 's|ADVERTISED_LISTENERS: .*|&,MORE://kafka1:9000|; s|PROTOCOL_MAP: .*|&,MORE:PLAINTEXT|'
	ends invalid-listeners 'nonroutable' 's|ADVERTISED_LISTENERS: PLAINTEXT://kafka1|ADVERTISED_LISTENERS: PLAINTEXT://0.0.0.0|'
	ends invalid-listeners 'different port' 's|PLAINTEXT://:19092|PLAINTEXT://:9093|'
	ends invalid-listeners 'inter.broker.listener.name' 's|LISTENER_NAME: PLAINTEXT|LISTENER_NAME: INNER|; s|PROTOCOL_MAP: .*|&,INNER:PLAINTEXT|'
	ends conflicting-timeouts 'replica.fetch.wait.max.ms' "$(setting 'KAFKA_REPLICA_LAG_TIME_MAX_MS: 400')"
	ends unusable-data 'Read-only|/var/lib/kafka/data' 's|^\( *\)hostname: .*|&\n\1volumes: ["data:/var/lib/kafka/data:ro"]|; $s|$|\nvolumes: {data: {}}|'
	ends memory-limit 'out of memory' 's|^\( *\)hostname: .*|&\n\1mem_limit: 100m\n\1memswap_limit: 100m|'
}

case_shared() {
	cluster 3 's|^\( *\)hostname: kafka[23]|&\n\1volumes: ["data:/var/lib/kafka/data"]|; $s|$|\nvolumes: {data: {}}|'
	scenario 3 '' 'lost: 0'
	job refused scenario.yaml
	check "case 7: a shared folder is refused at once" is "$rc" 2 refused
	check "at its line" annotates refused data:/var 'same folder'
	check "with a summary" is_short refused
	scenario 3 '' 'lost: 0' unusable-data
	job shared scenario.yaml
	check "if that is accepted, a node ends" is "$rc" 3 shared
	check "with its own cause" grep -qE "^::error file=compose.yaml.*(doesn't match|lock|[Ee]xception: )" shared.err
	check "and a summary" is_short shared
}

case_stop() {
	cluster 3 "$(setting 'KAFKA_CONTROLLED_SHUTDOWN_ENABLE: "false"')" "$(setting 'KAFKA_BROKER_SESSION_TIMEOUT_MS: 31000')"
	scenario 3 '{name: stopped, do: [stop: broker-and-voter], until: {served: all, timeout: 60s}, expect: [resumes: 20s]}' 'lost: 0'
	check "no-graceful-shutdown is found" finds no-graceful-shutdown
	check "slow-failover is found" finds slow-failover
	job stop scenario.yaml
	check "a graceful stop is an outage for a whole session" is "$rc" 1 stop
	check "writes resume only after it" test "$(field stop 'r["expectations"][0]["verdict"]')" = fail
	check "a scenario without 'risks' names them in one line" grep -q 'has 2 risks: slow-failover' stop.out
}

case_heartbeat() {
	cluster 1 "$(setting 'KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: 4000')" "$(setting 'KAFKA_BROKER_SESSION_TIMEOUT_MS: 2000')"
	scenario 1 '' 'lost: 0'
	check "conflicting-timeouts is found" finds conflicting-timeouts
	timeout 40 "$KCHAOS" up -q --project "$project" compose.yaml >/dev/null
	sleep 5
	check "and the healthy broker is fenced" grep -q 'Fencing broker 1' \
		<(docker logs "$project-kafka1-1" 2>&1; docker exec "$project-kafka1-1" cat /opt/kafka/logs/controller.log 2>&1)
	down
}

case_authorizer() {
	cluster 1 "$(setting 'KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer')"
	scenario 1 '' 'lost: 0'
	check "nodes-not-authorized is found" finds nodes-not-authorized
	timeout --foreground -s KILL 15 "$KCHAOS" up -q --project "$project" compose.yaml >/dev/null
	check "and the node refuses itself" grep -q 'AuthorizerNotReady\|AUTHORIZATION_FAILED' <(docker logs "$project-kafka1-1" 2>&1)
	down
	cluster 1 "$(setting 'KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer')" "$(setting 'KAFKA_SUPER_USERS: User:ANONYMOUS')"
	check "with the advised line it starts" "$KCHAOS" up -q --project "$project" compose.yaml
	down
}

case_blame() {
	cluster 1 "$(setting 'KAFKA_OPTS: -javaagent:/opt/agents/missing.jar=7071')"
	scenario 1 '' 'lost: 0'
	job blame scenario.yaml
	check "a value that the node quotes is annotated" annotates blame KAFKA_OPTS missing.jar
}

# As between `docker compose down` and `up`: a second container gets the named volume only.
survives_down() {
	local image=${KAFKA_IMAGE:-apache/kafka:4.4.0}
	docker image inspect "$image" >/dev/null 2>&1 || image=kchaos/${image#*/}
	docker run --rm --network none -u 0 -v "$project:$1" --entrypoint touch "$image" /var/lib/kafka/data/record
	docker run --rm --network none -u 0 -v "$project:$1" --entrypoint ls "$image" /var/lib/kafka/data | grep -c record
	docker volume rm "$project" >/dev/null
}

case_volume() {
	cluster 1 's|^\( *\)hostname: .*|&\n\1volumes: ["data:/var/lib/kafka"]|; $s|$|\nvolumes: {data: {}}|'
	scenario 1 '' 'lost: 0'
	check "case 3: data-not-on-volume is found" finds data-not-on-volume
	check "a volume above the image's own keeps nothing" test "$(survives_down /var/lib/kafka)" = 0
	check "one at the advised place does" test "$(survives_down /var/lib/kafka/data)" = 1
}

case_exit() {
	local start='command: [sh, -c, "mkdir /tmp/formatted \&\& exec /etc/kafka/docker/run"]'
	cluster 3 "s|^\( *\)hostname: kafka3|&\n\1$start|"
	scenario 3 '{name: restarted, do: [stop: kafka3, start: kafka3, wait: {nodes: in-sync, timeout: 5m}], for: 1s}' 'exited: 0'
	SECONDS=0
	job exit scenario.yaml
	check "case 9: a node that cannot start again fails the job" is "$rc" 1 exit
	check "before the wait for it has timed out" test "$SECONDS" -lt 300
	check "with the node's own cause" grep -q 'Hint: its log says: .*File exists' exit.out
	check "at the node" annotates exit '  kafka3:' 'exited.*File exists'
}

case_min_isr() {
	cluster 3 "$(setting 'KAFKA_MIN_INSYNC_REPLICAS: 3')"
	scenario 3 '{name: stopped, do: [stop: broker-and-voter], until: {served: all, timeout: 5s}}, {name: without, for: 4s, expect: [available: 99%]}' 'survives: any-node'
	job min_isr scenario.yaml
	check "case 8: the job is red" is "$rc" 1 min_isr
	check "at the changed line" annotates min_isr MIN_INSYNC min-isr-too-high
	check "the writes that fail after the wait in vain are a failure" test "$(field min_isr 'r["expectations"][0]["verdict"]')" = fail
	check "the summary is short" is_short min_isr
}

# With JMX_PORT, each of Kafka's tools tries to open the node's own port.
case_health() {
	local test='s|^\( *\)hostname: .*|&\n\1healthcheck: {test: /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka1:19092 --list, interval: 1h}|'
	cluster 1 "$test"
	scenario 1 '' 'risks: {at_most: 100}'
	job healthy scenario.yaml
	check "a health check that works is no finding" test "$(grep -c failing-health-check healthy/run.json)" = 0
	cluster 1 "$test" "$(setting 'JMX_PORT: 9999')"
	scenario 1 '' 'risks: 0'
	job health scenario.yaml
	check "one that fails makes the job red, with its own error" annotates health healthcheck: 'health check of kafka1 .*already in use'
}

cases=${CASES:-clients refusals computed starts shared stop heartbeat authorizer blame volume exit min_isr health}
for name in ${cases//,/ }; do "case_$name"; done
check "nothing is left" nothing_left
