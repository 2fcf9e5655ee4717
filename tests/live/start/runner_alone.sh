#!/bin/bash
# The scenario runner works without applications, external clusters and predictions: a program that is linked without
# their folders passes minority-outage. `make test-runner-alone` links it, and runs this script.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
KCHAOS=${KCHAOS%/*}/runner_alone

run minority "$top/scenarios/minority-outage.yaml"
check "minority-outage passes" is "$rc" 0 minority
check "results.json says pass" test "$(field minority 'r["verdict"]')" = pass
check "its report can be written again" "$KCHAOS" report "$work/minority" -o "$work/report.html"
check "nothing of it is left" nothing_left
