#!/bin/bash
# --program with scripts that name their own ports, miss the cluster, start late, or come back late or never.
# Covers: src/runner/run/program_reach src/runner/run/program_wait src/runner/run/environment src/cli/open/program_addresses
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

libraries=$("$top/tests/data/applications/libraries.sh" "$top/build/libraries" python) || exit 1
export PYTHONPATH=$libraries/python
cd "$work" || exit 1
cp "$top/tests/data/applications/student/resend.py" "$top/compose/combined-1.yaml" .
sed 's/KAFKA1_PORT/OWN_PORT/' combined-1.yaml >own.yaml
cat >steps.yaml <<'END'
name: steps
cluster: {compose: combined-1.yaml}
topics: {t: {partitions: 1, replication: 1}}
workloads: {w: {produce: t, rate: 5/s}}
phases:
  - {name: calm, until: {traffic: any, timeout: 30s}}
  - {name: late, do: [pause: {node: kafka1, for: 1s}, command: touch first], until: {served: w, timeout: 30s}}
  - {name: never, do: [command: touch second], until: {served: w, timeout: 8s}}
expect: [lost: 0]
END
cat >late.py <<'END'
import os
import time

from kafka import KafkaProducer

time.sleep(8)
PORT = 29191
producer = KafkaProducer(bootstrap_servers=f"localhost:{PORT}")
for mark, pause in (("first", 9), ("second", 600)):
    while not os.path.exists(mark):
        producer.send("ticks", b"tick")
        time.sleep(0.2)
    time.sleep(pause)
END
said() { grep -qE "$1" "$name.out" "$name.err" "$name/kchaos.log"; }
header_has() { tr -d ' \n' <"$name/run.json" | grep -qE "$1"; }
lacks() { [ -s "$2" ] && ! grep -qE "$1" "$2"; }

name=missed
run $name steps.yaml --compose own.yaml --program "python3 resend.py"
check "a script that misses the cluster ends the run" is "$rc" 3 $name
check "it is named before the start" said 'resend.py names localhost:39101.*K251'
check "and then with both addresses" said 'tried localhost:39101.*brokers are at 127.0.0.1:.*K565'
check "before the script gives up" test ! -s $name/logs/resend.py.program.log
check "and before the first phase" lacks '"phase"' $name/events.jsonl

name=late
run $name steps.yaml --program "python3 late.py" --create-topic ticks --set brokers:num.partitions=8 --lang ru
check "a slow script at a controller's default port passes" is "$rc" 0 $name
check "its topic has the brokers' partitions" said "created topic 'ticks' with 8 partitions"
check "a phase waits for it" said "waiting for your topic 'ticks'"
check "until it is back" lacks "phase 'late' waited" $name/events.jsonl
check "or until the timeout" grep -q "phase 'never' waited for your programs, but ticks" $name/events.jsonl
check "the run has its language" grep -q '<html lang="ru"' $name/report.html
check "and the version of Kafka" header_has '"kafkaversion":\{"text":"[0-9]+\.[0-9]+\.'
check "nothing is left" nothing_left
