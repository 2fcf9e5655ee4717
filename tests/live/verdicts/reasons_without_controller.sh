#!/bin/bash
# Why each window was one, on a real cluster: the only controller is killed, and then a broker.
# Covers: src/runner/observe/probe src/runner/load/drivers/request
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/verdicts/reasons_lib.sh
. "$here/reasons_lib.sh"

run controller "$here/long-reasons.yaml"
check "a run in which the only controller is killed, and a broker" is "$rc" 0 controller
gone=$(dead controller 1)
check "without a quorum nobody takes the dead broker out" among controller checkout '.*' "no quorum"
check "that it leads by the metadata is told, too" \
	told controller fire-hose payments/0 "$gone \(kill at \+[0-9.]+ s\) was the leader of payments/0 .*"
check "and that it is in sync by them" \
	told controller checkout 'payments/[12]' "$gone \(kill at \+[0-9.]+ s\) was in the ISR of payments/[12] .*"
check "changes to topics waited for the controller" among controller office '.*' "no quorum"
check "so did the questions about the quorum" among controller tools "(?!$gone).*" "no quorum"
check "metadata were missed of the dead broker alone" among controller watchman "$gone" "node down"
check "reasons make up windows" sound controller
live check "nothing of it is left" nothing_left
