#!/bin/bash
# A group that has a member, but gets its partition only long after the fault, does not pass as one without a stall.
# Covers: src/analyse/application/unassigned
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

libraries=$(live "$top/tests/data/applications/libraries.sh") || exit 1
export PYTHONPATH=$libraries/python

cat >"$work/reader.py" <<'PY'
import os, sys
from confluent_kafka import Consumer

group, topic = sys.argv[1:]
client = Consumer({"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"], "group.id": group, "log_level": 0,
                   "auto.offset.reset": "earliest", "auto.commit.interval.ms": 500})
client.subscribe([topic])
while not os.path.exists("go"):
    client.poll(0.1)
if topic != "orders":
    client.subscribe(["orders"])
while True:
    client.poll(0.1)
PY
cat >"$work/late.yaml" <<YAML
name: late
cluster: {compose: "$top/compose/combined-3.yaml"}
topics: {orders: {partitions: 1}, empty: {partitions: 1}}
workloads:
  producer: {produce: orders, rate: 10/s}
  prompt: {program: python3 reader.py prompt orders, role: consumer}
  late: {program: python3 reader.py late empty, role: consumer}
phases:
  - {name: steady, for: 5s}
  - {name: fault, do: [pause: {node: leader of orders/0, for: 1s}], for: 15s}
  - {name: subscribed, do: [command: touch $work/go], for: 6s}
expect:
  - stalled: {group: prompt, at_most: 10s}
  - stalled: {group: late, at_most: 10s}
  - lag: {group: late, records: 100}
  - stalled: {group: late, at_most: 60s}
YAML

run late "$work/late.yaml"
verdicts=$(field late '" ".join(x["verdict"] for x in r["expectations"])')
check "only the limits that the time decides are inconclusive: $verdicts" test "$verdicts" = "pass inconclusive inconclusive pass"
check "the screen names the cause" grep -q 'a partition was not assigned to it' <(tr -s ' \n' ' ' <"$work/late.out")
live check "nothing is left" nothing_left
