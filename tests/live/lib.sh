# lib.sh - shared by the tests on a real cluster: a scratch folder, TAP lines, runs, "nothing is left".
# Sourced; the caller has set -uo pipefail. KCHAOS names the program.
#
# A script records runs (`run`, `record`) and then judges them. What needs the cluster itself is marked `live`.
#	REPLAY=1         takes kept runs instead of recording, and leaves out what is `live`
#	KEEP=DIR         gets the recorded runs of a script that has passed, under their names as kept runs
#	KEEP_FAILED=DIR  gets the runs and the output of a script that has failed
# shellcheck shell=bash disable=SC2034
top=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
here=$(cd "$(dirname "$0")" && pwd)
KCHAOS=${KCHAOS:-$top/build/release/kchaos}
work=$(mktemp -d)
export XDG_STATE_HOME=$work/state # a test's undo journals are its own
unset GITHUB_ACTIONS GITHUB_STEP_SUMMARY # a job that runs the tests is not to be told of their runs
failed=0
project=e2e-$$-$RANDOM
script=$(basename "$0" .sh)
recorded=()

is_live() { [ -z "${REPLAY:-}" ]; }

# No replay needs site-packages, with which Python takes three times as long to start.
is_live || python3() { command python3 -S "$@"; }

# live COMMAND... : not in a replay
live() { ! is_live || "$@"; }

# kept_name NAME : the name of the run $work/NAME among the kept runs
kept_name() {
	local name=live-$script-$1
	[[ $1 != run && $1 != "$script" ]] || name=live-$script
	echo "${name//_/-}"
}

keep_recorded() {
	local name
	mkdir -p "$KEEP"
	for name in "${recorded[@]}"; do
		[ ! -e "$work/$name" ] || mv -T --backup=numbered "$work/$name" "$KEEP/$(kept_name "$name")"
	done
}

keep_failed() {
	local file to=$KEEP_FAILED/$script-$$
	mkdir -p "$to"
	for file in "$work"/*; do
		if [[ -e $file/run.json || -e $file/1/run.json || $file == *.@(out|err) ]]; then cp -R "$file" "$to"; fi
	done
	rmdir "$to" 2>/dev/null || echo "# its runs are in $to"
}

# A build server may keep nothing but the end of the log, where the runner repeats these lines.
print_inconclusive() {
	local file name
	for file in "$work"/*/results.json; do
		name=$(basename "${file%/*}")
		[ "$(field "$name" 'r["verdict"]' 2>/dev/null)" = inconclusive ] || continue
		echo "# inconclusive: $name: $(field "$name" 'r["sentence"]')" \
			"$(grep -so 'overloaded: [^"]*' "$work/$name/events.jsonl")"
	done
}

end() {
	[ "$failed" = 0 ] || print_inconclusive
	live "$KCHAOS" down --force "$project" >/dev/null 2>&1
	if [ "$failed" = 0 ] && [ -n "${KEEP:-}" ]; then live keep_recorded; fi
	if [ "$failed" != 0 ] && [ -n "${KEEP_FAILED:-}" ]; then keep_failed; fi
	rm -rf "$work"
	[ "$failed" = 0 ] || exit 1
}
trap end EXIT

ok() { echo "ok - $*"; }
not_ok() {
	echo "not ok - $*"
	failed=1
}

# skip TEXT REASON : a test that cannot run here
skip() { echo "ok - $1 # SKIP $2"; }

# skip_all REASON : no test of this script can run here, which is no pass
skip_all() {
	skip "$script" "$1"
	exit 77
}

# check TEXT COMMAND... : one test
check() {
	local text=$1
	shift
	if "$@"; then ok "$text"; else not_ok "$text"; fi
}

# record NAME COMMAND... : COMMAND records the run $work/NAME, with its screen in $work/NAME.out; sets rc to its exit
# code. What others than kchaos have seen belongs into $work/NAME/witness/, so that it is kept with the run.
record() {
	recorded+=("$1")
	if is_live; then "${@:2}"; else replay "$1"; fi
	rc=$?
}

replay() {
	mkdir "$work/$1"
	tar -C "$work/$1" --strip-components=1 -xJf "$top/tests/data/runs/$(kept_name "$1").tar.xz" || exit 3
	"$KCHAOS" report "$work/$1" --format short >"$work/$1.out" 2>"$work/$1.err"
	"$KCHAOS" analyse -q "$work/$1" >/dev/null 2>>"$work/$1.err"
}

# run_live NAME ARGS... : kchaos run into $work/NAME, its output kept
run_live() { "$KCHAOS" run --project "$project" -o "$work/$1" "${@:2}" >"$work/$1.out" 2>"$work/$1.err"; }

