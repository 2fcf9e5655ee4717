# shellcheck shell=sh disable=SC2154,SC2034 # variables are shared with common.sh
# Redis and Valkey, by their client, which lets the server run redis.lua.

ask() { "$client" --raw -h 127.0.0.1 -p "${port:-${REDIS_PORT_NUMBER:-${VALKEY_PORT_NUMBER:-6379}}}" "$@" 2>/dev/null </dev/null; }

login() {
	[ "$(ask ping)" != PONG ] || return 0
	while IFS= read -r REDISCLI_AUTH; do
		export REDISCLI_AUTH
		[ -z "$REDISCLI_AUTH" ] || [ "$(ask ping)" != PONG ] || return 0
	done <<PASSWORDS
$({ option requirepass; value REDIS_PASSWORD; echo; value VALKEY_PASSWORD; } 2>/dev/null)
PASSWORDS
	return 1
}

connections_made() { ask info stats | sed -n 's/^total_connections_received:\([0-9]*\).*/\1/p'; }

# If connections come and go, those of one moment do not show who writes.
hold() {
	before=$(connections_made)
	sleep "$held"
	[ $(($(connections_made) - before)) -gt 3 ] || ask client list | sed -n '/ addr=127\./d; s/.* addr=\([^ ]*\):[0-9]* .*/>\1/p'
	echo "=done"
}

serve() {
	[ "$1" != passing ] || return 0
	[ "$1" != hold ] || printf '%s\n' '\U'
	port=$(port_option)
	login || fail "$refused"
	refused='the server does not run scripts'
	if [ "$1" = hold ]; then
		said=$(hold)
	else
		[ "$(ask eval_ro 'return 1' 0)" = 1 ] && run=eval_ro || run="eval"
		said=$(ask "$run" "$program" 0 "$1" "${2:-0}" "$3" "$7")
	fi
	print_said
}
