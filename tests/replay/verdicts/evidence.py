"""On the kept runs: each cause and fix meets its conditions, and less evidence never gives another cause."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import conditions
import kept
from edits import Edited

# What a run may lack, because it was not observed or not kept.
SOURCES = ("logs", "capture", "watched.jsonl", "connect.jsonl", "engine.jsonl", "observer.jsonl")
# These only say what was seen.
NO_CAUSE = ("unknown", "answers late", "application error")
# A moment can have two reasons, and gets the one that the brokers report. Without their reports it gets the other one, which the
# ledger, Docker or the client's errors show by themselves.
SECOND_REASONS = ("open transaction", "node down", "coordinator gone")


def causes(results, is_longest):
    """A client's name depends on what is known of it, so problems go by their kind. Of an outage: its longest reason, or all."""
    found = {("problem", p["kind"]) for c in (results.get("application") or {}).get("clients", []) for p in c["problems"]
             if p["kind"] in conditions.NAMES_CAUSE and p["count"] and not p["unexplained"]}
    found |= {("loss", x["workload"], x["cause"]) for x in results["losses"]}
    found |= {("outage", load["name"], w["part"], w["from_ns"], reason) for load in results["workloads"] for w in load["windows"]
              for reason in ([w["reason"]] if is_longest else [share["name"] for share in w["reasons"]])}
    return {cause for cause in found if cause[-1] not in NO_CAUSE}


def without(run, source, copy):
    shutil.copytree(run, copy, copy_function=os.link)
    edited = Edited(copy)
    if (copy / source).is_dir():
        shutil.rmtree(copy / source)
    else:
        edited.write(source, b"")
    done = subprocess.run([kept.PROGRAM, "report", "--format", "json", copy], capture_output=True, check=False)
    shutil.rmtree(copy)
    return json.loads(done.stdout) if done.stdout else None


def check(folder, name, work):
    run = folder / "runs" / name
    results = json.loads((folder / "reports" / name / "en.json").read_bytes())
    yield from conditions.faults(conditions.Run(results, run))
    known = causes(results, False)
    if not known:
        return
    for source in (source for source in SOURCES if (run / source).exists()):
        less = without(run, source, work / name)
        for cause in sorted(causes(less, True) - known) if less else ():
            if source != "observer.jsonl" or cause[-1] not in SECOND_REASONS:
                yield f"without {source} it has the new cause {cause}"


def main():
    folder, names = Path(sys.argv[1]), sys.argv[2:]
    with tempfile.TemporaryDirectory(dir=folder) as work:
        faults = [f"{name}: {fault}" for name in names for fault in check(folder, name, Path(work))]
    print("\n".join(f"# {fault}" for fault in faults), end="\n" * bool(faults))
    return bool(faults)


if __name__ == "__main__":
    sys.exit(main())
