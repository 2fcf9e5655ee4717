#!/bin/bash
# What --nodes carries over from one broker with ZooKeeper: its topics and those of a set-up script, with more replicas;
# TLS and a login; its addresses, also while a node is paused and another is dead. Then the same as a file of `init`.
# Covers: src/compose/nodes/replac src/compose/nodes/old_ src/runner/run/raise_topics src/runner/admin/raise_replicas
# Covers: src/cli/open/replace_option
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
KAFKA_IMAGE=apache/kafka:3.9.1 "$top/compose/image/get.sh" && "$top/compose/image/helper.sh" || exit 3
readonly dir=$work/shop password=pass-$RANDOM-word-$RANDOM

# free_ports N
free_ports() {
	python3 - "$1" <<'PY'
import socket, sys
held = [socket.create_server(("127.0.0.1", 0)) for _ in range(int(sys.argv[1]))]
print(*(s.getsockname()[1] for s in held))
PY
}
read -r plain secure < <(free_ports 2)

mkdir -p "$dir/certs"
cp "$here/replaced.yaml" "$dir/docker-compose.yml"
printf 'PLAIN_PORT=%s\nSECURE_PORT=%s\nPASSWORD=%s\n' "$plain" "$secure" "$password" >"$dir/.env"
openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=kafka -addext subjectAltName=DNS:kafka,DNS:localhost \
	-keyout "$work/key.pem" -out "$dir/certs/ca.pem" 2>/dev/null
cat "$work/key.pem" "$dir/certs/ca.pem" >"$dir/certs/broker.pem"
cat >"$dir/certs/client.properties" <<EOF
security.protocol=SASL_SSL
sasl.mechanism=PLAIN
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="shop" password="$password";
ssl.truststore.type=PEM
ssl.truststore.location=/certs/ca.pem
EOF
cat >"$dir/setup.sh" <<'EOF'
until nc -z zookeeper 2181; do sleep 1; done
cub kafka-ready -b kafka:29092 1 20
kafka-topics --zookeeper zookeeper:2181 --create --topic orders --partitions 3 --replication-factor 1
EOF
chmod -R a+rX "$dir"
cat >"$dir/scenario.yaml" <<EOF
name: replaced
cluster: {compose: docker-compose.yml, nodes: 3, settings: {log.retention.hours: 5}}
topics:
  orders: {existing: true}
workloads:
  orders: {produce: orders, rate: 20/s, late_after: 5s}
phases:
  - {name: steady, for: 2s}
  - {name: one node stops, settle: false, do: [stop: kafka1], for: 3s}
expect:
  - lost: 0
EOF

# advertised_port PORT : the port of a broker in the response to Metadata, version 1, at this port of the host
advertised_port() {
	python3 - "$1" <<'PY'
import socket, struct, sys
with socket.create_connection(("127.0.0.1", int(sys.argv[1])), timeout=1.9) as s:
    s.sendall(struct.pack(">ihhihi", 14, 3, 1, 1, 0, 0))
    answer = s.makefile("rb")
    length = struct.unpack(">iiiih", answer.read(18))[4]
    print(struct.unpack(">i", answer.read(length + 4)[length:])[0])
PY
}

# Each of ten connections is answered, and names a port that a node has published.
host_finds_cluster() {
	local port
	for _ in $(seq 10); do
		port=$(advertised_port "$plain") || return 1
		grep -q "127.0.0.1:$port" <<<"$published" || return 1
	done
}

# topics_with_login NETWORK ADDRESS : Java's client, which checks the name in the certificate of each node that it uses
topics_with_login() {
	docker run --rm --network "$1" -v "$dir/certs:/certs:ro" --entrypoint /opt/kafka/bin/kafka-topics.sh \
		-e KAFKA_JVM_PERFORMANCE_OPTS=-XX:TieredStopAtLevel=1 "$(docker inspect -f '{{.Image}}' "$project-kafka1-1")" \
		--bootstrap-server "$2" --command-config /certs/client.properties --describe
}

