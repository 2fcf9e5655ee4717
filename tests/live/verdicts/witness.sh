#!/bin/bash
# The recorded controller timeline against an independent witness that asks the same controllers
# beside it.
# Covers: src/runner/observe/probe src/runner/observe/observer scenarios/controller-outage.yaml
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

run_beside_witness() {
	local status
	begin ctl ../../../scenarios/controller-outage.yaml
	python3 "$here/witness.py" "$work/ctl" "$pid" >"$work/seen" &
	wait "$pid"
	status=$?
	wait $!
	witness ctl "$work/seen"
	return "$status"
}

record ctl run_beside_witness
check "controller-outage passes" is "$rc" 0 ctl
live check "nothing of it is left" nothing_left
compare=$(python3 "$here/witness.py" --compare "$work/ctl" "$work/ctl/witness/seen")
echo "$compare" | grep '^#'
check "kchaos and the witness saw the same controllers in the same order" \
	test "$(echo "$compare" | tail -n 1)" = same
