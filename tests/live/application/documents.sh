#!/bin/bash
# Ids are found in MongoDB, by both of its shells, and in Redis. What vanishes by design is named, and not judged.
# The worker's log is the truth. CASES chooses some.
# Covers: src/application/stores/ src/application/arrival/table_writes src/application/run/run_tables tests/data/applications/documents/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/application/frameworks_lib.sh
. "$here/frameworks_lib.sh"
# shellcheck source=tests/live/application/stores_lib.sh
. "$here/stores_lib.sh"

kept_name() { echo "documents-$1"; }

# prepare IMAGE POLICY PORT COMMAND
prepare() {
	local applications=$top/tests/data/applications to=$work/$name-project libraries
	"$top/compose/image/helper.sh" && "$applications/databases.sh" "$1" && "$applications/image.sh" &&
		libraries=$("$applications/libraries.sh" "${LIBRARIES:-}" documents) || exit 3
	cp -R "$applications/documents" "$to"
	cp "$applications"/stores/{api.py,kafka.yaml} "$to"
	printf '%s\n' "LIBRARIES=$libraries" "STORE=$1" "WORKER=$2 ${1%:*}" "PORT=$3" "SERVER=$4" >"$to/.env"
}

says() { grep -qE -- "$1" <(tr -s ' \n' ' ' <"$work/$name.out") || is 1 0 "$name"; }
accounts() { field "$name" "[x for x in r['coverage'] if x.get('name') == '$1']" | grep -q "$2"; }
path_ends_in() { grep -q "path: api → topic orders → worker → table $1 (keeps)\$" "$work/$name.err"; }
has_no_password() { ! grep -rl example-password "$work/$name" "$work/$name".{out,err}; }

mongo_is_accounted() {
	live check "the collection is the worker's" path_ends_in invoices
	check "a collection with a TTL is not judged" accounts sessions TTL
	check "nor is a capped one" accounts latest capped
}

mongo_correct() {
	live prepare mongo:4 retry 27017 mongod
	run "$name" "$work/$name-project/store.yaml"
	check "a reader that waits for MongoDB passes" is $rc 0 "$name"
	check "and is checked" accounts billing "'checked'"
	mongo_is_accounted
}

mongo_drops() {
	live prepare mongo:8 drop 27017 mongod
	run "$name" "$work/$name-project/store.yaml"
	check "a reader that drops records fails" is $rc 1 "$name"
	check "for as many as it has logged" says "FAIL $(grep -c 'gave up' "$work/$name/logs/worker.log") of"
	mongo_is_accounted
}

redis() {
	live prepare redis:1 retry 6380 'redis-server --port 6380 --requirepass example-password'
	record "$name" check_project "$name" --compose kafka.yaml --compose services.yaml --body '{uuid}' --url http://api:8080/ \
		--skip poison,restart,refused-writes
	check "a reader with Redis passes, though its cache expires" is $rc 0 "$name"
	check "and is checked" accounts billing "'checked'"
	check "the cache is not judged" accounts 'cache:*' TTL
	check "nor is a trimmed list" accounts latest trimmed
	live check "the keys are the worker's" path_ends_in 'invoice:\*'
	live check "Redis is not made to fail" test "$(grep -c fail-database "$work/$name-project/kchaos-check.yaml")" = 0
	live check "the saved scenario is valid" "$KCHAOS" validate -q "$work/$name-project/kchaos-check.yaml"
}

# counts IMAGE PORT COMMAND TABLE
counts() {
	live prepare "$1" count "$2" "$3"
	live replay_instead "$work/$name-project/store.yaml"
	run "$name" "$work/$name-project/store.yaml"
	check "$1: a reader that counts deliveries fails" is $rc 1 "$name"
	check "$1: its total is named" says 'worker: not idempotent: 1 row of .totals'
	check "$1: its invoices and its cache are not" test -z "$(grep -E 'of .(invoice|cache|sessions)' "$work/$name.out")"
	live check "$1: its ordinary data is on the path" path_ends_in "$4"
}

mongo_counts() { counts mongo:4 27017 mongod invoices; }
mongosh_counts() { counts mongo:8 27017 mongod invoices; }
redis_counts() { counts redis:1 6380 'redis-server --port 6380 --requirepass example-password --maxmemory-policy allkeys-lru' 'invoice:\*'; }

cases=${CASES:-mongo-correct,mongo-drops,redis}
for name in ${cases//,/ }; do
	"${name//-/_}"
	live check "$name: the password is written nowhere" has_no_password
	live check "$name: nothing is left" nothing_left
done
