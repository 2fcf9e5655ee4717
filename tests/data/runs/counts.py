#!/usr/bin/env python3
"""counts.py RESULTS_JSON : prints the verdicts and the counts of a run, one on each line.

These follow from the recorded data alone, so every later version must find the same. Sentences,
reasons and error bars are left out: they may be improved.
"""
import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

OUTCOMES = ("due", "served", "late", "rejected", "unknown", "missing", "stale", "redelivered")
TRANSACTIONS = (
    "committed", "aborted", "in_doubt", "torn", "aborted_visible", "unverified",
    "copied", "not_copied", "copied_again",
)
RECORDS = (
    "produced", "acked", "rejected", "unknown", "acked_found", "lost", "unverified",
    "unknown_found", "rejected_found", "duplicated", "reordered", "unaccounted",
)
ARRIVALS = ("accepted", "refused", "unknown", "lost", "unverified", "duplicated", "refused_found", "unknown_found")


def line(label: str, of: dict[str, Any], members: tuple[str, ...]) -> str:
    """`label: member=value ...`"""
    return f"{label}: " + " ".join(f"{member}={json.dumps(of[member])}" for member in members)


def lines(results: dict[str, Any]) -> Iterator[str]:
    """All that is compared."""
    yield line("run", results, ("verdict", "settled", "foreign_records", "controller_changes"))
    for expectation in results["expectations"]:
        yield line("expectation", expectation, ("phase", "kind", "verdict"))
    for action in results["actions"]:
        yield line("action", action, ("phase", "action", "nodes", "failed"))
    for workload in results["workloads"]:
        name = workload["name"]
        yield line(name, workload["run"], OUTCOMES)
        for phase, outcomes in zip(results["phases"], workload["phases"]):
            yield line(f"{name}, {phase['name']}", outcomes, OUTCOMES)
        if "transactions" in workload:
            yield line(f"{name}, transactions", workload["transactions"], TRANSACTIONS)
    for records in results["settlement"]:
        yield line(f"{records['workload']}, read back", records, RECORDS)
    for ids in results.get("arrivals", []):
        yield line(f"{ids['workload']}, ids", ids, ARRIVALS)
    if results["replicas"]:
        yield line("replicas", results["replicas"], ("replicas", "identical"))


if __name__ == "__main__":
    print(*lines(json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))), sep="\n")
