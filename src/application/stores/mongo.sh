# shellcheck shell=sh disable=SC2154,SC2034 # variables are shared with common.sh
# MongoDB, by mongosh or the older mongo, which runs mongo.js.

# A home of its own keeps mongosh from leaving logs and sending telemetry.
make_home() {
	HOME=$(mktemp -d) || HOME=$(mktemp -d -p /dev/shm) || exit
	export HOME
	trap 'rm -rf "$HOME"' EXIT
	trap 'exit 143' TERM PIPE
	mkdir -p "$HOME/.mongodb/mongosh"
	echo '{"enableTelemetry": false, "disableLogging": true, "updateURL": "", "snippetIndexSourceURLs": ""}' >"$HOME/.mongodb/mongosh/config"
}

serve() {
	[ "$1" != hold ] || printf '%s\n' '\U'
	make_home
	port=$(port_option)
	usual=${MONGO_INITDB_DATABASE:-${MONGODB_INITDB_DATABASE:-${MONGODB_DATABASE:-test}}}
	said=$(printf '%s\n' "$1" "${2:-$usual}" "$3" "$7" "$dumped" \
		admin "$(value MONGO_INITDB_ROOT_USERNAME)" "$(value MONGO_INITDB_ROOT_PASSWORD)" \
		admin "$(value MONGODB_INITDB_ROOT_USERNAME)" "$(value MONGODB_INITDB_ROOT_PASSWORD)" \
		admin "${MONGODB_ROOT_USER:-root}" "$(value MONGODB_ROOT_PASSWORD)" \
		"$usual" "$(value MONGODB_USERNAME)" "$(value MONGODB_PASSWORD)" |
		"$client" --quiet --norc --host 127.0.0.1 --port "${port:-${MONGODB_PORT_NUMBER:-27017}}" --eval "$program" 2>/dev/null)
	print_said
}
