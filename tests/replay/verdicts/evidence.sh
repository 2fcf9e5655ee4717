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

screen_of mirror-pauses
check "ids that may wait in another Kafka are not lost" grep -q "INCONCLUSIVE" <<<"$screen"
check "and their writer gets no fix" grep -qv 'Fix: ' <<<"$screen"

screen_of health-one-replica
check "a partition with one replica needs another one" grep -q 'Fix: .*replication.factor=2' <<<"$screen"
check "and no unclean election" grep -qv unclean <<<"$screen"
exit $bad
