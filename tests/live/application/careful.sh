#!/bin/bash
# `kchaos check` with its default options passes four applications that follow the manuals of their client libraries.
# APPS chooses some. SLOW=1 halves the speed of two cores. Needs Maven, a JDK, npm and Go.
# Covers: src/application/cli/cmd_check src/application/run/client_waits src/application/analyse/clients/ tests/data/applications/careful/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/application/frameworks_lib.sh
. "$here/frameworks_lib.sh"
live "$top/compose/image/helper.sh" || exit 3

is_slow() { [ "${SLOW:-0}" = 1 ]; }

# check_careful NAME LIBRARY
check_careful() {
	local status
	"$top/tests/data/applications/careful/prepare.sh" "$2" "$work/$1-project" || exit 3
	if is_slow; then start_loops 2; fi
	check_project "$1" --url http://api:8080/orders --body '{"id": "{id}"}'
	status=$?
	if is_slow; then stop_loops; fi
	return "$status"
}

invoices() { field "$1" 'sum(s["found"] for a in r["arrivals"] for s in a["stages"] if s["name"] == "table invoices" and s["observed"])'; }

for library in ${APPS:-python java kafkajs franz-go}; do
	name=$library
	if is_slow; then name+=-slow; fi
	if is_live && [ "$library" = franz-go ] && ! command -v go >/dev/null; then
		skip "$name" "Go is not installed"
		continue
	fi
	record "$name" check_careful "$name" "$library"
	check "$name: it passes" is "$rc" 0 "$name"
	found=$(invoices "$name")
	check "$name: ${found:-no} ids were followed into the table" test "${found:-0}" -gt 0
	live check "$name: nothing is left" nothing_left
done
