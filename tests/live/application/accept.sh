#!/bin/bash
# A program that duplicates records passes a scenario that accepts this finding.
# Covers: src/runner/scenario/accept
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

libraries=$(live "$top/tests/data/applications/libraries.sh" ${LIBRARIES:+"$LIBRARIES"}) || exit 3
export PYTHONPATH=$libraries/python

cat >"$work/meter.py" <<'PY'
import os, time, uuid
from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"], "enable.idempotence": False})
while True:
    producer.produce("readings", uuid.uuid4().hex)
    producer.poll(0)
    time.sleep(0.1)
PY
cat >"$work/known.yaml" <<YAML
name: known
cluster: {compose: $top/compose/combined-1.yaml}
capture: true
accept:
  - {finding: no-idempotence, service: 'meter', reason: SHOP-12}
  - {finding: acks-1, service: 'meter'}
topics: {readings: {partitions: 1, replication: 1}}
workloads:
  meter: {program: python3 $work/meter.py}
phases:
  - {name: before, for: 4s}
  - {name: lost, do: [lose-responses: {node: leader of readings/0, for: 2s}], for: 8s}
expect: [recovered: all, lost: 0, duplicated: 0]
YAML

run known "$work/known.yaml"
check "the run passes" is "$rc" 0 known
check "its duplicates are accepted" test "$(field known '[x["accepted"] for x in r["expectations"]]')" = "[False, False, True]"
check "the other item is pointed out" test "$(field known '[x["state"] for x in r["application"]["accept"]]')" = "['found', 'not-found']"
check "the screen has the reason" grep -q SHOP-12 "$work/known.out"
live check "nothing is left" nothing_left
