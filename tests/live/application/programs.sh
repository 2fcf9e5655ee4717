#!/bin/bash
# Programs and a service of the user as the only workloads, and their groups and topic as the brokers report them.
# Covers: src/runner/load/drivers/program src/runner/run/run_programs src/runner/observe/offset_
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

tools=$(live "$top/compose/image/helper.sh" --print) || exit 1
libraries=$(live "$top/tests/data/applications/libraries.sh") || exit 1
export PYTHONPATH=$libraries/python DB_PASSWORD=very-secret-word

cat >"$work/shop.py" <<'PY'
import os, signal, sys, time
from confluent_kafka import Consumer, Producer

config = {"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"], "client.id": sys.argv[1], "log_level": 0}
running, count = [True], 0
signal.signal(signal.SIGTERM, lambda *_: running.clear())
if sys.argv[1] == "producer":
    client = Producer({**config, "enable.idempotence": True})
    while running:
        client.produce("orders", str(count), key=str(count))
        count += 1
        client.poll(0)
        time.sleep(0.05)
    client.flush()
else:
    client = Consumer({**config, "group.id": sys.argv[1], "group.protocol": sys.argv[2], "auto.offset.reset": "earliest",
                       "auto.commit.interval.ms": 500})
    client.subscribe(["orders"])
    while running:
        if sys.argv[1] == "mailer" and os.path.exists("crash"):
            raise RuntimeError("no login with " + os.environ["DB_PASSWORD"] + " <b>")
        record = client.poll(0.1)
        count += bool(record and not record.error())
    client.close()
open(sys.argv[1] + ".count", "w").write(str(count))
PY
cat >"$work/compose.yaml" <<YAML
include: ["$top/compose/combined-3.yaml"]
services:
  ticker:
    image: "$tools"
    environment: {DB_PASSWORD: "\${DB_PASSWORD}"}
    command: [sh, -c, 'trap "echo flushed; exit 0" TERM; echo "to \$\$KCHAOS_BOOTSTRAP"; while :; do sleep 0.2; done']
YAML
cat >"$work/programs.yaml" <<'YAML'
name: programs
cluster: {compose: compose.yaml}
topics: {orders: {partitions: 1}}
workloads:
  producer: {program: python3 WORK/shop.py producer, role: producer}
  worker: {program: python3 WORK/shop.py worker classic, role: consumer}
  mailer: {program: python3 WORK/shop.py mailer consumer, role: consumer}
  setup: {program: echo done, finite: true}
  ticker: {service: ticker, role: producer}
phases:
  - {name: traffic, until: {traffic: orders}}
  - {name: ready, until: {caught_up: worker}}
  - {name: steady, for: 4s}
  - name: clients
    do: [pause-client: {workload: worker, for: 6s}, kill-client: {workload: ticker, for: 2s}, command: touch WORK/crash]
    for: 9s
    expect: [stalled: {group: worker, at_least: 4s}]
  - {name: leader, do: [kill: {node: leader of busiest partition, for: 15s}], for: 17s, expect: [stalled: {topic: orders, at_least: 4s}]}
  - {name: back, until: {nodes: in-sync}}
  - {name: coordinator, settle: false, do: [stop: coordinator of worker], until: {caught_up: worker}}
expect:
  - stalled: {topic: all, at_most: 90s}
  - lag: {group: worker, records: 0, at: end}
  - lag: {group: all, records: 0, at: end}
  - stalled: {group: mailer, at_most: 20s}
  - exited: 0
YAML
sed -i "s|WORK|$work|" "$work/programs.yaml"

run programs "$work/programs.yaml"
live witness programs "$work"/*.count
names() { grep -qF "$2" "$1" || { sed 's/^/# /' "$1" | head -n 60 && false; }; }
gives() { [ "$(field programs "$1")" = "$2" ] || { echo "# $(field programs "$1")" && false; }; }

check "the run fails" is "$rc" 1 programs
check "by the consumer that has crashed" gives '" ".join(x["verdict"] for x in r["expectations"])' "pass pass pass pass fail fail fail"
check "which is the only exit" gives '[(x["name"], x["exit_code"], x["cause"]) for x in r["exits"]]' \
	"[('mailer', 1, 'RuntimeError: no login with *** <b>')]"
check "the others came back" gives '[(x["name"], x["came_back"], x["drained"], x["clients"]) for x in r["watched"]]' \
	"[('orders', True, None, []), ('mailer', False, False, ['mailer']), ('worker', True, True, ['worker'])]"
check "the finite program has finished" gives '[x["name"] for x in r["programs"] if x["finished_ns"]]' "['setup']"
check "the producer could flush, and the consumer read everything" \
	test "$(cat "$work/programs/witness/worker.count")" -ge "$(cat "$work/programs/witness/producer.count")"
check "the service got the brokers" names "$work/programs/logs/ticker.log" 'to kafka1:'
check "and was stopped in order" names "$work/programs/logs/ticker.log" 'flushed'
check "the screen has the group's lane" names "$work/programs.out" 'group mailer  '
for format in text html md; do
	"$KCHAOS" report --format "$format" -o "$work/report.$format" "$work/programs" >/dev/null 2>&1
	check "$format has the group" names "$work/report.$format" 'it was not back yet when the run ended'
	check "$format has the program's last lines" names "$work/report.$format" 'Traceback'
done
check "the password is written nowhere" test -z "$(grep -rl very-secret-word "$work/programs" "$work"/report.*)"
live check "no program is left" test -z "$(pgrep -f "$work/shop.py")"
live check "nothing of the cluster is left" nothing_left
