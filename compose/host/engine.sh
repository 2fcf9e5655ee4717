#!/bin/bash
# Makes sure that the engine answers which `docker` uses: that of DOCKER_HOST or of a context, else the one behind
# /var/run/docker.sock. Only this last one is started (and installed first if needed), by root on Linux.
# Silent when an engine answers. Exit 3: none does and none could be started.
set -euo pipefail
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
readonly here
readonly socket=/var/run/docker.sock
readonly patience=30

say() { printf 'engine: %s\n' "$*" >&2; }

fail() {
	say "$*"
	exit 3
}

# Prints docker's error. macOS has no timeout(1).
ask() {
	local deadline=$((SECONDS + 10)) pid
	{ exec docker version >/dev/null; } 2>&1 &
	pid=$!
	while kill -0 $pid 2>/dev/null; do
		if [ $SECONDS -ge $deadline ]; then
			kill -KILL $pid
			echo "no answer"
			break
		fi
		sleep 0.05
	done
	wait $pid 2>/dev/null
}

answers() { ask >/dev/null; }

# fail_unless_ours CAUSE : a second daemon does not help who has chosen another engine, or may not use this one.
fail_unless_ours() {
	local context
	if [ -n "${DOCKER_HOST:-}" ]; then
		fail "cannot reach the Docker daemon at DOCKER_HOST=$DOCKER_HOST: $1; next step: start it, or unset DOCKER_HOST"
	fi
	context=${DOCKER_CONTEXT:-$(docker context inspect -f '{{.Name}}' 2>/dev/null || docker context show 2>/dev/null || true)}
	context=${context//$'\n'/}
	if [ "${context:-default}" != default ]; then
		fail "cannot reach the Docker daemon of the Docker context '$context': $1; next step: start it, or choose another of 'docker context ls'"
	elif [ "$(uname -s)" != Linux ]; then
		fail "cannot reach a Docker daemon: $1; next step: start Docker Desktop, or another program that provides one"
	elif [[ $1 == *"permission denied"* ]]; then
		fail "cannot use the Docker daemon at $socket: permission denied; next step: sudo usermod -aG docker $(id -un), and log in again"
	elif [ "$(id -u)" != 0 ]; then
		fail "cannot reach a Docker daemon at $socket and not root: next step: start Docker (sudo $here/engine.sh) or set DOCKER_HOST"
	fi
}

# A pid file counts only while its process is the program that wrote it: after a reboot or in a
# copied container another process may have the number, and the daemon would refuse to start.
forget_stale() {
	local pidfile=$1 program=$2 pid
	[ -e "$pidfile" ] || return 0
	pid=$(cat "$pidfile" 2>/dev/null || true)
	if [ "$(cat "/proc/${pid:-none}/comm" 2>/dev/null || true)" = "$program" ]; then return 0; fi
	rm -f "$pidfile"
}

daemon_lives() { [ -e /var/run/docker.pid ]; }

log_path() {
	local path=/var/log/kchaos-dockerd.log
	{ : >>"$path"; } 2>/dev/null || path=${TMPDIR:-/tmp}/kchaos-dockerd.log
	echo "$path"
}

# Detached and without our lock, so that it outlives us and holds nothing back.
start_daemon() {
	local log=$1
	say "starting dockerd (log: $log)"
	if [ -d /run/systemd/system ] && systemctl start docker >"$log" 2>&1; then return; fi
	setsid dockerd >"$log" 2>&1 </dev/null 9>&- &
}

# The daemon's pid file tells a slow start from a failed one.
await() {
	local deadline=$((SECONDS + patience)) log=$1 child=${2:-}
	while ! answers; do
		if [ -n "$child" ] && ! kill -0 "$child" 2>/dev/null; then
			give_up "$log" "dockerd ended: $(reason "$log")"
		fi
		if [ $SECONDS -ge $deadline ]; then
			give_up "$log" "dockerd does not answer within $patience s"
		fi
		sleep 0.2
	done
}

reason() {
	local line
	line=$(grep -E 'failed to start|level=(fatal|error)' "$1" | tail -n 1 || true)
	echo "${line:-no error in its log}"
}

give_up() {
	tail -n 10 "$1" >&2 || true
	fail "cannot start a Docker daemon: $2; next step: see $1, or set DOCKER_HOST to one that runs"
}

start_locked() {
	local log child=
	log=$(log_path)
	forget_stale /var/run/docker.pid dockerd
	forget_stale /var/run/docker/containerd/containerd.pid containerd
	if daemon_lives; then
		say "waiting for the dockerd that is starting"
	else
		start_daemon "$log"
		child=${!:-}
	fi
	await "$log" "$child"
	say "dockerd answers"
}

main() {
	local cause
	"$here/packages.sh" engine
	if cause=$(ask); then return; fi
	fail_unless_ours "${cause##*$'\n'}"
	"$here/packages.sh" daemon
	exec 9>/var/run/kchaos-engine.lock
	flock 9
	if answers; then return; fi
	start_locked
}

main "$@"
