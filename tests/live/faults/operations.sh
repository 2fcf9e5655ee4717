#!/bin/bash
# Voters are removed and added, partitions added, and moves begun without waiting.
# Covers: src/runner/fault/voters src/runner/fault/add_partitions src/runner/fault/move src/runner/admin/admin_ compose/dynamic-3.yaml
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

# in_order KIND:STEP KIND:STEP : of the first such events
in_order() {
	python3 -c 'import json, sys
events = [json.loads(line) for line in open(sys.argv[1])]
a, b = (min(e["t"] for e in events if [e.get("kind"), e.get("step")] == x.split(":")) for x in sys.argv[2:])
sys.exit(a >= b)' "$work/run/events.jsonl" "$@"
}

begin run operations.yaml
check "add-partitions: takes effect" await add-partitions 1 effective
check "add-partitions: kcat sees them" grep -q 'with 3 partitions' <<<"$(kcat -b "$(bootstrap_of run)" -L -t orders)"
wait "$pid"
check "the run passes" is "$?" 0 run
check "remove-voter: two are left" grep -qE 'voters now [1-3],[1-3]([^,]|$)' <<<"$(step remove-voter 1 effective)"
check "add-voter: three again" grep -qE 'voters now [1-3],[1-3],[1-3]' <<<"$(step add-voter 1 effective)"
check "move: is complete while its target is frozen" in_order move:done pause:undone
check "wait: lasts until the target is back" in_order pause:undone wait:done
check "the last move is taken back" grep -q 'orders/0 moved back' "$work/run.err"
check "nothing is left" nothing_left
