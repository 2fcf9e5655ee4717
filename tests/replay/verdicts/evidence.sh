#!/bin/bash
# Causes and fixes follow what a run has observed. These runs imitate public reports.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

screen_of() {
	unpack "$1"
	screen=$("$KCHAOS" report --format short "$work/$1" | tr -s ' \n' ' ')
}
says() { grep -q -- "$1" <<<"$screen"; }
lacks() { test -z "$(grep -o -- "$1" <<<"$screen")"; }

screen_of connect-task-dies
check "a task that dies in a living worker is quoted, with its root" says 'Log: .*until manually restarted.*caused by: java.net.ConnectException'
check "its fix is in the terms of Connect" says 'Fix: Connect does not start a failed task again'
check "a group whose name was masked is still the group of its member" lacks 'group connect-to-store: '
exit $bad
