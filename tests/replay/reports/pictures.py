"""The picture at the start of each phase says what Kafka's description of that time says.

They have different sources: the picture has the observer's events, and the description is a query of its own, which takes
some time while the phase's actions begin. So a part of a description counts only if nothing changed it during the query.
"""
import functools
import json
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET
from collections import Counter
from pathlib import Path

import kept

NS = "{http://www.w3.org/2000/svg}"
# The observer learns of a change with its next query.
OBSERVER_NS = 1_000_000_000
STATES = {"stopped": {"stopped", "killed"}, "paused": {"paused"}, "running": {"up", "hit", "silent", "unknown"}}
UNSHOWN = ("__", "kchaos-admin-")
compared = Counter()


def lines_of(path):
    """A run that was killed may end within a line."""
    return [json.loads(line) for line in path.read_text().split("\n")[:-1]] if path.exists() else []


def pictures_of(run, scratch, lang="en"):
    subprocess.run([kept.MANY_REPORTS, run, scratch, f"{lang}.pictures"], check=True)
    parts = re.split(r"^phase (\d+)\n", Path(scratch, f"{lang}.pictures").read_text(), flags=re.MULTILINE)
    return dict(zip(map(int, parts[1::2]), parts[2::2], strict=True))


def texts(element):
    return [text.text for text in element.iter(NS + "text")]


def changes_of(run):
    """When something happened to nodes, the quorum and partitions."""
    times, last = {"nodes": [], "quorum": [], "partitions": []}, {}
    for event in (event for name in ("engine", "observer") for event in lines_of(run / f"{name}.jsonl")):
        part = {"engine": "nodes", "reach": "nodes", "claim": "quorum", "partition": "partitions"}.get(event["event"])
        key = (event["event"], event.get("node"), event.get("side"), event.get("topic"), event.get("partition"))
        value = [event.get(name) for name in ("up", "leads", "epoch", "leader", "isr", "replicas", "what")]
        if part and last.get(key) != value:
            times[part].append(event["t"])
        last[key] = value
    return times


def check_nodes(nodes, described):
    for node in described["nodes"]:
        state = nodes[node["id"]].get("data-state")
        if state not in STATES.get(node.get("process"), {state}):
            yield f"node {node['id']} is {state}, not {node['process']}"
        answers = node["broker_answers" if node["broker"] else "controller_answers"]
        # A node behind a slow link answers the observer's short queries, but not this one.
        is_slow = node.get("process") == "running" and "no answer within" in node.get("why", "")
        if state != "hit" and not is_slow and (node["broker"] or not node.get("controller_hidden")) and answers != (state == "up"):
            yield f"node {node['id']} is {state}, and answers: {answers}"


def check_quorum(tiles, nodes, described):
    active = [i for i, node in nodes.items() if node.find(NS + "rect[@class='kp-boss']") is not None]
    caption, value = tiles["controller"]
    # A broker relays the query to controllers that are hidden, and may still try the previous one.
    if described["leader"] < 0 and any(node.get("controller_hidden") for node in described["nodes"]):
        return
    if active and (active != [described["leader"]] or not caption.endswith(f" {described['epoch']}")):
        yield f"the controller is {active}, {caption}, not {described['leader']} in epoch {described['epoch']}"
    voters = sum(replica["voter"] for replica in described["replicas"])
    up = re.fullmatch(r"(\d+) of (\d+)", tiles["voters"][1])
    if voters and up and int(up[2]) != voters:
        yield f"{up[0]} voters, not {voters}"
    # An old Kafka goes on claiming without a majority.
    if value == "none" and described["leader"] >= 0 and up and 2 * int(up[1]) > int(up[2]):
        yield f"no controller, but {described['leader']} is described"


def mark_of(partition, node):
    if partition["leader"] < 0:
        return "out"
    return "L" if partition["leader"] == node else "S" if node in partition["isr"] else "out"


def check_holding(group, node, state, partitions):
    want = {p["partition"]: mark_of(p, node) for p in partitions if node in p["replicas"]}
    marks = [rect.get("class")[3:] for rect in group.iter(NS + "rect")]
    if state not in ("up", "hit") and {"L", "S"} & set(marks):
        yield f"node {node} is {state}, and serves"
    if group.get("class"):
        got = {int(n): "out" if mark in "BX" else mark.upper() for n, mark in zip(texts(group), marks, strict=True)}
    else:
        got = [int(n) for n in re.findall(r"\d+", " ".join(texts(group)))] or [0, 0, 0]
        count = Counter(mark_of(p, node) for p in partitions if node in p["replicas"])
        want = [count["L"], count["L"] + count["S"], count.total()]
    if got != want:
        yield f"node {node} has {got} of '{group.get('data-topic')}', not {want}"


