"""advice_measure.py RUN RUN VALUE CONDITION: is CONDITION true of VALUE `before` and `after`?"""

import json
import sys
from pathlib import Path


def named(items: list[dict], name: str, key: str = "name") -> dict:
    return next(item for item in items if item[key] == name)


class Run:
    """Times are seconds after the first action."""

    def __init__(self, directory: str) -> None:
        self.results = json.loads((Path(directory) / "results.json").read_text())
        self.fault_ns = self.results["actions"][0]["requested_ns"]

    def election_s(self) -> float:
        active = [c["from_ns"] for c in self.results["controllers"] if c["node"] is not None]
        return (next(ns for ns in active if ns > self.fault_ns) - self.fault_ns) / 1e9

    def isr_shrinks_s(self, topic: str) -> float:
        steps = named(self.results["topics"], topic)["isr"]
        small = [s["at_ns"] for s in steps if s["in_sync"] < s["replicas"]]
        return (next(ns for ns in small if ns > self.fault_ns) - self.fault_ns) / 1e9

    def count(self, workload: str, what: str) -> int:
        return named(self.results["settlement"], workload, "workload")[what]

    def windows(self, workload: str) -> list[dict]:
        return named(self.results["workloads"], workload)["windows"]

    def is_out(self, workload: str, from_ns: int, to_ns: int) -> bool:
        return any(w["from_ns"] <= from_ns and w["to_ns"] >= to_ns for w in self.windows(workload))

    def is_out_throughout(self, workload: str, phase: str) -> bool:
        p = named(self.results["phases"], phase)
        return self.is_out(workload, p["begin_ns"], p["end_ns"])

    def waits_for_revert(self, workload: str, action: str) -> bool:
        a = named(self.results["actions"], action, "action")
        return self.is_out(workload, (a["requested_ns"] + a["undone_ns"]) // 2, a["undone_ns"])

    def longest_outage_s(self, workload: str, phase: str) -> float:
        p = named(self.results["phases"], phase)
        within = (w for w in self.windows(workload) if w["from_ns"] < p["end_ns"])
        return max(min(w["to_ns"], p["end_ns"]) - w["from_ns"] for w in within) / 1e9


def measure(directory: str, value: str) -> float:
    run = Run(directory)
    return eval(value, {name: getattr(run, name) for name in dir(run)})


values = {"before": measure(sys.argv[1], sys.argv[3]), "after": measure(sys.argv[2], sys.argv[3])}
print(f"# {sys.argv[3]}: {values['before']} before, {values['after']} after")
sys.exit(not eval(sys.argv[4], dict(values)))
