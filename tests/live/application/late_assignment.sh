#!/bin/bash
# A group that has a member, but gets its partition long after the fault or never, does not pass as one without a stall.
# Covers: src/runner/analyse/programs/unassigned
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

libraries=$(live "$top/tests/data/applications/libraries.sh") || exit 1
export PYTHONPATH=$libraries/python

verdicts_of() { field "$1" '" ".join(x["verdict"] for x in r["expectations"])'; }
screen_has() { grep -q "$2" <(tr -s ' \n' ' ' <"$work/$1.out"); }

cat >"$work/reader.py" <<'PY'
import contextlib, os, sys
from confluent_kafka import Consumer, KafkaException, TopicPartition

group, topic = sys.argv[1:]
client = Consumer({"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"], "group.id": group, "log_level": 0,
                   "auto.offset.reset": "earliest", "auto.commit.interval.ms": 500})
# By its commit, the group exists without a member.
while group == "second" and not os.path.exists("second"):
    with contextlib.suppress(KafkaException):
        client.commit(offsets=[TopicPartition(topic, 0, 0)], asynchronous=False)
    client.poll(0.5)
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
verdicts=$(verdicts_of late)
check "only the limits that the time decides are inconclusive: $verdicts" test "$verdicts" = "pass inconclusive inconclusive pass"
check "the screen names the cause" screen_has late 'a partition was not assigned to it'

# With its defaults, the reader looks for new partitions every 5 minutes.
cat >"$work/added.yaml" <<YAML
name: added
cluster: {compose: "$top/compose/combined-3.yaml"}
topics: {orders: {partitions: 1}}
workloads:
  producer: {produce: orders, rate: 20/s, config: {topic.metadata.refresh.interval.ms: 1000}}
  unaware: {program: python3 reader.py unaware orders, role: consumer}
  second: {program: python3 reader.py second orders, role: consumer}
phases:
  - {name: steady, for: 8s}
  - {name: added, do: [add-partitions: {topic: orders, to: 2}], for: 5s, expect: [stalled: {group: second, at_most: 10s}]}
  - {name: second group, do: [command: touch $work/second], for: 15s}
expect:
  - stalled: {group: unaware, at_most: 10s}
  - lag: {group: unaware, records: 0, at: end}
  - stalled: {group: second, at_most: 10s}
  - lag: {group: second, records: 0, at: end}
YAML

run added "$work/added.yaml"
verdicts=$(verdicts_of added)
check "a phase before a group's first member, and a group that lacks a partition, do not pass: $verdicts" \
	test "$verdicts" = "inconclusive inconclusive inconclusive pass pass"
check "the screen names the partition as the cause" screen_has added 'a partition was not assigned to it'
check "the pass of the second group says what it covers" \
	grep -q 'measured only from its first member' <(field added 'r["expectations"][3]["observed"]')
check "the time before the partition was added stays observed" screen_has added 'group unaware [^?]'
live check "nothing is left" nothing_left
