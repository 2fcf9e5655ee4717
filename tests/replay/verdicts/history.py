"""In every kept run, each finding about records has an example, and the checker agrees with its history."""
import json
import re
import subprocess
import sys
from collections import Counter

import kept
from histories import mistakes
from recording import Recording

ABOUT_RECORDS = ("lost", "duplicated", "reordered", "unaccounted", "torn_transactions", "aborted_visible", "not_exactly_once",
                 "dual_writes", "out_of_order", "redelivered", "rejected", "skipped", "vanished", "inconsistent_offsets", "nonmonotonic_polls")
COUNTED_AS = {"dual-write": "dual_writes", "out-of-order": "out_of_order", **dict.fromkeys(("no-idempotence", "sent-again", "processed-twice", "identical-copies"), "duplicated")}


def examples(results):
    # Offsets count the records of the user's topics, and know none of them.
    by_offsets = [x["topic"] for x in results["cluster"]["user_data"] if x["topic"] and x["count"]]
    for x in results["expectations"]:
        has_failed = x["kind"] in ABOUT_RECORDS and x["verdict"] == "fail" and "at least" not in x["expected"]
        if x["example"] or (has_failed and not any(topic in x["observed"] for topic in by_offsets)):
            yield x["kind"], x["example"]
    for client in (results.get("application") or {}).get("clients", []):
        for p in client["problems"]:
            if p["count"] or p["kind"] in ("dual-write", "out-of-order", "identical-copies"):
                yield COUNTED_AS.get(p["kind"], "lost"), p["example"]


def history(run, name):
    return json.loads(subprocess.check_output([kept.PROGRAM, "history", "--json", run, name]))["histories"][0]


def faults_of(run, seen):
    results = kept.results(run.name)
    found = dict.fromkeys(examples(results))
    recording = Recording(run) if found else None
    for kind, name in found:
        seen[kind] += 1
        yield from (f"{kind} {name}: {text}" for text in (mistakes(recording, history(run, name), kind) if name else ["no example"]))
    has_failed = any(x["example"] and x["verdict"] == "fail" and "at least" not in x["expected"] for x in results["expectations"])
    if has_failed and not re.search(r"^proof +kchaos history \S+$", kept.report(run.name, "en.short"), re.MULTILINE):
        yield "the screen lacks the command"


def unnoticed_changes():
    run = kept.run("live-planted-loss")
    recording, told = Recording(run), history(run, "hasty:305")
    for i, step in enumerate(told["steps"]):
        changed = {**step, "kind": "found"} if step["at_ns"] is None else {**step, "at_ns": step["at_ns"] - 1}
        if step["kind"] != "leader" and not mistakes(recording, {**told, "steps": [*told["steps"][:i], changed, *told["steps"][i + 1:]]}, "lost"):
            yield f"the checker takes {changed}"
    if not mistakes(recording, history(run, "hasty:304"), "lost"):
        yield "the checker takes a stored record for a lost one"


kinds = Counter()
wrong = [*(f"{run.name}: {text}" for run in kept.runs("en.json", "en.short") for text in faults_of(run, kinds)), *unnoticed_changes()]
for text in wrong:
    print(f"not ok - {text}")
print(f"{'not ' if wrong or not kinds else ''}ok - {kinds.total()} examples agree with their recordings: {dict(kinds)}")
sys.exit(bool(wrong) or not kinds)
