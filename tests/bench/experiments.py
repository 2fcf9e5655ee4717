#!/usr/bin/env python3
"""Writes the results of runs into docs/reference/scenarios.md and docs/reference/scenarios.md: experiments.py RUN...

Each scenario in scenarios/ has a row in the first page, and a section with its `about` in the second. Only those of the
given runs are written anew.
KCHAOS names the program.
"""
import glob
import json
import os
import re
import subprocess
import sys
import textwrap

KCHAOS = os.environ.get("KCHAOS", "build/release/kchaos")
PAGE = "docs/reference/scenarios.md"
DETAILS = "docs/reference/scenarios.md"
FAILURES_SHOWN = 3
NOT_SERVED = "K913"

HEAD = """\
# Results of the shipped scenarios

`make experiments` runs each scenario once on a real cluster and writes this page. Each result is a
single run: another one gives other times, and other nodes where a scenario chooses at random.

Machine: {machine}. All nodes and kchaos run on it.
The image is the one that ran, which may [stand for](install.md#what-make-sets-up) that of the Compose file.

- **Longest outage**: the longest time in which one partition acknowledged nothing in time, for
  producers with `acks=all` and with `acks=1`.
- **Lost**: acknowledged records that were missing when all partitions were read at the end.
- **New controller**: the nodes that took over as active controller; in brackets the time without
  one.
- **CPU wait**: share of the time in which some program of the machine waited for a processor. If it
  is high, outages may be longer, and expectations fail, because of the machine.
- *-*: not measured. The scenario has no such producer, the producer sends as fast as it can, or the
  run ended before anything was done to the cluster.

[measuring.md](measuring.md) defines all terms. A scenario's name leads to what it does and to the
details of its run. `kchaos run NAME` repeats it and writes the full report.

| scenario | longest outage, `acks=all` | longest outage, `acks=1` | lost | new controller | CPU wait | verdict |
| --- | --- | --- | --- | --- | --- | --- |
"""

