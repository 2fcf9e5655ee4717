# own_engine.sh - lib.sh on an engine of the test's own, in a network namespace of its own, so that nobody else's is touched.
# Without root, dockerd, ip or nsenter it says so, and the test is over. KCHAOS runs within the namespace; outside says
# the same program without that.
# Sourced; the caller has set -uo pipefail.
# shellcheck shell=bash disable=SC2034
# shellcheck source=tests/live/safety/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
PATH=$PATH:/usr/sbin:/sbin
image=${IMAGE:-$("$top/compose/image/get.sh" --print)}
ns=kchaos-$$

if [ "$(id -u)" != 0 ] || ! command -v dockerd ip nsenter >/dev/null || ! ip netns add "$ns" 2>/dev/null; then
	skip_all "an engine of its own needs root, dockerd, ip and nsenter"
fi

within() { nsenter --net="/run/netns/$ns" -- "$@"; }

# The test's own engine; everything below asks it.
start_engine() {
	within dockerd --config-file "$work/daemon.json" --data-root "$work/engine/data" \
		--exec-root "$work/engine/run" --pidfile "$work/engine/pid" -H "$DOCKER_HOST" \
		--containerd-namespace "$ns" --containerd-plugins-namespace "plugins.$ns" \
		>>"$work/engine.log" 2>&1 </dev/null &
	for _ in $(seq 300); do
		docker version >/dev/null 2>&1 && return 0
		sleep 0.1
	done
	echo "# the engine does not answer:"
	tail -n 5 "$work/engine.log" | sed 's/^/# /'
	return 1
}

# end_process SIGNAL PIDFILE : and waits until it is gone; a file that outlives it would stop the next one
end_process() {
	local pid
	pid=$(cat "$2" 2>/dev/null) || return 1
	kill "-$1" "$pid" 2>/dev/null
	for _ in $(seq 600); do
		kill -0 "$pid" 2>/dev/null || break
		sleep 0.1
	done
	rm -f "$2"
}

# stop_engine SIGNAL : with what it has started for itself; the containers' own processes are left alone
stop_engine() {
	end_process "$1" "$work/engine/pid"
	end_process KILL "$work/engine/run/containerd/containerd.pid"
	return 0
}

leave() {
	"$KCHAOS" down --force "$project" >/dev/null 2>&1
	stop_engine TERM
	# Where the engine did not come back, its containers and their keepers are still there, perhaps frozen.
	find /sys/fs/cgroup -path "*/$ns/*" -name freezer.state -exec sh -c 'echo THAWED >"$1"' - {} \;
	find /sys/fs/cgroup -path "*/$ns/*" -name cgroup.procs -exec cat {} + | sort -u | xargs -r kill -KILL
	ps -eo pid=,args= | awk -v ns="$ns" '/containerd-shim/ && index($0, "-namespace " ns " ") { print $1 }' |
		xargs -r kill -KILL
	ip netns del "$ns"
	grep -o " $work/engine[^ ]*" /proc/mounts | sort -r | xargs -r umount -l
	find /sys/fs/cgroup -depth -type d -path "*/$ns*" -exec rmdir {} + 2>/dev/null
	end
}
trap leave EXIT

mkdir -p "$work/engine"
echo "{\"cgroup-parent\": \"/$ns\"}" >"$work/daemon.json"
outside=$KCHAOS
cat >"$work/kchaos" <<END
#!/bin/sh
exec nsenter --net=/run/netns/$ns -- $KCHAOS "\$@"
END
chmod +x "$work/kchaos"
within ip link set lo up
if ! docker save "$image" "$("$top/compose/image/helper.sh" --print)" -o "$work/image.tar"; then
	not_ok "the image $image is here"
	exit
fi
export DOCKER_HOST=unix://$work/engine.sock
KCHAOS=$work/kchaos
start_engine && docker load -qi "$work/image.tar" >/dev/null
check "an engine of our own answers" test -n "$(docker images -q "$image")"
rm -f "$work/image.tar"
