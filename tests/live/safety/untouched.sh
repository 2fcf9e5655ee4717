#!/bin/bash
# With default settings, no file of a project changes, no server outside it gets a request, and no secret is in any output.
# PARTS, with commas: blocked, interrupted, whole, fixture, shop.
# Covers: src/runner/cluster/own_data src/runner/cluster/user_mounts src/runner/cluster/fence src/base/secret src/cli/commands/cmd_up
# shellcheck disable=SC2317
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/safety/untouched_lib.sh
. "$here/untouched_lib.sh"
LIBRARIES=$("$applications/libraries.sh" "$top/build/libraries" stores) && "$applications/databases.sh" postgres || exit 3
export LIBRARIES MAIL_PORT=$((21000 + $$ % 3000 * 3))
export HOOK_PORT=$((MAIL_PORT + 1)) CACHE_PORT=$((MAIL_PORT + 2)) API_KEY=MADEUP08query
readonly outside=smtp.example.test,hooks.example.test,cache.example.test

python3 "$applications/payments/mocks.py" "$(docker network inspect -f '{{(index .IPAM.Config 0).Gateway}}' bridge)" >"$work/mocks" &
mocks=$!
trap 'kill $mocks; end' EXIT

enter_payments() {
	cp -R "$applications/payments" "$work/$1-project" && cd "$work/$1-project" && mkdir data backup || exit 3
	echo 'the only backup' >backup/charges.txt
	python3 -c 'import sqlite3; sqlite3.connect("data/shop.db").executescript(
		"create table receipts (payment text); create table stock (pieces int); insert into stock values (1000)")'
	options=(--url "http://api:8080/pay?api_key=$API_KEY" --body '{"id": "{id}", "password": "MADEUP09body"}'
		--header 'Authorization: Bearer MADEUP10bearer' --header 'X-Api-Key: MADEUP11header'
		--setup 'postgres:PGPASSWORD=MADEUP01default psql -h 127.0.0.1 -U postgres -c "select 1"' --setup 'ADMIN_TOKEN=MADEUP12setup true')
}

part_blocked() {
	enter_payments blocked
	: >"$work/mocks"
	start blocked
	ends_with 3
	check "blocked: the message has the address and the option" grep -q "allow-outside smtp.example.test:$MAIL_PORT" <(xargs -0 <"$work/blocked.err" | tr -s '\n ' ' ')
	check "blocked: no server outside has got anything" test ! -s "$work/mocks"
}

part_interrupted() {
	enter_payments interrupted
	start interrupted --allow-outside "$outside"
	await lose-responses 1 effective
	kill -INT "$pid"
	ends_with 130
	check "interrupted: the allowed servers have got their share" test "$(cut -d ' ' -f 1 "$work/mocks" | tr -d '\0' | grep -aE '^(mail|redis|webhook)$' | sort -u | xargs)" = "mail redis webhook"
}

part_whole() {
	enter_payments whole
	start whole --allow-outside "$outside"
	ends_with 0 1 4
}

# shop NAME FOLDER FILES LAYERS : the whole project is mounted, with further files, and the services write into it
shop() {
	cp -R "$top/compose/shop" "$work/$2" && cd "$work/$2" && mkdir modules || exit 3
	seq -f 'modules/%g' "$3" | xargs touch
	echo 'services: {api: {user: "0", volumes: [".:/project"], environment: {API_TOKEN: MADEUP13token}},
  packing: {volumes: ["./modules:/modules:ro"]}}' >compose.override.yaml
	options=(--url http://api:8080/orders --body 'order {id}' --setup 'api:rm /project/modules/1; env | tee /project/modules/new >/proc/1/fd/1'
		--setup "packing:test -e /modules/new -a ! -e /modules/1 -a -e /modules/$3"
		--setup "api:grep ' /project ' /proc/mounts | grep -c kchaos-layer | grep -x $4")
	start "$1" --rehearse
	ends_with 0
}

part_shop() {
	shop small small-project 2 0
	shop large large-project 5000 1
	# An overlay takes no such path.
	shop copied 'a, b' 5000 0
}

# As the fixtures of pytest and JUnit call it.
part_fixture() {
	enter_payments fixture
	echo 'services: {postgres: {volumes: ["./pgdata:/var/lib/postgresql/data"]}}' >compose.override.yaml
	fingerprint >"$work/before"
	coproc up { "$KCHAOS" up --rm --project "$project" --json --quiet 2>"$work/fixture.err"; }
	local pid=$! input=${up[1]}
	read -r _ <&"${up[0]}"
	check "fixture: a service writes" docker exec "$project-backup-1" sh -c 'echo new >/backup/charges.txt; echo >>/app/app.py'
	exec {input}>&-
	wait "$pid"
	check "fixture: every file is as before" is_untouched
	check "fixture: nothing is left" is_gone
}

IFS=, read -ra parts <<<"${PARTS:-blocked,interrupted,fixture,shop}"
for part in "${parts[@]}"; do "part_$part"; done
