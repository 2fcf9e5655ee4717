#!/bin/bash
# What `kchaos init --template $FIXTURE` writes, run by real pytest or Maven: the example, and the life of the clusters.
# Covers: src/fixtures/ src/cli/commands/init_fixture src/cli/commands/cmd_do
# shellcheck disable=SC2317 # functions are called by their names
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
fixture=${FIXTURE:-pytest}
export KCHAOS

prepare_pytest() {
	PYTHONPATH=$("$top/tests/data/applications/libraries.sh" "" pytest)/pytest || return
	export PYTHONPATH
	runner=(python3 -m pytest)
	example=(test_failover.py)
	in_turn=(-vv -k 'not hangs')
	side_by_side=(-k hangs -n 2 --max-worker-restart 0)
	summary=' 4 passed, 2 deselected, 1 error '
	culprit='^ERROR .*test_step2.* kchaos do heal ended with exit code 3'
	cp "$here/fixtures/test_lifecycle.py" .
}

prepare_junit() {
	"$top/compose/host/packages.sh" java || return
	runner=(mvn -B test)
	example=(-Dtest=FailoverTest)
	in_turn=('-Dtest=FailoverTest,LifecycleTest#step*')
	side_by_side=('-Dtest=LifecycleTest#hangs' -Djunit.jupiter.execution.parallel.{enabled=true,config.strategy=fixed,config.fixed.parallelism=2})
	summary='Tests run: 4, Failures: 0, Errors: 1, Skipped: 0'
	culprit='step2.*Kchaos.* kchaos do heal ended with exit code 3'
	cp "$here/fixtures/LifecycleTest.java" src/test/java/kchaos/
}

# tests NAME ARGS... : runs tests, with their output in $work/NAME.out
tests() { timeout 400 "${runner[@]}" "${@:2}" >"$work/$1.out" 2>&1; }

# said NAME PATTERN
said() { grep -qE "$2" "$work/$1.out" || { tail -n 60 "$work/$1.out" | awk '{ print "# " $0 }' && false; }; }

# The tests write their project and their process into `seen`.
projects() { cut -d ' ' -f 1 seen; }

all_removed() {
	local project
	[ -s seen ] || return
	for project in $(projects); do
		nothing_left || return
	done
}

no_process() { ! pgrep -f -- "--project ($(projects | paste -sd '|'))"; }

have_begun() { [ "$(wc -l <seen)" = 2 ]; }

# soon COMMAND... : it succeeds within two minutes
soon() {
	local until=$((SECONDS + 120))
	until "$@" >/dev/null || ((SECONDS > until)); do sleep 0.5; done
	"$@"
}

"$KCHAOS" init -q "$work/my tests" --template "$fixture" && cd "$work/my tests" && "prepare_$fixture" || exit 3

KCHAOS=$work/missing tests no-kchaos "${example[@]}"
check "without kchaos, a test says how to name it" said no-kchaos "cannot run '$work/missing': put kchaos on the PATH"
DOCKER_HOST=unix://$work/missing.sock tests no-docker "${example[@]}"
check "without Docker, it has the message of kchaos" said no-docker 'ended with exit code 3: .*missing.sock'

: >seen
tests in-turn "${in_turn[@]}"
check "the tests end by themselves" test $? = 1
check "the example passes, and faults are healed for the next test" said in-turn "$summary"
check "a failed heal is an error of the test before it" said in-turn "$culprit"
check "the cluster is reused until then, and replaced afterwards" test "$(projects | uniq -c | awk '{ print $1 }' | xargs)" = "2 1"
check "nothing is left when the tests have ended" all_removed
check "not even a process" soon no_process

: >seen
tests side-by-side "${side_by_side[@]}" &
check "two tests run side by side" soon have_begun
check "each on a cluster of its own" test "$(projects | sort -u | wc -l)" = 2
cut -d ' ' -f 2 seen | sort -u | xargs -r kill -KILL
wait
check "nothing is left after SIGKILL of the tests" soon all_removed
check "not even a process" soon no_process
