#!/bin/bash
# Gets the image that the compose files name: ${KAFKA_IMAGE:-apache/kafka:VERSION}. KAFKA_IMAGE may be
# another version of apache/kafka that build.sh --versions names, such as apache/kafka:3.9.1.
#
#	get.sh          present, or an equivalent built here: silent; else pulls it; else builds one
#	get.sh --print  the same, and prints on stdout the name or id to use
#
# Exit 3: there is none and none can be had.
set -euo pipefail
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
version=$(cat "$here/VERSION")
readonly here version
readonly wanted=${KAFKA_IMAGE:-apache/kafka:$version}
readonly tag=${wanted##*:}
readonly built=kchaos/kafka:$tag
readonly patience=20 limit=900

say() { printf 'image: %s\n' "$*" >&2; }

fail() {
	say "$*"
	exit 3
}

is_present() { docker image inspect "$1" >/dev/null 2>&1; }

# The first line comes once the registry has answered; a pull without it hangs on the network.
pull() {
	local log=$1 start=$SECONDS allowed=$patience pid
	docker pull "$wanted" >"$log" 2>&1 &
	pid=$!
	trap 'kill $pid 2>/dev/null; rm -f "$log"; exit 130' INT TERM HUP
	while kill -0 "$pid" 2>/dev/null; do
		if [ -s "$log" ]; then allowed=$limit; fi
		if [ $((SECONDS - start)) -ge $allowed ]; then
			kill "$pid"
			wait "$pid" || true
			echo "the registry has not sent it within $allowed s" >"$log"
			return 1
		fi
		sleep 0.1
	done
	wait "$pid"
}

# Names below kchaos/ are only built locally: what a registry has under them is somebody else's.
try_pull() {
	local log status=0
	if [[ $wanted == kchaos/* ]]; then return 1; fi
	log=$(mktemp)
	say "pulling $wanted"
	pull "$log" || status=1
	trap - INT TERM HUP
	if [ $status != 0 ]; then
		say "cannot pull $wanted: $(grep -v '^[[:space:]]*$' "$log" | tail -n 1 | cut -c1-300)"
	fi
	rm -f "$log"
	return $status
}

# Is it one of those that can be built here?
can_build() {
	local one
	for one in $("$here/build.sh" --versions); do
		case $wanted in "apache/kafka:$one" | "kchaos/kafka:$one") return 0 ;; esac
	done
	return 1
}

# Prints the name of what is there.
found() {
	if is_present "$wanted"; then
		echo "$wanted"
	elif can_build && KAFKA_VERSION=$tag "$here/build.sh" --present; then
		echo "$built"
	else
		return 1
	fi
}

get() {
	"$here/../host/engine.sh"
	if found; then return; fi
	if try_pull; then
		echo "$wanted"
	elif ! can_build; then
		fail "cannot get $wanted: it can neither be found nor pulled, and only $("$here/build.sh" --versions | sed 's|^|apache/kafka:|' | xargs) can be built here; next step: unset KAFKA_IMAGE, or load the image"
	elif ! command -v apt-get >/dev/null; then
		fail "cannot get $wanted: it can neither be found nor pulled, and building an equivalent needs Debian or Ubuntu; next step: check the network and 'docker login', or 'docker load' it"
	else
		KAFKA_VERSION=$tag "$here/build.sh"
		echo "$built"
	fi
}

main() {
	case ${1:-} in
	'') get >/dev/null ;;
	--print) get ;;
	*) say "no option \"$1\"; usage: get.sh [--print]" && exit 2 ;;
	esac
}

main "$@"
