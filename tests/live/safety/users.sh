#!/bin/bash
# Two users of one engine, and another machine: a cluster on which a run is under way is neither removed nor healed
# by others, and who removes it with --force ends the run. On an engine of the test's own.
# Covers: src/runner/cluster/docker_lock
set -uo pipefail
# shellcheck source=tests/live/safety/own_engine.sh
. "$(dirname "$0")/own_engine.sh"

user=kchaos$$
useradd --no-create-home --shell /bin/sh "$user" || skip_all "a second user cannot be made here"
trap 'userdel "$user"; leave' EXIT
chmod 711 "$work"
install -m 755 "$outside" "$work/theirs"
install -d -o "$user" "$work/home"
chown "$user" "$work/engine.sock" # root may use it all the same

# as_user ARGS... : kchaos of the second user, with undo journals of its own
as_user() {
	(cd / && runuser -u "$user" -- env HOME="$work/home" XDG_STATE_HOME="$work/home" "$work/theirs" "$@") \
		>"$work/user.out" 2>"$work/user.err"
}

# elsewhere ARGS... : kchaos on a machine of another name, which sees none of our processes
elsewhere() {
	XDG_STATE_HOME=$work/elsewhere unshare --uts --pid --fork --mount-proc sh -c 'hostname elsewhere && exec "$@"' sh \
		"$outside" "$@" >"$work/user.out" 2>"$work/user.err"
}

# refused CODE TEXT COMMAND... : it ends with that code, and says so
refused() {
	local code=$1 text=$2 got
	shift 2
	"$@"
	got=$?
	[ "$got" = "$code" ] && grep -qF -- "$text" "$work/user.err" && return 0
	echo "# exit code $got instead of $code: $(cat "$work/user.out" "$work/user.err")"
	return 1
}
nodes() { docker ps -q --filter "label=io.kchaos.project=$project" --filter label=io.kchaos.role=node | wc -l; }

begin shared
check "a run gets to its first phase" reaches shared "phase 1/3"
whose="in use by $(id -un)@$(hostname) (process $pid, since "
check "another user's 'down' without a name does not mean it" refused 2 "$project (of $(id -un)@$(hostname))" as_user down
check "nor does 'heal'" refused 2 "$project (of $(id -un)@$(hostname))" as_user heal
check "'down' with its name says whose run it is" refused 3 "$whose" as_user down "$project"
check "and where it is recorded" grep -qF "run directory $work/shared" "$work/user.err"
check "so does 'heal'" refused 3 "$whose" as_user heal "$project"
check "from another machine, too" refused 3 "$whose" elsewhere down "$project"
same_user() { "$KCHAOS" "$@" >"$work/user.out" 2>"$work/user.err"; }
check "and the same user's own" refused 3 "$whose" same_user down "$project"
check "no node was touched" test "$(nodes)" = 3
check "with --force it is removed" as_user down --force "$project"
begun=$SECONDS
wait "$pid"
check "the run ends by itself, inconclusive" is "$?" 4 shared
check "within seconds" test $((SECONDS - begun)) -le 30
check "and says why" grep -q 'K514' "$work/shared.err"
check "nothing is left" clean

# always_locked : from now until the watchdog has ended, somebody has the cluster's lock, whenever it is looked for
always_locked() {
	local seen=0
	while [ "$(watchdogs)" != 0 ]; do
		if [ -z "$(docker ps -q --filter "label=io.kchaos.project=$project" --filter label=io.kchaos.role=lock)" ]; then
			sleep 0.5 # it gives the lock back last of all
			[ "$(watchdogs)" != 0 ] || break
			echo "# after $seen looks nobody had it"
			return 1
		fi
		seen=$((seen + 1))
	done
	[ "$seen" -gt 3 ]
}

begin killed
check "another run has a node stopped" reaches killed "stop kafka2: effective"
kill -KILL "$pid"
wait "$pid" 2>/dev/null
check "it is in use as long as the watchdog of a killed run works" always_locked
check "and nothing is left" clean

begin kept --keep
check "a third run gets to its first phase" reaches kept "phase 1/3"
kill -KILL "$pid"
wait "$pid" 2>/dev/null
check "what its watchdog left running can be removed by name by others" as_user down "$project"
check "the watchdog has ended" watchdog_ends
check "and nothing is left" clean
