#!/bin/bash
# Causes and fixes follow what a run has observed. These runs imitate public reports.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

screen_of() {
	unpack "$1"
	screen=$("$KCHAOS" report --format short "$work/$1" | tr -s ' \n' ' ')
}

screen_of connect-task-dies
check "a task that dies in a living worker is quoted, with its root" grep -q 'Log: .*until manually restarted.*caused by: java.net.ConnectException' <<<"$screen"
check "its fix is in the terms of Connect" grep -q 'Fix: Connect does not start a failed task again' <<<"$screen"
check "a group whose name was masked is still the group of its member" grep -qv 'group connect-to-store: ' <<<"$screen"
exit $bad