DETAILS_HEAD = """\
# The shipped scenarios, one by one

What each scenario does, and the details of its run in [experiments.md](experiments.md).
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
        self.nodes = {node["id"]: node["name"] for node in header["topology"]["nodes"] + header["topology"].get("companions", [])}
        self.planned = {workload["name"]: workload for workload in self.plan["workloads"]}

    def has_result(self):
        """Not if the load was not served before anything was done to the cluster, or the run ended even earlier."""
        return any(phase["begun"] for phase in self.results["phases"]) and not any(e["code"] == NOT_SERVED for e in self.results["expectations"])

    def since_begin(self, ns):
        return f"{(ns - self.results['begin_ns']) / 1e9:+.1f} s"

    def names(self, ids):
        return ", ".join(self.nodes[i] for i in ids)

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


def new_controller(run):
    spans = run.results["controllers"]
    leaders = [c["node"] for c in spans if c["node"] is not None]
    successors = [new for old, new in zip(leaders, leaders[1:]) if new != old]
    without = sum(c["to_ns"] - c["from_ns"] for c in spans if c["node"] is None)
    return (run.names(successors) or "no change") + (f" ({seconds(without)})" if without else "")


def measured(run):
    wait = run.results["instrument"]["cpu_contended"]
    return [outage_with(run, "acks=all"), outage_with(run, "acks=1"), lost(run), new_controller(run),
            "-" if wait is None else f"{100 * wait:.0f} %"]


def row(run):
    cells = measured(run) if run.has_result() else ["-"] * 5
    return "| " + " | ".join([f"[`{run.name}`](experiments-details.md#{run.name})", *cells, run.results["verdict"]]) + " |"


def action(run, done):
    until = "" if done["undone_ns"] is None else f" to {run.since_begin(done['undone_ns'])}"
    failed = ", failed" if done["failed"] else ""
    return f"`{done['action']}` {run.names(done['nodes'])}".rstrip() + f" ({run.since_begin(done['requested_ns'])}{until}{failed})"


def actions(run):
    """`storm`, `repeat` and the like are replaced by the actions that they consist of."""
    shown = []
    for done in run.results["actions"]:
        if done["inner"] and shown and not shown[-1]["inner"]:
            shown.pop()
        shown.append(done)
    return "; ".join(action(run, done) for done in shown if done["action"] != "wait")


def outages(run):
    told = []
    for workload in run.results["workloads"]:
        length = longest(workload)
        if length != "-":
            reason = "" if length == "none" else f", {longest_window(workload)['reason']}"
            told.append(f"`{workload['name']}` ({run.client(workload)}) {length}{reason}")
    return "; ".join(told)


def throughput(run):
    done = ((workload, workload["bulk"]) for workload in run.results["workloads"] if workload["bulk"] and workload["bulk"]["latency"])
    return "; ".join(f"`{workload['name']}` ({run.client(workload)}) {bulk['sent']} records, {bulk['per_s']:.0f}/s, "
                     f"p99 latency {seconds(bulk['latency']['p99_ns'])}" for workload, bulk in done)


def counts(of, names):
    return [f"{of[name]} {name}" for name in names if of[name]]


def records(run):
    told = [f"`{s['workload']}` " + ", ".join([f"{s['acked']} of {s['produced']} acknowledged"]
                                            + counts(s, ("lost", "duplicated", "reordered", "unverified", "unaccounted")))
            for s in run.results["settlement"]]
    replicas = run.results["replicas"]
    return "; ".join(told + ([f"{replicas['identical']} of {replicas['replicas']} replicas identical"] if replicas else []))


def consumers(run):
    odd = ((w["name"], counts(w["run"], ("rebalances", "redelivered"))) for w in run.results["workloads"])
    return "; ".join(f"`{name}` {', '.join(told)}" for name, told in odd if told)


def former_controllers(run):
    return "; ".join(f"{run.nodes[s['node']]} considered itself the active controller for {seconds(s['to_ns'] - s['from_ns'])} "
                     f"while {run.nodes[s['by']]} was" for s in run.results["stale_controllers"])


def failures(run):
    told = [f"{e['phase'] or 'whole run'}: expected {e['expected']}, observed {e['observed']}" + (f" ({e['why']})" if e["why"] else "")
            for e in run.results["expectations"] if e["verdict"] != "pass"]
    return "; ".join(told[:FAILURES_SHOWN] + ([f"and {len(told) - FAILURES_SHOWN} more"] if len(told) > FAILURES_SHOWN else []))


def why_no_result(run):
    return next((e["why"] for e in run.results["expectations"] if e["why"]), "the run ended before its first phase")


FACTS = {"Actions": actions, "Longest outage": outages, "Throughput": throughput, "Records": records, "Consumers": consumers,
         "Former controller": former_controllers, "Not as expected": failures}


def wrapped(text, indent=""):
    return textwrap.fill(text, 120, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False)


def facts(run):
    told = [(title, fact(run)) for title, fact in FACTS.items()] if run.has_result() else [("No result", why_no_result(run))]
    return "\n".join(wrapped(f"- **{title}**: {text}.", "  ") for title, text in told if text)


def kept():
    """-> the page's machine, and of each scenario its row and its section."""
    with open(PAGE, encoding="utf-8") as text:
        page = text.read()
    machine = re.search(r"^Machine: (.*)\. All nodes", page, re.M)
    rows = {m[1]: m[0] for m in re.finditer(r"^\| \[`(.+?)`\].*$", page, re.M)}
    with open(DETAILS, encoding="utf-8") as text:
        sections = re.findall(r"^## (\S+)\n(.*?)(?=^## |\Z)", text.read(), re.M | re.S)
    return machine and machine[1], rows, {name: section.strip() for name, section in sections}


def main():
    machine, rows, sections = kept()
    for run in map(Run, sys.argv[1:]):
        machine = run.machine()
        rows[run.name] = row(run)
        sections[run.name] = wrapped(run.plan["about"]) + "\n\n" + facts(run)
    shipped = [os.path.basename(path)[:-len(".yaml")] for path in sorted(glob.glob("scenarios/*.yaml"))]
    names = [name for name in shipped if name in rows]
    with open(PAGE, "w", encoding="utf-8") as page:
        page.write(HEAD.format(machine=machine) + "\n".join(rows[name] for name in names) + "\n")
    with open(DETAILS, "w", encoding="utf-8") as page:
        page.write(DETAILS_HEAD + "".join(f"\n## {name}\n\n{sections[name]}\n" for name in names))


if __name__ == "__main__":
    main()
