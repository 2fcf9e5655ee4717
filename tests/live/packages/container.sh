#!/bin/bash
# kchaos as a container that has the engine's socket and nothing else: minority-outage passes, with the run directory where
# it was started; Ctrl-C heals; when kchaos is killed its watchdog takes the cluster down before the container ends; when the
# container is killed, another one does. In no case anything is left. A container that goes on, as a job of CI does, has
# the networks afterwards that it had before.
# Covers: src/packaging/container src/cli/process/pid1 src/runner/cluster/docker_join src/docker/own_container
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
me=$project-kchaos
job=$project-job
trap 'docker rm -f "$me" "$job" >/dev/null 2>&1; end' EXIT
case ${DOCKER_HOST:-unix://} in
unix://*) ;;
*) skip_all "the engine is not on this machine, so it cannot mount a folder of it" ;;
esac
socket=${DOCKER_HOST:-unix:///var/run/docker.sock}
mkdir "$work/job"

env -u BUILD make -C "$top" container >"$work/make.log" 2>&1 || sed 's/^/# /' "$work/make.log"

# contained WORD... : kchaos there
contained() {
	docker run --rm --name "$me" "${more[@]}" -v "${socket#unix://}:/var/run/docker.sock" \
		-v "$work/job:/kchaos" -e KAFKA_IMAGE kchaos "$@"
}
more=()

# For lib.sh: the same command line, but the run directory as the container sees it.
KCHAOS_HERE=$KCHAOS
kchaos_there() {
	local word words=()
	for word; do words+=("${word/#$work\/job/\/kchaos}"); done
	contained "${words[@]}"
}
run() {
	local name=$1
	shift
	rm -rf "${work:?}/$name" "$work/job/$name"
	ln -s "$work/job/$name" "$work/$name" # lib.sh reads it there
	kchaos_there run --project "$project" -o "$work/job/$name" "$@" >"$work/$name.out" 2>"$work/$name.err"
	rc=$?
}

run pass minority-outage
check "minority-outage passes in a container" is "$rc" 0 pass
check "nothing of it is left" nothing_left
check "its directory is here" test -s "$work/job/pass/results.json"
check "and is read without a container" "$KCHAOS_HERE" analyse -q "$work/job/pass"
# reached NAME WHERE : the run spoke to its nodes there
reached() { python3 -c 'import json, sys; t = json.load(open(sys.argv[1]))["topology"]; print(json.dumps(t))' "$work/job/$1/run.json" | grep -q "$2"; }
check "it spoke to the nodes in their own network" reached pass ':9092\|"port": *9092'
no_journals() { [ -z "$(find "$work/job/.kchaos" -name '*.journal')" ]; }
check "no undo journal is left" no_journals

# What is interrupted below. Its Compose file is the image's.
sed 's|compose: .*/|compose: /usr/share/kchaos/compose/|' "$top/tests/live/safety/interrupt.yaml" >"$work/job/interrupt.yaml"

# begun NAME : waits until the cluster is hurt; the container's first process is $first
begun() {
	for _ in $(seq 600); do
		grep -qs '"step":"effective"' "$work/job/$1/events.jsonl" && return 0
		sleep 0.2
	done
	echo "# $1: no action within two minutes"
	sed 's/^/# /' "$work/$1.err"
	return 1
}

run interrupted interrupt.yaml &
check "a second run hurts its cluster" begun interrupted
docker kill -s INT "$me" >/dev/null
wait $!
check "a signal to the container interrupts kchaos" test -s "$work/job/interrupted/results.json"
check "and nothing is left" nothing_left

# The watchdog is no child of kchaos then: the first process waits for it.
run killed interrupt.yaml &
check "a third run hurts its cluster" begun killed
first=$(docker inspect -f '{{.State.Pid}}' "$me")
kill -9 "$(pgrep -P "$first" -x kchaos)"
wait $!
check "kchaos killed: its watchdog has taken the cluster down when the container ends" nothing_left
check "and has written so" test -s "$work/job/killed/watchdog.log"

run dead interrupt.yaml &
check "a fourth run hurts its cluster" begun dead
docker kill "$me" >/dev/null
wait $!
check "the container killed: the undo journal is here" test -n "$(find "$work/job/.kchaos" -name "$project.journal" -size +0)"
contained heal "$project" >"$work/heal.out" 2>&1
check "another container heals" test $? = 0
contained down "$project" >"$work/down.out" 2>&1
check "and takes the cluster down" nothing_left
check "no undo journal is left" no_journals

more=(--network host)
run host minority-outage
check "with --network host minority-outage passes, too" is "$rc" 0 host
check "at the published ports" reached host 127.0.0.1
check "nothing is left" nothing_left
more=()

# A job of CI: a container that was there before kchaos, and is there after it.
docker run -di --name "$job" --entrypoint /bin/sh -v "${socket#unix://}:/var/run/docker.sock" -v "$work/job:/kchaos" \
	-e KAFKA_IMAGE kchaos -c "read -r _" >/dev/null
in_job() { docker exec "$job" kchaos "$@"; }
networks() { docker inspect -f '{{range $name, $_ := .NetworkSettings.Networks}}{{$name}} {{end}}' "$job"; }
alone() { [ "$(networks)" = "bridge " ] || { echo "# it is in: $(networks)" && false; }; }

starts() { in_job up -q --project "$project" combined-3 >"$work/up.out"; }
check "a job starts a cluster" starts
check "and is in no network of it afterwards" alone
in_job status "$project" >"$work/status.out" 2>&1
check "it sees the nodes" test "$(grep -c 'answers' "$work/status.out")" = 3
in_job describe "$project" >"$work/describe.out" 2>&1
check "and their tables" grep -q kafka3 "$work/describe.out"
check "and has left again" alone

# Both processes at once, so that nobody tidies up: what they left is known to the next one.
in_job run --adopt "$project" -o /kchaos/adopted interrupt.yaml >"$work/adopted.out" 2>&1 &
check "a run on the cluster as it is" begun adopted
check "is in its network" test "$(networks)" != "bridge "
docker exec "$job" /bin/sh -c 'for p in /proc/[0-9]*; do p=${p#/proc/}; [ "$p" = 1 ] || [ "$p" = $$ ] || kill -9 "$p"; done'
wait $!
check "killed with its watchdog it stays there" test "$(networks)" != "bridge "
contained heal "$project" >"$work/job-heal.out" 2>&1
check "another container heals the cluster" test $? = 0
check "and the job is out of its network" alone
check "down removes the cluster" in_job down -q "$project"
check "nothing is left" nothing_left
check "no undo journal is left" no_journals
