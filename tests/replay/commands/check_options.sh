#!/bin/bash
# What `kchaos check` writes or refuses before a cluster starts.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../../live/lib.sh"
cd "$work" || exit 3
cat >compose.yaml <<'YAML'
services:
  zookeeper: {image: "confluentinc/cp-zookeeper:7.5.0"}
  kafka:
    image: confluentinc/cp-kafka:7.5.0
    environment: {KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  registry: {image: "confluentinc/cp-schema-registry:7.5.0"}
  db: {image: "postgres:16"}
YAML

try() {
	rm -f kchaos-check.yaml
	DOCKER_HOST=unix://$work/no-engine "$KCHAOS" check "$@" >out 2>&1
}
says() { tr -s '\n ' ' ' <out | grep -qF -- "$1" || { sed 's/^/# /' out && false; }; }
wrote() { grep -qF -- "$1" kchaos-check.yaml; }

try
check "a project without an application is refused" says "'kchaos check -- COMMAND' [K717]"
try --url http://127.0.0.1:1/
check "with a URL it gets a warning" says 'in case you start it yourself'

printf '\xef\xbb\xbf{"id": "{id}", "pin": "hunter2"}\r\n' >order.json
try --program ./api --program ./worker --url http://127.0.0.1:1/ --method put --header 'X-Key: hunter2' --body @order.json \
	--arrives topic:orders --arrives 'db:psql'
check "the database is found" wrote "fail-database: {service: ['db']"
check "the registry is not judged" wrote "ignore: ['registry']"
check "header and body are written nowhere" test "$(grep -rl hunter2 .)" = ./order.json
check "the scenario is valid with the header's variable" env KCHAOS_HEADER_X_KEY=a "$KCHAOS" validate -q kchaos-check.yaml
"$KCHAOS" validate kchaos-check.yaml >out 2>&1
check "and names it if it is missing" says KCHAOS_HEADER_X_KEY

cat >>compose.yaml <<'YAML'
  api: {image: api, environment: {DB_PASSWORD: "${DB_PASSWORD:-MARKER-default}"}}
YAML
API_KEY=MARKER-query try --url 'http://api:8080/pay?api_key=MARKER-query' --body '{"id": "{id}", "password": "MARKER-body"}' \
	--setup 'db:login MARKER-default' --setup 'ADMIN_TOKEN=MARKER-setup true' --invariant 'curl -u me:MARKER-user api'
check "credentials in options are written and printed nowhere" test -z "$(grep -rl MARKER . | grep -vx ./compose.yaml)"
check "their variables are named" says 'set KCHAOS_SECRET_DB_PASSWORD, KCHAOS_SECRET_ADMIN_TOKEN, API_KEY, KCHAOS_SECRET_PASSWORD, KCHAOS_SECRET_PASSWORD_2'
check "and the run goes on with them" says K401
try --url http://shop:MARKER@api:8080/pay --body '{id}'
check "a URL with a password is refused" says 'has a user name or password'
check "without showing it" test -z "$(grep -l MARKER out kchaos-check.yaml)"
try --url 'http://shop:MARKER@api:8080/pay' --body '{id}' --arrives 'api:8080/?token=MARKER-2'
check "so is a wrong option" test "$(grep -c MARKER out)" = 0
sed -i '/^  api:/d' compose.yaml

try --program ./api --topic orders --body @nothing.json
check "a missing body is named" says nothing.json
printf '\xff\xfe{\0' >order.json
try --program ./api --topic orders --body @order.json
check "so is another encoding" says 'not UTF-8 text'
try --program ./api --ignore registy
check "so is an unknown service" says "no service 'registy'"
try --program ./api --try-bootstrap
check "a replaced cluster has no bootstrap server to stop" says 'three KRaft brokers'
