#!/bin/bash
# run.sh - the tests on several hosts: makes the bed (bed.sh), runs bed_test.sh in it, and every test_*.sh in one with three managers, takes it
# down, also when interrupted, and ends in one line "N passed, N failed". Needs root.
# run.sh SCRIPT runs only this one.
set -uo pipefail
cd "$(dirname "$0")/../../.." || exit 3
compose/host/packages.sh engine hosts || exit
compose/host/engine.sh || exit
trap 'tests/live/hosts/bed.sh down' EXIT
managers=1
[[ ${1:-} != */test_*.sh ]] || managers=3
tests/live/hosts/bed.sh up --managers "$managers" || exit
tests/run.sh "${1:-hosts}" ${1:+tests/live/hosts/leave.sh}
