#!/bin/bash
# Clients that fail themselves: killed, stopped, paused and started again, with each kind of consumer group.
# Covers: src/runner/fault/clients src/runner/load/client_switch src/runner/load/drivers/librdkafka_consumer
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

run run "$here/clients.yaml"
check "the run passes" is "$rc" 0 run
check "no action failed" test "$(field run 'sum(a["failed"] for a in r["actions"])')" = 0
"$KCHAOS" report "$work/run" >"$work/text"
# Records that a dead producer would have sent are not due, so none of them failed.
python3 - "$work/text" "$work/run/results.json" <<'PY' || not_ok "the record has all that is looked at"
import json
import re
import sys


def tell(ok: bool, text: str) -> None:
    print(("ok - " if ok else "not ok - ") + text)


def seconds(text: str) -> float:
    """Of "6.42 s" or "310 ms"."""
    number, unit = text.split()
    return float(number) / (1000 if unit == "ms" else 1)


report: str = open(sys.argv[1]).read()
run: dict = json.load(open(sys.argv[2]))
unread: dict[str, float] = {}
for group, how, time in re.findall(
    r"group (\w+),[^\n]*\n\s+client \d (\w+) at [^\n]*?unread for ([\d.]+ m?s)", report
):
    unread[group + " " + how] = seconds(time)
print("#", unread)
tell(5 < unread.get("eager killed", 0) < 30, "a killed member's partitions are unread until its session of 6 s ends")
tell(unread.get("static killed", 99) < 20, "a static member that returns reads on")
tell(unread.get("newer stopped", 99) < 30, "a stopped member hands its partitions over, with the new protocol")
checkout: dict = next(w for w in run["workloads"] if w["name"] == "checkout")
last: dict = checkout["phases"][2]
tell(last["rejected"] + last["unknown"] == 0, "nothing failed while the producer did not run")
tell(last["due"] < 60 * 8, "nothing was due meanwhile: %d records in 10 s" % last["due"])
PY
live check "nothing is left" nothing_left
