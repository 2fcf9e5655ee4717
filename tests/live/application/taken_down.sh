#!/bin/bash
# The time in which kchaos keeps a reader down does not count against it, but a reader that stays silent afterwards fails.
# Covers: src/application/analyse/clients/client_absences
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/application/stores_lib.sh
. "$here/stores_lib.sh"

# instead NAME PHASE : the scenario has this phase instead of its faults.
instead() { sed -i "/name: database fails/,/^\$/c\\  - $2" "$work/$1-project/databases.yaml"; }
came_back() { field "$1" '" ".join(c["name"] + ":" + c["came_back"] for c in r["application"]["clients"])'; }

live prepare_stores correct 'worker.py billing retry invoices' 'worker.py shipping retry letters'
live instead correct '{name: away, do: [stop: first, pause: second, wait: 12s, unpause: second, wait: 44s, start: first], until: {clients: served, timeout: 60s}}'
run correct "$work/correct-project/databases.yaml"
check "readers that were stopped for 56 s and paused for 12 s pass" is $rc 0 correct
check "both came back: $(came_back correct)" test "$(came_back correct)" = "first:yes second:yes"

live prepare_stores stuck 'stuck.py billing retry invoices' 'worker.py shipping retry letters'
live sed 's/^    record = consumer.poll(0.5)/    asked = time.time()\n&\n    time.sleep(999 * (time.time() - asked > 2))/; s/"auto.commit.interval.ms": 500/"enable.auto.commit": False/
	s/consumer.store_offsets(record)/consumer.commit(record)/; w '"$work/stuck-project/stuck.py" -n "$work/stuck-project/worker.py"
live instead stuck '{name: away, do: [pause: {node: [first, second], for: 3s}], for: 56s}'
run stuck "$work/stuck-project/databases.yaml"
check "a reader that hangs after a pause of 3 s fails" is $rc 1 stuck
check "it alone did not come back: $(came_back stuck)" test "$(came_back stuck)" = "first:no second:yes"
live check "nothing is left" nothing_left
