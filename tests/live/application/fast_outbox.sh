#!/bin/bash
# An outbox whose rows last for milliseconds is found, in PostgreSQL, in MariaDB, and by both shells of MongoDB. STORES chooses some.
# Covers: src/application/stores/ src/application/arrival/places src/application/arrival/path_order tests/data/applications/outbox/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

applications=$top/tests/data/applications
IFS=, read -ra stores <<<"${STORES:-postgres,mariadb}"
"$top/compose/image/helper.sh" && "$applications/databases.sh" "${stores[@]}" && "$applications/image.sh" &&
	libraries=$("$applications/libraries.sh" "${LIBRARIES:-}" stores documents) || exit 3

cat >"$work/outbox.yaml" <<'YAML'
name: outbox
cluster: {compose: compose.yaml}
capture: true
watch: all
topics:
  orders: {partitions: 1, replication: 1}
workloads:
  users: {ask: http, url: 'http://api:8080/', method: POST, body: '{id}', every: 100ms, late_after: 2s, find_path: true, databases: [store]}
phases:
  - {name: steady, until: {clients: started, timeout: 60s}}
  - {name: end, for: 1s}
expect: [lost: 0]
YAML

for store in "${stores[@]}"; do
	name=${store/:/}
	case $store in
	postgres) image=kchaos/test-postgres:1 port=5432 command= ;;
	mariadb) image=kchaos/test-mariadb:1 port=3306 command= ;;
	*) image=kchaos/test/$store port=27017 command='command: mongod' ;;
	esac
	cat "$top/compose/combined-1.yaml" - >"$work/compose.yaml" <<YAML
  store:
    image: $image
    $command
    environment: {POSTGRES_PASSWORD: &password example-password, MARIADB_ROOT_PASSWORD: *password, MARIADB_DATABASE: shop, MARIADB_USER: shop,
                  MARIADB_PASSWORD: *password, MONGO_INITDB_ROOT_USERNAME: root, MONGO_INITDB_ROOT_PASSWORD: *password}
    healthcheck: {test: [CMD, bash, -c, ": </dev/tcp/store/$port"], interval: 1s, retries: 200}
  api: &api
    image: kchaos/test-programs:1
    init: true
    command: python3 /app/api.py ${store%:*}
    environment: {PYTHONPATH: '/libraries/stores:/libraries/documents'}
    volumes: ["$applications/outbox:/app:ro", "$libraries:/libraries:ro"]
    depends_on: {store: {condition: service_healthy}}
  worker: {<<: *api, command: python3 /app/api.py ${store%:*} read}
YAML
	run "$name" "$work/outbox.yaml"
	check "$store: nothing is lost" is "$rc" 0 "$name"
	check "$store: the outbox comes before the topic" grep -q "path: api → table outbox (passes on) → topic orders" "$work/$name".{out,err}
done
