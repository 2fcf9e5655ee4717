# stores_lib.sh - the application of tests/data/applications/stores. Sourced after lib.sh.
# shellcheck shell=bash disable=SC2154

# prepare_stores NAME FIRST SECOND [VARIABLE=VALUE...] : makes $work/NAME-project. INVOICES, EVENTS, SHIPMENTS and
# LETTERS are the KiB that these tables have at the start.
prepare_stores() {
	local applications=$top/tests/data/applications to=$work/$1-project libraries table
	"$top/compose/image/helper.sh" && "$applications/databases.sh" && "$applications/image.sh" &&
		libraries=$("$applications/libraries.sh" "${LIBRARIES:-}" stores) || exit 3
	cp -R "$applications/stores" "$to"
	for table in INVOICES EVENTS SHIPMENTS LETTERS; do sed -i "s/@$table@/${!table:-1}/" "$to"/*.sql; done
	printf '%s\n' "LIBRARIES=$libraries" "FIRST=$2" "SECOND=$3" 'KAFKA={}' "${@:4}" >"$to/.env"
}

# replay_instead SCENARIO : its database does not fail, and its readers get records again.
replay_instead() {
	sed -i 's/- fail-database: .*/- replay/; s/name: database fails/name: replay/; /- wait: 3s/d; /- heal/d; $a\  - idempotent: all' "$1"
}

# request_instead SCENARIO : the ids go to the first service, and there is no poison record.
request_instead() {
	sed -i 's/ask: record/ask: http/; s,topic: orders,url: http://first:8080/\n    method: POST\n    status: 201,; /name: poison record/,/for: 2s/d' "$1"
}

# expire_instead SCENARIO : its database does not fail; the sessions of its readers expire, and then they are restarted.
expire_instead() {
	sed -i 's/- fail-database: .*/- expire-sessions/; s/name: database fails/name: sessions expire/; /- wait: 3s/d; /- heal/d; s/timeout: 52s/timeout: 62s/
		s/name: poison record/name: restart/; s/do: .poison./do: [restart-application: {evict: true}]/; s/^    for: 2s/    until: {clients: served, timeout: 75s}/' "$1"
}

# kill_instead SCENARIO KEYS... : its database does not fail; its readers are killed in a phase for each of these KEYS.
kill_instead() {
	local keys
	sed -i '/name: database fails/,/^    for: 2s/d' "$1"
	for keys in "${@:2}"; do
		sed -i "/^expect:/i\\  - {name: ${keys%%:*}, do: [restart-application: {$keys, evict: true}], until: {clients: served, timeout: 75s}}" "$1"
	done
}
