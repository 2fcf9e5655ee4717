#!/bin/bash
# A Compose file for the project's own image starts with --image, and a node that keeps crashing is reported.
# Covers: src/runner/cluster/crash_loop src/compose/nodes/translate_paths
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

cd "$work" || exit 1
image=${KAFKA_IMAGE:-apache/kafka:4.4.0}
cat >node.properties <<'END'
node.id=7
process.roles=broker,controller
controller.quorum.voters=7@kafka:19093
controller.listener.names=QUORUM
inter.broker.listener.name=INSIDE
listeners=INSIDE://:19092,QUORUM://:19093
advertised.listeners=INSIDE://kafka:19092
listener.security.protocol.map=INSIDE:PLAINTEXT,QUORUM:PLAINTEXT
log.dirs=/srv/records
END
up() { # DATA [KEY]
	cat >compose.yaml <<END
services:
  kafka:
    image: example/own-kafka:1
    restart: always
    volumes: ["./node.properties:/kafka/config/node.properties", "$1:/srv/records"]
    ${2:-}
volumes: {data: {}}
END
	"$KCHAOS" up --project "$project" --image "$image" --create-topic orders >up.out 2>&1
}
has_topic() { "$KCHAOS" describe "$project" | grep -q 'Topic: orders'; }
down() { "$KCHAOS" down -q "$project"; }

check "the volume moves, and the node starts" up data
check "it has the topic of --create-topic" has_topic
down
if [ "$(id -u)" = 0 ]; then
	check "a folder of root is written, too" up ./records
	down
fi

up data 'user: "4711"'
check "a node that keeps crashing fails the start" test $? = 3
check "it is reported before that, with its last lines" grep -q 'kafka keeps crashing (.*its log ends with' up.out
check "the error names the cause" grep -q 'error: .*keeps crashing.*its log says' up.out
sed 's/^/# /' up.out
down
check "'down' of an unknown project claims no removal" test -z "$("$KCHAOS" down "$project" 2>&1 | grep removed)"
check "nothing is left" nothing_left
