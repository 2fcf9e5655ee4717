"""accept.py FOLDER : puts the lines that a failed report offers into a copy of its run, and judges it again."""
import json
import re
import subprocess
import sys
from pathlib import Path

import kept

# The verdict with all findings accepted, and words of its last screen.
RUNS = {
    "shop-bugs": ("pass", "1 expectation holds"),
    "spring-bugs": ("pass", "`unchecked-send` (app)"),
    "streams-bugs": ("pass", "`processed-twice` (app)"),
    "design-dual-write": ("pass", "`dual-write` (api)"),
    "stores-branches": ("pass", "`skipped-after-error` (second)"),
    "stores-two-records": ("pass", "`unchecked-send` (first)"),
    "kafka-go-bugs": ("inconclusive", "acks=0"),
    "live-check-bugs": ("inconclusive", "stayed away"),
    "stores-emptied": ("inconclusive", "hides any other loss"),
    "kafkajs-bugs": ("fail", "141 lost: not traced"),
}
UNUSED = [("crash", "api", "not-found", "tried and not found"), ("early-commit", "api", "not-tried", "but was not tried"),
          ("crash", "nobody", "no-client", "has that name")]
failures = []


def check(what, holds):
    print("ok" if holds else "not ok", "-", what)
    if not holds:
        failures.append(what)


def report(run, form):
    return " ".join(subprocess.check_output([kept.PROGRAM, "report", "--format", form, run], text=True).split())


def judge(run, items):
    header = json.loads((run / "run.json").read_text())
    header["plan"]["accept"] = [{"finding": kind, "service": service, "reason": "SHOP-12"} for kind, service in items]
    (run / "run.json").write_text(json.dumps(header))
    return json.loads(report(run, "json"))


def check_formats(run, items):
    results = judge(run, items + [row[:2] for row in UNUSED])
    check("unused items fail nothing", results["verdict"] == "pass" and "3 unused items" in results["sentence"])
    check("each has its state", [x["state"] for x in results["application"]["accept"][len(items):]] == [row[2] for row in UNUSED])
    for form in ("short", "text", "summary", "md", "html", "junit", "tap"):
        text = report(run, form)
        check(f"{form} names the accepted findings", all(kind in text for kind, _ in items) and "SHOP-12" in text)
        check(f"{form} points out the unused items", all(row[3] in text for row in UNUSED))


def check_run(name, verdict, words):
    run = kept.unpack(name, Path(sys.argv[1], name))
    items = re.findall(r"- \{finding: ([\w-]+), service: '([^']+)'\}", report(run, "text"))
    for i, (kind, service) in enumerate(items):
        others = items[:i] + items[i + 1:]
        check(f"{name} fails without {kind} of {service}", judge(run, others)["verdict"] == "fail")
        check(f"{name} fails with {kind} of another service", judge(run, [*others, (kind, service[:-1])])["verdict"] == "fail")
    check(f"{name} with all accepted: {verdict}", items and judge(run, items)["verdict"] == verdict and words in report(run, "short"))
    if name == "shop-bugs":
        check_formats(run, items)


for run_name, expected in RUNS.items():
    check_run(run_name, *expected)
sys.exit(bool(failures))