has() { grep -qE -- "$2" "$1" || { tail -n 20 "$1" | sed 's/^/# /' && false; }; }
lacks() { ! grep -rqF -- "$1" "${@:2}"; }

run replaced --keep "$dir/scenario.yaml"
check "the run passes" is "$rc" 0 replaced
check "before the run it says what is replaced" has "$work/replaced.err" '^3 KRaft nodes of apache/kafka:3.9.1 instead of kafka'
check "the script's topic and the broker's are raised" test \
	"$(field replaced '[c["subject"] for c in r["replaced"]["changes"] if c["kind"] == "topic_raised"]')" = "['prices', 'visits', 'orders']"
for format in text html md junit tap summary; do
	"$KCHAOS" report --format "$format" -o "$work/report.$format" "$work/replaced" >/dev/null 2>&1
	check "the report as $format has the raised topics" has "$work/report.$format" 'orders from 1 to 3'
done
"$KCHAOS" plan "$work/replaced" >"$work/plan" 2>&1
check "the run is compared with its prediction" has "$work/plan" '0 without a claim'
check "the password is not recorded" lacks "$password" "$work/replaced" "$work/replaced.out" "$work/replaced.err"

topics_with_login "${project}_default" kafka:9094 >"$work/inside" 2>&1
check "a container logs in by the old name; the script's topic has three replicas" has "$work/inside" 'orders.*PartitionCount: 3.*ReplicationFactor: 3'
check "the broker's topic has its policy" has "$work/inside" 'prices.*PartitionCount: 2.*ReplicationFactor: 3.*cleanup.policy=compact'
topics_with_login host "localhost:$secure" >"$work/outside" 2>&1
check "a client on the host logs in at the old port" has "$work/outside" 'visits.*ReplicationFactor: 3'

published=$(for n in 1 2 3; do docker port "$project-kafka$n-1" 29092; done)
docker pause "$project-kafka1-1" >/dev/null && docker kill "$project-kafka2-1" >/dev/null
check "the old port answers while a node is paused and another is dead" host_finds_cluster
check "heal finds no fault of the run" "$KCHAOS" heal -q "$project"
"$KCHAOS" status "$project" >"$work/status" 2>&1
check "status knows the nodes" test "$(grep -cE 'kafka1.*paused|kafka2.*stopped|kafka3.*running' "$work/status")" = 3
"$KCHAOS" down "$project" >/dev/null 2>&1
check "nothing is left" nothing_left

(cd "$top" && "$KCHAOS" init -q "$work/new" --compose "$dir/docker-compose.yml" --nodes 3) 2>"$work/init"
check "init writes the cluster without the password" lacks "$password" "$work/new/kafka-cluster.yaml"
check "its scenario is valid" "$KCHAOS" validate -q "$work/new/minority-outage.yaml"
if docker compose version >/dev/null 2>&1; then
	KRAFT_IMAGE=$(docker images -q --filter reference=kchaos/kafka --filter label=io.kchaos.stands-for=apache/kafka:3.9.1 | head -1)
	export KRAFT_IMAGE
	compose() { docker compose -p "$project" -f "$work/new/kafka-cluster.yaml" "$@" >>"$work/compose" 2>&1; }
	read -ra ports < <(free_ports 9)
	for name in NODE{1,2,3}_{PLAINTEXT_HOST,HOSTSECURE1,CONTROLLER}_PORT; do
		export "$name=${ports[0]}"
		ports=("${ports[@]:1}")
	done
	check "Docker Compose starts that file" compose up -d
	timeout 120 docker logs -f "$project-setup-1" >"$work/setup" 2>&1
	check "its set-up creates the topic" has "$work/setup" 'Created topic orders'
	published=$(for n in 1 2 3; do docker port "$project-kafka$n-1" 29092; done)
	check "there, too, the old port leads to the nodes" host_finds_cluster
	compose down -v -t 0
	check "nothing is left of it" nothing_left
else
	skip "Docker Compose starts that file" "it is not installed"
fi
