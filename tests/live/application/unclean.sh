#!/bin/bash
# A program's topic loses records in an unclean election, and no capture or id shows it. The truth is the program's own:
# the offsets that were acknowledged twice.
# Covers: src/external/run/run_user_data src/external/health/followed_topics
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/verdicts/screen_lib.sh
. "$top/tests/live/verdicts/screen_lib.sh"

libraries=$(live "$top/tests/data/applications/libraries.sh") || exit 1
export PYTHONPATH=$libraries/python

cat >"$work/writer.py" <<'PY'
import os, time
from confluent_kafka import Producer

client = Producer({"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"], "acks": "all", "log_level": 0})
with open("offsets", "w", buffering=1) as offsets:
    while True:
        client.produce("payments", "paid", on_delivery=lambda error, record: error or print(record.offset(), file=offsets))
        client.poll(0)
        time.sleep(0.05)
PY
cat >"$work/unclean.yaml" <<YAML
name: unclean
cluster: {compose: "$top/compose/combined-3.yaml"}
topics: {payments: {partitions: 1, replication: 2, config: {min.insync.replicas: 1}}}
workloads: {writer: {program: python3 $work/writer.py, role: producer}}
phases:
  - {name: traffic, until: {traffic: payments}}
  - {name: one replica is left, settle: false, do: [stop: {node: followers of payments/0, as: behind}], for: 8s}
  - name: it dies
    do:
      - kill: leader of payments/0
      - start: same as behind
      - wait: {quorum: present, timeout: 90s}
      - elect: {type: unclean, topic: payments, timeout: 60s}
    until: {traffic: payments, timeout: 60s}
  - {name: the offsets are given again, for: 12s}
expect: [lost: 0]
YAML

name=program
run $name "$work/unclean.yaml"
live witness $name "$work/offsets"
truth=$(sort -n "$work/$name/witness/offsets" | uniq -d | wc -l)
told=$(field $name 'sum(x["count"] for x in r["cluster"]["user_data"] if x["entry"] == "truncated")')
echo "# the program lost $truth records; kchaos says $told"
check "the run fails" is "$rc" 1 $name
check "it counts most of the lost records, and no more" test $((told <= truth && 2 * told > truth)) = 1
says 'records of payments lost when a leader came from outside the last ISR'
live check "nothing is left" nothing_left
