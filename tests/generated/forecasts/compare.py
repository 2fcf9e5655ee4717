#!/usr/bin/env python3
"""compare.py KCHAOS RUN... : counts how often `kchaos plan` is right about these run directories.

It counts twice: for `kchaos plan RUN`, which knows whom the actions hit and when, and for
`kchaos plan SCENARIO` with the scenario and Compose file of the run, which knows only these.
docs/explanation/predictions.md defines a case. Exit code 1: records were lost although a forecast said none.
"""

import json
import statistics
import subprocess
import sys
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

Mapping = dict[str, Any]

TOLERANCE_S = 0.5
GROUPS = ("with an outage", "without an outage")


@dataclass
class Score:
    """Of one kind of forecast."""

    cases: dict[str, Counter[str]] = field(default_factory=lambda: {g: Counter() for g in GROUPS})
    # Of the predicted ranges, in cases with an outage.
    widths: list[float] = field(default_factory=list)
    # By what was predicted, and whether records were lost.
    losses: Counter[tuple[str, bool]] = field(default_factory=Counter)
    wrong: list[str] = field(default_factory=list)

    def add_case(self, run: Path, case: Mapping, expected: Mapping | None, result: str) -> None:
        has_outage = case["observed_s"] > case["late_after_s"]
        self.cases[GROUPS[not has_outage]][result] += 1
        if expected and has_outage:
            self.widths.append(expected["most_s"] - expected["least_s"])
        if expected and result == "wrong":
            self.wrong.append(
                f"{run.name}, {case['phase']}, {case['workload']}: {expected['least_s']:.1f} to "
                f"{expected['most_s']:.1f} s ({expected['rule']}), not {case['observed_s']:.1f} s"
            )

    def add_loss(self, run: Path, records: Mapping, has_claim: bool, may_lose: bool) -> None:
        claim = "no claim" if not has_claim else "may be lost" if may_lose else "none lost"
        self.losses[claim, records["lost"] > 0] += 1
        if claim == "none lost" and records["lost"]:
            self.wrong.append(f"{run.name}, {records['workload']}: {records['lost']} lost")


def plan(kchaos: str, *arguments: str | Path) -> Mapping:
    command = [kchaos, "plan", "--json", *map(str, arguments)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(f"{' '.join(command)}: {done.stderr.strip()}")
    forecast: Mapping = json.loads(done.stdout)
    return forecast


def result_of(expected: Mapping | None, case: Mapping) -> str:
    """As `kchaos plan RUN` decides it."""
    if not expected:
        return "no claim"
    late = case["late_after_s"]
    observed = max(case["observed_s"], late)
    off = max(expected["least_s"] - observed, observed - max(expected["most_s"], late))
    if off <= TOLERANCE_S or (case["to_end"] and expected["to_end"] > 0.3):
        return "right"
    return "undecided" if off - case["bar_s"] <= TOLERANCE_S else "wrong"


def add_run(kchaos: str, run: Path, of_run: Score, of_scenario: Score) -> None:
    checked = plan(kchaos, run)
    before = plan(kchaos, run / "scenario.yaml", "--compose", run / "compose.yaml")
    cells = [w["expected"] for phase in before["phases"] for w in phase["workloads"]]
    for case, expected in zip(checked["cases"], cells, strict=True):
        if case["result"] != "-" and not case["before_actions"]:
            of_run.add_case(run, case, case["expected"], case["result"])
            of_scenario.add_case(run, case, expected, result_of(expected, case))
    claims = {records["workload"]: records for records in before["records"]}
    for records in checked["records"]:
        if records["result"] != "-":
            claim = claims[records["workload"]]
            of_run.add_loss(run, records, records["result"] != "no claim", records["may_lose"])
            of_scenario.add_loss(run, records, not claim["no_claim"], claim["lost"] > 0)


def share(part: int, whole: int) -> str:
    return f"{part} of {whole} ({100 * part / whole:.0f} %)" if whole else "0 of 0"


def show(title: str, score: Score) -> None:
    print(f"\n{title}")
    for group, n in score.cases.items():
        right, unknown = share(n["right"], n.total() - n["no claim"]), share(n["no claim"], n.total())
        print(f"  cases {group}: right {right}; undecided {n['undecided']}; no claim {unknown}")
    if score.widths:
        print(f"  median width of the range, with an outage: {statistics.median(score.widths):.1f} s")
    for claim in ("none lost", "may be lost", "no claim"):
        lost, kept = score.losses[claim, True], score.losses[claim, False]
        print(f"  producers with '{claim}': {lost + kept}, of which {lost} lost records")
    for line in score.wrong:
        print(f"  wrong: {line}")


def main(kchaos: str, paths: list[Path]) -> int:
    runs = [path for path in paths if (path / "results.json").exists()]
    of_run, of_scenario = Score(), Score()
    for run in runs:
        add_run(kchaos, run, of_run, of_scenario)
    print(f"{len(runs)} finished runs")
    show("kchaos plan RUN", of_run)
    show("kchaos plan SCENARIO", of_scenario)
    return int(any(score.losses["none lost", True] for score in (of_run, of_scenario)))


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    sys.exit(main(sys.argv[1], [Path(path) for path in sys.argv[2:]]))
