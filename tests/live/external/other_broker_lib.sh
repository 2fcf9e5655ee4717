# other_broker_lib.sh - runs on the brokers of tests/support/other_broker. Sourced after lib.sh.
# shellcheck shell=bash disable=SC2154,SC2034
# shellcheck source=tests/live/external/processes_lib.sh
. "$top/tests/live/external/processes_lib.sh"
other_brokers=()
readonly http_get=(curl -fsS --noproxy 127.0.0.1)

# other_broker_up OPTION... : sets bootstrap, and control to its URL
other_broker_up() {
	command -v go >/dev/null || skip_all "Go is not installed"
	[ -x "$work/other_broker" ] || "$top/tests/data/applications/compile.sh" "$top/tests/support/other_broker" "$work" || exit 3
	cd "$work" && mkfifo addresses || exit 3
	trap 'other_brokers_down; end' EXIT
	./other_broker "$@" >addresses &
	other_brokers+=($!)
	read -r bootstrap control <addresses || exit 3
	rm addresses
	export DOCKER_HOST=unix://$work/no-docker
}

other_brokers_down() {
	kill "${other_brokers[@]}"
	wait "${other_brokers[@]}" 2>/dev/null
}

other_broker_is_clean() {
	local left
	left=$("${http_get[@]}" "$control/left" && find "$XDG_STATE_HOME" -type f ! -name written) && [ -z "$left" ] && return
	echo "# left: $left"
	return 1
}

leaves_nothing() { check "$name: nothing is left" other_broker_is_clean; }
