#!/usr/bin/env python3
"""Writes the results of runs into docs/reference/scenarios.md: experiments.py RUN...

Each scenario in scenarios/ has a row. Only those of the given runs are written anew. KCHAOS names the program.
"""
import glob
import json
import os
import re
import subprocess
import sys

KCHAOS = os.environ.get("KCHAOS", "build/release/kchaos")
PAGE = "docs/reference/scenarios.md"
NOT_SERVED = "K913"

HEAD = """\
# Shipped scenarios

`kchaos run NAME` runs one, and `kchaos explain NAME` describes its steps.

A scenario passes if Kafka does what it expects. Some are made to lose records, so they pass with a loss:
`held-back-replica`, `power-cut` and `unclean-election` even with `acks=all`.
`rebalance-role` and `unclean-role` are [series](series.md#which-role-needs-a-setting), and have no row.

Each row is one run of `make experiments`; another run gives other times.
Machine: {machine}. All nodes and kchaos run on it.

- **Outage**: the longest time in which one partition acknowledged nothing in time. "-": there is no such producer.
- **Lost**: acknowledged records that the verification did not find.
- **No controller**: the total time without an active controller.

|scenario|what it does|outage, `acks=all`|outage, `acks=1`|lost|no controller|verdict|
|-|-|-|-|-|-|-|
"""


def seconds(ns):
    return f"{ns / 1e6:.0f} ms" if ns < 1e9 else f"{ns / 1e9:.1f} s"


class Run:
    """A run directory: its plan (run.json) and its results."""

    def __init__(self, path):
        with open(os.path.join(path, "run.json"), encoding="utf-8") as text:
            header = json.load(text)
        report = subprocess.run([KCHAOS, "report", path, "--format", "json"], stdout=subprocess.PIPE, check=True)
        self.results = json.loads(report.stdout)
        self.plan = header["plan"]
        self.name = self.plan["name"]
        self.planned = {workload["name"]: workload for workload in self.plan["workloads"]}

    def has_result(self):
        """Not if the load was not served before anything was done to the cluster, or the run ended even earlier."""
        return any(phase["begun"] for phase in self.results["phases"]) and not any(e["code"] == NOT_SERVED for e in self.results["expectations"])

    def client(self, workload):
        """What kind of client a workload is: "acks=all", "consumer", "metadata requests"."""
        if workload["plane"] == "produce":
            return "acks=" + self.planned[workload["name"]]["acks"]
        return "consumer" if workload["plane"] == "consume" else f"{workload['plane']} requests"

    def machine(self):
        env = self.results["environment"]
        return (f"{env['cpus']} cores, {int(env['memory_mib']) / 1024:.0f} GiB; {env.get('image used', env['image'])}, "
                f"librdkafka {env['librdkafka']}")


def longest(workload):
    """The longest outage in words; "-" where outages are not measured."""
    run = workload["run"]
    if not workload["measurable"] or workload["bulk"]:
        return "-"
    if not run["longest_outage_ns"]:
        return "none"
    return ("over " if longest_window(workload)["open"] else "") + seconds(run["longest_outage_ns"])


def longest_window(workload):
    same = [w for w in workload["windows"] if w["partition"] == workload["run"]["longest_outage_partition"]]
    return max(same, key=lambda w: w["to_ns"] - w["from_ns"])


def outage_with(run, acks):
    """The longest outage of all producers with these acks."""
    of = [w for w in run.results["workloads"] if run.client(w) == acks and longest(w) != "-"]
    return longest(max(of, key=lambda w: w["run"]["longest_outage_ns"])) if of else "-"


def lost(run):
    of = [f"{s['lost']} (acks={run.planned[s['workload']]['acks']})" for s in run.results["settlement"] if s["lost"]]
    return ", ".join(of) or ("0" if run.results["settled"] else "not known")


def without_controller(run):
    spans = [c for c in run.results["controllers"] if c["node"] is None and not c.get("unknown")]
    without = sum(c["to_ns"] - c["from_ns"] for c in spans)
    return seconds(without) if without else "none"


def row(run):
    measured = [outage_with(run, "acks=all"), outage_with(run, "acks=1"), lost(run), without_controller(run)] if run.has_result() else ["-"] * 4
    about = run.plan["about"].split(". ")[0].rstrip(".")
    return "|" + "|".join([f"`{run.name}`", about, *measured, run.results["verdict"]]) + "|"


def kept():
    """-> the page's machine, and the row of each scenario."""
    with open(PAGE, encoding="utf-8") as text:
        page = text.read()
    machine = re.search(r"^Machine: (.*)\. All nodes", page, re.M)
    return machine and machine[1], {m[1]: m[0] for m in re.finditer(r"^\|`(.+?)`.*$", page, re.M)}


def main():
    machine, rows = kept()
    runs = [Run(path) for path in sys.argv[1:]]
    shipped = [os.path.basename(path)[:-len(".yaml")] for path in sorted(glob.glob("scenarios/*.yaml"))]
    unchanged = set(shipped).intersection(rows).difference(run.name for run in runs)
    for run in runs:
        if unchanged and run.machine() != machine:
            sys.exit(f"experiments: {PAGE} is unchanged: {run.name} ran on '{run.machine()}', the other rows on '{machine}'. "
                     "Run all scenarios, or set KAFKA_IMAGE to the image of the other rows.")
        machine = run.machine()
        rows[run.name] = row(run)
    with open(PAGE, "w", encoding="utf-8") as page:
        page.write(HEAD.format(machine=machine) + "".join(rows[name] + "\n" for name in shipped if name in rows))


if __name__ == "__main__":
    main()
