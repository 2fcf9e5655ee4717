#!/bin/bash
# Causes and fixes follow what a run has observed.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

# shellcheck disable=SC2119
kept_runs
check "each cause and fix meets its conditions, and less evidence gives no other cause" \
	python3 tests/replay/verdicts/evidence.py "$kept" "${reports[@]##*/}"

screen_of() {
	unpack "$1"
	screen=$("$KCHAOS" report --format short "$work/$1" | tr -s ' \n' ' ')
}

screen_of connect-task-dies
check "a task that dies in a living worker is quoted, with its root" grep -q 'Log: .*until manually restarted.*caused by: java.net.ConnectException' <<<"$screen"
check "its fix is in the terms of Connect" grep -q 'Fix: Connect never starts a failed task again' <<<"$screen"
check "a group whose name was masked is still the group of its member" grep -qv 'group connect-to-store: ' <<<"$screen"

screen_of mirror-pauses
check "ids that may wait in another Kafka are not lost" grep -q "INCONCLUSIVE" <<<"$screen"
check "and their writer gets no fix" grep -qv 'Fix: ' <<<"$screen"

screen_of health-one-replica
check "a partition with one replica needs another one" grep -q 'Fix: .*replication.factor=2' <<<"$screen"
check "and no unclean election" grep -qv unclean <<<"$screen"

screen_of pool-two-kills
check "an id is lost with the kill of its own reader, although the other one was killed later" grep -q '1 lost by first: commit before processing' <<<"$screen"
check "the screen says the observation" grep -q "Seen: its group had committed them, without a result, when it ended in 'killed in a backlog'" <<<"$screen"
check "a lost connection to a broker is not quoted" grep -qv 'Log: ' <<<"$screen"

screen_of worker-without-input
check "a worker whose input has dried up is not blamed" grep -q 'FAIL api.py: crash ✗' <<<"$screen"
check "nor said to be gone" grep -qv "worker.py: [^:]*did not come back" <<<"$screen"

screen_of live-causes-slow-start
check "a broker that is killed while it loads its logs is quoted at that" grep -q 'it was still starting, .* after its start; its log says: .*Loading logs from' <<<"$screen"

screen_of two-reasons
check "the shorter reason of an outage gets its fix, too" grep -q 'Fix: .*offsets.topic.replication.factor.*Fix: .*session.timeout.ms' <<<"$screen"

screen_of thread-dies
check "an exception that ends a thread is quoted, although it names a broker" grep -q 'Log: SocketDisconnectedError' <<<"$screen"

screen_of new-group-each-start
check "a reader that works in a new group is not gone" grep -q 'INCONCLUSIVE .*give it a fixed group.id' <<<"$screen"

screen_of near-limit-short-outage
check "one short outage does not explain a load that is late throughout" grep -q 'Fix: add brokers or bandwidth' <<<"$screen"
check "and gets no fix" grep -qv 'backoff of followers' <<<"$screen"
exit $bad
