#!/bin/bash
# `kchaos check -- COMMAND` in a folder without a Compose file: a program that knows one broker (--try-bootstrap), and one without traffic.
# Covers: src/application/cli/cmd_check src/runner/load/drivers/program
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

libraries=$(live "$top/tests/data/applications/libraries.sh" ${LIBRARIES:+"$LIBRARIES"}) || exit 3
export PYTHONPATH=$libraries/python
mkdir "$work/folder"
cd "$work/folder" || exit 3
ln -s "$top/compose" compose

cat >producer.py <<'PY'
import os, time, uuid
from confluent_kafka import Producer

first = os.environ["KCHAOS_BOOTSTRAP"].split(",")[0]
producer = Producer({"bootstrap.servers": first, "enable.idempotence": True, "reconnect.backoff.max.ms": 1000})
while True:
    producer.produce("readings", uuid.uuid4().hex)
    producer.poll(0)
    time.sleep(0.1)
PY

check_program() {
	local name=$1
	shift
	"$KCHAOS" check --project "$project" -o "$work/$name" --try-bootstrap -- "$@" >"$work/$name.out" 2>"$work/$name.err"
}

record one-server check_program one-server python3 producer.py
check "a program with one bootstrap server fails" is "$rc" 1 one-server
check "that is its only problem" \
	test "$(field one-server '[p["kind"] for c in r["application"]["clients"] for p in c["problems"]]')" = "['one-bootstrap']"

record idle check_program idle sleep 600
check "a program without traffic is inconclusive" is "$rc" 4 idle
check "the verdict says how to give it some" grep -q -e '--url' "$work/idle.out"
check "no fault was injected" test "$(field idle 'len(r["actions"])')" = 0
live check "nothing is left" nothing_left
