#!/bin/bash
# Why each window was one, on a real cluster: the active controller is killed among combined nodes.
# Covers: src/runner/observe/ src/runner/load/drivers/request src/runner/load/drivers/prober
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/verdicts/reasons_lib.sh
. "$here/reasons_lib.sh"

run kill "$here/reasons-kill.yaml"
check "a run in which the controller is killed" is "$rc" 0 kill
gone=$(dead kill 0)
check "writes to all replicas waited for a leader, or for the dead node in the ISR" \
	among kill checkout '.*' "no leader" "dead node in the ISR"
check "the evidence names the node, its death and the end of it" \
	told kill checkout '.*' "$gone \(kill at \+[0-9.]+ s\) was (in the ISR|the leader) of payments/[0-2] until \+[0-9.]+ s"
check "the election is told beside it" told kill checkout '.*' 'the quorum had no leader from \+[0-9.]+ s until \+[0-9.]+ s'
check "writes to the leader alone waited for a leader only" among kill fire-hose '.*' "no leader"
check "readers waited for the same as writers" among kill ledger '.*' "no leader" "dead node in the ISR"
check "the dead broker answered nothing" among kill tools "$gone" "node down"
check "the group waited for its coordinator, or its commits for the dead node" \
	among kill desk '.*' "coordinator gone" "dead node in the ISR"
check "reasons make up windows, and have evidence" sound kill
cp "$work/kill/results.json" "$work/first.json"
"$KCHAOS" analyse -q "$work/kill" >/dev/null
check "the same run gives the same reasons" cmp "$work/first.json" "$work/kill/results.json"
live check "nothing of it is left" nothing_left
