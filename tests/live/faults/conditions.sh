#!/bin/bash
# `until` and `wait` take the same conditions, and a phase that kills a node lasts until its failover is over.
# Covers: src/model/plan/condition src/runner/run/waits src/runner/fault/chain src/runner/scenario/phase_waits
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

phase_end() { grep "\"event\":\"phase\",\"phase\":$1,\"begin\":false" "$work/run/events.jsonl"; }

run run "$here/conditions.yaml"
live check "it passes" is "$rc" 0 run
check "no action has failed" test "$(field run '[a["failed"] for a in r["actions"]].count(False)')" = 5
check "a phase waits for a reassignment" grep -q '"fact":"until"' <(phase_end 0)
check "a phase with a kill outlasts its 'for' many times" test "$(field run 'r["phases"][1]["end_ns"] - r["actions"][1]["done_ns"] > 10 * 100e6')" = True
check "a wait for clients sees them served for late_after" test "$(field run 'r["actions"][4]["done_ns"] - r["actions"][4]["requested_ns"] >= 1e9')" = True
live check "nothing is left" nothing_left