# run_adopted NAME ARGS... : the same on the cluster that is there
run_adopted() { "$KCHAOS" run --adopt "$project" -o "$work/$1" "${@:2}" >"$work/$1.out" 2>"$work/$1.err"; }

# run NAME ARGS... : records a run on a new cluster; sets rc
run() { record "$1" run_live "$@"; }

# witness NAME FILE... : copies them to the run
witness() { mkdir -p "$work/$1/witness" && cp -R "${@:2}" "$work/$1/witness/"; }

# begin NAME SCENARIO : a run of $here/SCENARIO in the background, which a shell starts deaf to Ctrl-C; sets
# name and pid
begin() {
	name=$1
	env --default-signal=INT "$KCHAOS" run --project "$project" -o "$work/$name" "$here/$2" >"$work/$name.out" 2>"$work/$name.err" &
	pid=$!
}

# step ACTION N STEP : of the run begun last, the line of the N-th (from 1) such step of such actions
step() { grep "\"kind\":\"$1\",\"step\":\"$3\"" "$work/$name/events.jsonl" 2>/dev/null | sed -n "$2p"; }

# await ACTION N STEP : until it is there, at most for as long as a row of parts.txt may take
await() {
	local deadline=$((SECONDS + 420))
	while [ "$SECONDS" -lt "$deadline" ]; do
		[ -z "$(step "$@")" ] || return 0
		kill -0 "$pid" 2>/dev/null || break
		sleep 0.1
	done
	echo "# there is no $2. '$1 $3'"
	return 1
}

# is RC WANT NAME : the exit code, with the output shown when it is another
is() {
	[ "$1" = "$2" ] && return 0
	echo "# exit code $1 instead of $2; the last lines of its output:"
	tail -n 40 "$work/$3.out" "$work/$3.err" | sed 's/^/# /'
	return 1
}

# field RUN EXPRESSION : evaluates a Python expression over results.json, called r
field() {
	python3 -S -c 'import json,sys; r = json.load(open(sys.argv[1])); print(eval(sys.argv[2]))' \
		"$work/$1/results.json" "$2"
}

# bootstrap_of RUN : the published addresses of its brokers
bootstrap_of() {
	python3 -c 'import json, sys
print(",".join("127.0.0.1:%d" % n["broker"]["port"] for n in json.load(open(sys.argv[1]))["topology"]["nodes"]))' "$work/$1/run.json"
}

# cgroup_value CONTAINER V1-FILE V2-FILE : the kernel's own figure
cgroup_value() {
	local cgroups v1
	cgroups=$(cat "/proc/$(docker inspect -f '{{.State.Pid}}' "$1")/cgroup")
	v1=$(sed -nE "s/^[0-9]+:([a-z]+,)?${2%%.*}(,[a-z]+)?://p" <<<"$cgroups")
	if [ "$v1" ]; then
		cat "/sys/fs/cgroup/${2%%.*}$v1/$2"
	else
		cut -d ' ' -f 1 "/sys/fs/cgroup$(sed -n 's/^0:://p' <<<"$cgroups")/$3"
	fi
}

# start_loops N : busy programs, each in a session of its own like programs of other terminals; they end with the script
loops=()
start_loops() {
	for _ in $(seq "$1"); do
		# shellcheck disable=SC2016 # for that shell
		setsid sh -c 'while kill -0 "$1"; do :; done' loop $$ 2>/dev/null &
		loops+=($!)
	done
}

stop_loops() {
	kill "${loops[@]}"
	wait "${loops[@]}" 2>/dev/null
	loops=()
}

# watchdog_of PID : the process that watches a kchaos
watchdog_of() { pgrep -P "$1" -x kchaos-watchdog; }

# watchdogs : how many there are of our project. A dead kchaos is no longer the parent of its watchdog,
# but its command line is still the watchdog's.
watchdogs() {
	ps -eo stat=,comm=,args= | awk -v p="$project" '$1 !~ /^Z/ && $2 == "kchaos-watchdog" && index($0, p) { n++ } END { print n + 0 }'
}

# watchdog_ends : waits until none is left, for at most a minute
watchdog_ends() {
	for _ in $(seq 300); do
		[ "$(watchdogs)" != 0 ] || return 0
		sleep 0.2
	done
	echo "# the watchdog of $project is still there"
	return 1
}

# nothing_left : no container, network or volume of our project
nothing_left() {
	local left
	left=$(
		docker ps -aq --filter "label=com.docker.compose.project=$project"
		docker network ls -q --filter "label=com.docker.compose.project=$project"
		docker volume ls -q --filter "label=com.docker.compose.project=$project"
	)
	[ -z "$left" ] || echo "# left: $left"
	[ -z "$left" ]
}
