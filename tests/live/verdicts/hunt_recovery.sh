#!/bin/bash
# A hunt names the client that does not recover, and spends no time on the episodes after that.
# Covers: src/hunt/outcome src/hunt/cli/hunt_runs
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

cd "$work" || exit 3
sed "s#\.\./\.\./\.\./\.\.#$top#" "$here/hunts/stuck.yaml" >stuck.yaml
recorded+=(stuck)
"$KCHAOS" hunt stuck.yaml --project "$project" -o stuck --seed 1 --shrink 1s >stuck.out 2>stuck.err
check "a failure is found" is $? 1 stuck
check "it names the reader" grep -q 'FOUND reader did not recover within 90 s' stuck.out
check "further episodes were planned" grep -q 'name: episode 2' stuck/2/scenario.yaml
check "only one recovery was waited for" test "$(grep -c K619 stuck.err)" = 1
check "only its episode counts" grep -qE '^episodes +1,' stuck.out
check "nothing is left" nothing_left
