# kept_lib.sh - shared by the tests on kept runs: the program, a scratch folder `work`, TAP lines, and `bad` as their exit
# code. Sourced; it changes to the top of the repository.
# shellcheck shell=bash disable=SC2034
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit 3
KCHAOS=${KCHAOS:-$PWD/build/release/kchaos}
[ -x "$KCHAOS" ] || { echo "not ok - there is no program $KCHAOS"; exit 1; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
bad=0

check() { # WHAT COMMAND...
	local what=$1
	shift
	if "$@"; then echo "ok - $what"; else echo "not ok - $what"; bad=1; fi
}
