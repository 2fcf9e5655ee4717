#!/bin/bash
# Two workloads share a group and a group.instance.id. The fenced one does not read on while its successor hangs, and the
# successor has not skipped what the first had read.
# Covers: src/runner/load/drivers/librdkafka_consumer src/runner/analyse/common/records
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/verdicts/screen_lib.sh
. "$here/../verdicts/screen_lib.sh"

name=same-instance
run "$name" "$here/$name.yaml"
fails_by outage
says 'fenced'
says 'old, new unavailable for [^:]*client stopped: the client of new'
never_says 'cause was not found|did not hold'
never_says 'skipped by|never received'
check "nothing is left" nothing_left
