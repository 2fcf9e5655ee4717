#!/bin/bash
# Waits and selectors on real clusters: no state from before the fault, no built-in default of Kafka, and a rolling
# restart that keeps the quorum.
# Covers: src/model/run/view src/runner/selector/condition src/runner/observe/probe_controller src/runner/fault/known_faults
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
cases=$here/run-loop

run stale "$cases/stale-until.yaml" --compose "$top/compose/combined-3.yaml"
check "the wait for a controller ends after the election" is "$rc" 0 stale

run quiet "$cases/quiet-controller.yaml" --compose "$top/compose/combined-1.yaml" --compose "$cases/quiet-controller.compose.yaml"
check "a controller that writes no metadata is active" is "$rc" 0 quiet

printf 'services:\n' >"$work/quiet.yaml"
printf '  kafka%d: {environment: {KAFKA_METADATA_MAX_IDLE_INTERVAL_MS: 0}}\n' 1 2 3 >>"$work/quiet.yaml"
sed 's/pause: controller/wait: 3s, partition: controller/' "$cases/stale-until.yaml" >"$work/cut.yaml"
run cut "$work/cut.yaml" --compose "$top/compose/combined-3.yaml" --compose "$work/quiet.yaml"
check "until it is cut off from the other voters" is "$rc" 0 cut

run roll "$cases/roll-controllers.yaml" --compose "$top/compose/dedicated-3c3b.yaml"
check "dedicated controllers are restarted one at a time" is "$rc" 0 roll
check "with one change of the leader" test "$(field roll 'r["controller_changes"]')" = 1
live check "nothing is left" nothing_left
