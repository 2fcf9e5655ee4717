#!/usr/bin/env python3
"""Asks `kchaos what-if` about a cluster of five nodes in three racks, then kills each node and each rack in turn.

    what_if.py KCHAOS DIR

Takes about six minutes. For each kill, two claims are compared with what the run shows: how long acks=all waits, and
which partitions refuse it or are offline until the nodes are back.
"""

import json
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

COMPOSE = Path(__file__).parents[3] / "compose" / "combined-5.yaml"
PROJECT = "kchaos-what-if"
RACKS = {"rack a": [1, 2], "rack b": [3, 4], "rack c": [5]}
TOLERANCE = 0.5

SCENARIO = """\
name: what-if
cluster: {compose: compose.yaml}
topics:
  shop:  {partitions: 10, replication: 3, config: {min.insync.replicas: 2}}
  audit: {partitions: 5, replication: 3, config: {min.insync.replicas: 3}}
  cache: {partitions: 5, replication: 1, config: {min.insync.replicas: 1}}
  pair:  {partitions: 5, replication: 2, config: {min.insync.replicas: 1}}
workloads:
  shop:  {produce: shop, rate: 50/s, late_after: 1s}
  audit: {produce: audit, rate: 25/s, late_after: 1s}
  cache: {produce: cache, rate: 25/s, late_after: 1s}
  pair:  {produce: pair, rate: 25/s, late_after: 1s}
phases:
  - {name: steady, for: 6s}
"""

KILL = """\
  - {{name: {name}, do: [{{kill: {{node: "{nodes}"}}}}], for: 19s}}
  - {{name: {name} back, do: [start: stopped], until: {{isr: full, timeout: 60s}}}}
  - {{name: {name} settled, for: 4s}}
"""


def write_files(folder: Path) -> None:
    compose = COMPOSE.read_text()
    for rack, nodes in RACKS.items():
        for node in nodes:
            line = f"      KAFKA_NODE_ID: {node}\n"
            compose = compose.replace(line, f"{line}      KAFKA_BROKER_RACK: {rack[-1]}\n")
    (folder / "compose.yaml").write_text(compose)
    cases = {f"kafka{node}": [node] for node in range(1, 6)} | RACKS
    kills = [KILL.format(name=name, nodes=", ".join(f"kafka{n}" for n in nodes)) for name, nodes in cases.items()]
    (folder / "what-if.yaml").write_text(SCENARIO + "".join(kills))


def ask(kchaos: str) -> dict[str, Any] | None:
    """The answer for the running cluster; None: it does not respond yet, or not any more."""
    command = [kchaos, "what-if", PROJECT, "--json"]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    return json.loads(result.stdout) if result.returncode in (0, 1, 4) and result.stdout else None


def run(kchaos: str, folder: Path) -> list[tuple[float, dict[str, Any]]]:
    """Makes the run. Returns all answers, with the time at which each was complete."""
    answers = []
    command = [kchaos, "run", "-q", str(folder / "what-if.yaml"), "--project", PROJECT, "-o", str(folder / "run")]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        while process.poll() is None:
            if answer := ask(kchaos):
                answers.append((time.time(), answer))
            time.sleep(1)
    return answers


def longest_wait(results: dict[str, Any], phase: dict[str, Any]) -> float:
    """Seconds of the longest outage that began with the phase and ended in it."""
    longest = 0.0
    for workload in results["workloads"]:
        for window in workload["windows"]:
            began = window["from_ns"] - phase["begin_ns"]
            if -3e9 < began < 5e9 and not window["open"] and window["to_ns"] < phase["end_ns"] - 1e8:
                longest = max(longest, (window["to_ns"] - window["from_ns"]) / 1e9)
    return longest


def unavailable(state: dict[str, Any]) -> tuple[int, int]:
    """Partitions that refuse acks=all, and those without a leader, in a recorded state of the cluster."""
    refuse = offline = 0
    for topic in state["topics"]:
        if topic["internal"]:
            continue
        least = int(next(c["value"] for c in topic["configs"] if c["name"] == "min.insync.replicas"))
        for partition in topic["partitions"]:
            offline += partition["leader"] < 0
            refuse += partition["leader"] >= 0 and len(partition["isr"]) < least
    return refuse, offline


def main(kchaos: str, folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    write_files(folder)
    answers = run(kchaos, folder)
    results = json.loads((folder / "run" / "results.json").read_text())
    states = [json.loads(line) for line in (folder / "run" / "snapshots.jsonl").read_text().splitlines()]
    print("| killed | acks=all waits | observed | refuse, offline | observed |\n| --- | --- | --- | --- | --- |")
    for number, phase in enumerate(results["phases"]):
        began = (results["wall_start_ns"] + phase["begin_ns"]) / 1e9
        answer = next((a for at, a in reversed(answers) if at < began), None)
        case = next((c for c in answer["nodes"] + answer["racks"] if c["name"] == phase["name"]), None) if answer else None
        if not case:
            continue
        least, most = case["waits_least_s"], case["waits_most_s"]
        claim = case["crash_refuse"]["partitions"], case["crash_offline"]["partitions"]
        waited = longest_wait(results, phase)
        seen = unavailable(next(s for s in states if s["phase"] == number + 1))
        right = least - TOLERANCE <= waited <= most + TOLERANCE
        print(f"| {phase['name']}{'*' if case['controller'] else ''} | {least:.0f} to {most:.0f} s | {waited:.1f} s"
              f"{'' if right else ' (wrong)'} | {claim[0]}, {claim[1]} | {seen[0]}, {seen[1]}"
              f"{'' if claim == seen else ' (wrong)'} |")
    print("* active controller")


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