def check_partitions(tiles, nodes, described):
    topics = {t["name"]: t["partitions"] for t in described["topics"]}
    every = [p for partitions in topics.values() for p in partitions]
    down = {-1} | {i for i, node in nodes.items() if node.get("data-state") not in ("up", "hit", "unknown")}
    for tile, want in (("online", f"{sum(p['leader'] not in down for p in every)} of {len(every)}"),
                       ("in-sync", f"{sum(len(set(p['isr']) - down) for p in every)} of {sum(len(p['replicas']) for p in every)}"),
                       ("under-replicated", str(sum(len(set(p["isr"]) - down) < len(p["replicas"]) for p in every)))):
        if tiles[tile][1] != (want if every else "–"):
            yield f"{tile}: {tiles[tile][1]}, not {want}"
    for i, node in nodes.items():
        groups = {group.get("data-topic"): group for group in node.findall(NS + "g")}
        rest = [p for name, partitions in topics.items() if name not in groups and not name.startswith(UNSHOWN) for p in partitions]
        for name, group in groups.items():
            yield from check_holding(group, i, node.get("data-state"), topics.get(name, []) if name else rest)


def check_picture(svg, described, changes):
    root = ET.fromstring(svg)
    tiles = {group.get("data-tile"): texts(group) for group in root.findall(NS + "g[@data-tile]")}
    nodes = {int(group.get("data-node")): group for group in root.findall(NS + "g[@data-node]")}
    begin, end = described["t"] - OBSERVER_NS // 10, described["t"] + described["took_ns"] + OBSERVER_NS
    for part, found in (("nodes", check_nodes(nodes, described)), ("quorum", check_quorum(tiles, nodes, described)),
                        ("partitions", check_partitions(tiles, nodes, described) if described["topics_told"] else ())):
        problems = list(found)
        if problems and any(begin <= t <= end for t in changes()[part] + (changes()["nodes"] if part == "quorum" else [])):
            compared["changed during the query"] += 1
        else:
            compared["compared"] += 1
            yield from problems


def has_failed(described, run):
    """A query needs new connections, which a new certificate prevents, and Ctrl-C ends it. The observer keeps its own."""
    if described["topics_told"] or described["leader"] >= 0:
        return False
    return any("certificate" in node.get("why", "") for node in described["nodes"]) or any(
        event.get("text") == "interrupted" and event["t"] <= described["t"] for event in lines_of(run / "events.jsonl"))


def check_run(run, scratch):
    pictures = pictures_of(run, scratch)
    if len({re.search(r'viewBox="[^"]*"', svg)[0] for svg in pictures.values()}) > 1:
        yield "the pictures differ in size"
    changes = functools.cache(lambda: changes_of(run))
    for described in lines_of(run / "snapshots.jsonl"):
        if has_failed(described, run):
            compared["failed query"] += 1
        elif described["phase"] in pictures:
            yield from (f"phase {described['phase'] + 1}: {problem}"
                        for problem in check_picture(pictures[described["phase"]], described, changes))


def check_command(scratch):
    """What was compared is what the command writes and prints."""
    run, file = kept.run("guide-first-run"), Path(scratch, "one.svg")
    command = [kept.PROGRAM, "describe", run, "--phase", "2"]
    subprocess.run([*command, "--lang", "ru", "-o", file], check=True)
    if file.read_text() != pictures_of(run, scratch, "ru")[1]:
        yield "describe -o writes another picture"
    if json.loads(subprocess.check_output([*command, "--json"]))["topics"] != lines_of(run / "snapshots.jsonl")[1]["topics"]:
        yield "describe --json prints another description"


def main():
    with tempfile.TemporaryDirectory() as scratch:
        problems = list(check_command(scratch))
        for run in kept.runs():
            problems += [f"{run.name}: {problem}" for problem in check_run(run, scratch)]
    if compared["compared"] < 4 * compared["changed during the query"] or not compared:
        problems.append(f"too little was compared: {dict(compared)}")
    print(*(f"not ok - {problem}" for problem in problems) if problems else [f"ok - the pictures agree: {dict(compared)}"], sep="\n")
    return bool(problems)


sys.exit(main())
