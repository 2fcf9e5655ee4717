#!/usr/bin/env python3
"""check.py [--kchaos PROGRAM] RUN... : holds the results of runs against what they recorded.

With --kchaos, that program analyses a copy of each run anew, and its exit code is checked, too.
Prints what is contradicted, what could not be checked, and the share of outages without a cause.
Exit code 1: something is contradicted.
"""

import argparse
import json
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

from anomalies import check_anomalies
from captured_records import check_capture
from changes import check_changes
from cluster import Cluster
from ids import check_ids
from read_back import check_read_back
from reasons import WITHOUT_CAUSE, check_controllers, check_exits, check_reasons
from recording import Json, Recording
from remarks import Remarks
from service import check_service, services
from verdicts import Facts, check_overall, check_verdicts


def check(run: Recording, results: Json, exit_code: int | None) -> Remarks:
    remarks = Remarks()
    check_overall(results, exit_code, remarks)
    if not run.phases or run.measurement.why is None:
        remarks.hold(results["verdict"] != "pass", "verdict: pass, but no phase was completed")
        remarks.unchecked.append("all but the verdict: the measurement did not begin, or not end")
        return remarks
    cluster = Cluster(run)
    scheduled = services(run, remarks)
    for reported in results["workloads"]:
        if reported["name"] in scheduled:
            check_service(scheduled[reported["name"]], reported, remarks)
    read_back = check_read_back(run, results, remarks)
    check_anomalies(run, results, remarks)
    windows = {workload["name"]: workload["windows"] for workload in results["workloads"]}
    ids, captured = check_ids(run, results, remarks), check_capture(cluster, results, remarks)
    check_verdicts(Facts(cluster, scheduled, read_back, windows, ids, captured), results, remarks)
    check_reasons(cluster, scheduled, results, remarks)
    check_controllers(cluster, results, remarks)
    check_changes(cluster, scheduled, results, remarks)
    check_exits(cluster, results, remarks)
    return remarks


def analyse(program: str, folder: Path) -> tuple[Json, int]:
    """Results and exit code. The run directory stays as it is."""
    with tempfile.TemporaryDirectory() as scratch:
        copy = shutil.copytree(
            folder, Path(scratch, "run"), ignore=shutil.ignore_patterns("results.json")
        )
        ended = subprocess.run(
            [program, "analyse", "-q", copy], capture_output=True, text=True, check=False
        )
        if not (copy / "results.json").exists():
            sys.exit(f"{folder}: the analysis ended with {ended.returncode}: {ended.stderr}")
        return json.loads((copy / "results.json").read_bytes()), ended.returncode


def count_outages(results: Json) -> Counter[str]:
    counts: Counter[str] = Counter()
    for window in (window for workload in results["workloads"] for window in workload["windows"]):
        counts["outages"] += 1
        counts["without cause"] += window["reason"] in WITHOUT_CAUSE
        for reason in window["reasons"]:
            counts["ns"] += reason["ns"]
            counts["ns without cause"] += reason["ns"] * (reason["name"] in WITHOUT_CAUSE)
    return counts


def without_cause(counts: Counter[str]) -> str:
    by_number = counts["without cause"] / max(1, counts["outages"])
    by_time = counts["ns without cause"] / max(1, counts["ns"])
    return (
        f"{counts['without cause']} of {counts['outages']} outages without a cause "
        f"({by_number:.1%}; {by_time:.1%} of their time)"
    )


def report(folder: Path, results: Json, exit_code: int | None) -> Counter[str]:
    """Checks one run, and prints the outcome as TAP. Returns what summary() needs."""
    remarks = check(Recording(folder), results, exit_code)
    counts = count_outages(results)
    print(
        f"{'not ok' if remarks.wrong else 'ok'} - {folder.name}: {results['verdict']}; "
        f"{remarks.n_checked} statements checked; {without_cause(counts)}"
    )
    for text in remarks.wrong + [f"not checked: {text}" for text in remarks.unchecked]:
        print(f"#   {text}")
    counts.update({"runs": 1, results["verdict"]: 1, "wrong": int(bool(remarks.wrong))})
    return counts


def summary(counts: Counter[str]) -> str:
    return (
        f"# {counts['runs']} runs ({counts['pass']} pass, {counts['fail']} fail, "
        f"{counts['inconclusive']} inconclusive), {counts['wrong']} not ok; "
        + without_cause(counts)
    )


def main() -> int:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--kchaos")
    parser.add_argument("runs", nargs="+", type=Path)
    arguments = parser.parse_args()
    counts: Counter[str] = Counter()
    for folder in arguments.runs:
        if arguments.kchaos:
            counts += report(folder, *analyse(arguments.kchaos, folder))
        else:
            counts += report(folder, json.loads((folder / "results.json").read_bytes()), None)
    print(summary(counts))
    return int(counts["wrong"] > 0)


if __name__ == "__main__":
    sys.exit(main())
