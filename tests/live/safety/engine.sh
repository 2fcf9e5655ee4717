#!/bin/bash
# The engine is restarted, or goes away, in the middle of a run: no pass comes of it, kchaos says what is
# to be done, and nothing is left in the end. It is an engine of the test's own.
# Covers: src/docker/engine src/docker/streams src/runner/fault/heal
set -uo pipefail
# shellcheck source=tests/live/safety/own_engine.sh
. "$(dirname "$0")/own_engine.sh"

# ends NAME SECONDS : the run ends by itself within so long; sets rc
ends() {
	for _ in $(seq "$2"); do
		kill -0 "$pid" 2>/dev/null || break
		sleep 1
	done
	kill -0 "$pid" 2>/dev/null && echo "# it goes on and on: $(where "$1")" && return 1
	wait "$pid"
	rc=$?
}

# restarted NAME SIGNAL TEXT : the engine is restarted when the run says so. A cluster that went down
# with it may take its time to come back in sync; then Ctrl-C is the end of it.
restarted() {
	begin "$1"
	reaches "$1" "$3" || return 1
	stop_engine "$2"
	start_engine || return 1
	if ! ends "$1" 60; then
		kill -INT "$pid"
		ends "$1" 60 || return 1
	fi
	echo "# ended with $rc: $(tail -n 1 "$work/$1.err")"
	"$KCHAOS" down -q "$project" # the run may have to say that it could not
	[ "$rc" != 0 ] && watchdog_ends && clean && judged "$1"
}
point "the engine is restarted while the load runs" restarted term1 TERM "phase 1/3"
point "it crashes and comes back while nodes are down" restarted kill1 KILL "kill kafka3: effective"

# gone NAME TEXT : the engine stays away for longer than is waited for, and comes back later; sets healed
gone() {
	begin "$1"
	reaches "$1" "$2" || return 1
	stop_engine KILL
	ends "$1" 90 || return 1
	echo "# ended with $rc: $(tail -n 1 "$work/$1.err")"
	is "$rc" 3 "$1" || return 1
	grep -q "kchaos heal $project.*kchaos down $project" "$work/$1.err" || return 1
	start_engine || return 1
	"$KCHAOS" heal "$project" >"$work/heal.out" 2>&1
	healed=$?
	sed 's/^/# heal: /' "$work/heal.out"
	"$KCHAOS" down -q "$project" || return 1
	clean && judged "$1"
}
gone_before_faults() { gone gone1 "phase 1/3" && test "$healed" = 0; }
# The engine took nodes with it that nobody else is to start again, and without a quorum a topic's config
# cannot be set back: heal may have to say so.
gone_among_faults() { gone gone2 "kill kafka3: effective" && { test "$healed" = 0 || grep -q retention.ms "$work/heal.out"; }; }
point "the engine is away for more than 10 s: exit 3, then heal and down" gone_before_faults
point "the same while nodes are hurt" gone_among_faults

# killed_meanwhile NAME : kchaos dies while the engine is away; the watchdog waits for it
killed_meanwhile() {
	begin "$1"
	reaches "$1" "stop kafka2: requested" || return 1
	stop_engine KILL
	kill -KILL "$pid"
	wait "$pid" 2>/dev/null
	sleep 4
	start_engine || return 1
	if watchdog_ends && clean && judged "$1"; then return 0; fi
	say "$1"
}
point "kchaos is killed while the engine is away" killed_meanwhile gone3
summary "engine"
