"""judge.py bugs|twins RESULTS JOURNAL : TAP lines on whether `kchaos check` agrees with the programs' journals."""

import collections
import json
import pathlib
import sys

BUGS = {
    "shop": "unchecked-send",
    "worker": "early-commit",
    "meter": "acks-1",
    "billing": "no-idempotence",
    "feed": "crash",
    "stock": "one-bootstrap",
    "mailer": "never-back",
    "auditor": None,
}
PRODUCERS = ("shop", "meter", "billing", "feed", "stock")

variant, journal = sys.argv[1], pathlib.Path(sys.argv[3])
results = json.loads(pathlib.Path(sys.argv[2]).read_text())
notes = map(json.loads, pathlib.Path(sys.argv[2]).with_name("capture").joinpath("notes.jsonl").read_text().splitlines())
# Each node's packets are read up to this time, and a little further, which differs from node to node.
capture_end = max(note["until_ns"] for note in notes if note["kind"] == "period")
failures = []


def check(text, holds, figures):
    print(f"{'ok' if holds else 'not ok'} - {variant}: {text} ({figures})")
    if not holds:
        failures.append(text)


def same(text, theirs, ours):
    check(text, theirs == ours, f"kchaos {theirs}, own {ours}")


def entries(name, kind):
    lines = (line.split() for line in (journal / name).read_text().splitlines())
    return [(int(words[0]) * 10**6 - results["wall_start_ns"], *words[2:]) for words in lines if words[1] == kind]


def ids(name, kind, until=float("inf")):
    return {entry[1] for entry in entries(name, kind) if entry[0] <= until}


places = collections.defaultdict(set)
for _, record, *place in entries("auditor", "stored"):
    places[record].add(tuple(place))
stored = set(places)


def judge_names():
    clients = {client["name"]: client for client in results["application"]["clients"]}
    same("the clients", sorted(clients), sorted(BUGS))
    for name in sorted(clients.keys() & BUGS.keys()):
        found = [problem["kind"] for problem in clients[name]["problems"] if not problem["risk"]]
        same(f"what is wrong with {name}", found, [BUGS[name]] if variant == "bugs" and BUGS[name] else [])


def judge_producer(client):
    """The programs outlive the capture. And a broker may acknowledge a record that its program has just given up, or
    for which it is killed too soon: only these may be counted beyond the program's own acknowledgements.
    """
    name, records, end = client["name"], client["records"], client["last_success_ns"]
    sent = ids(name, "sent", end)
    heard = ids(name, "acked", min(end, capture_end) - 10**6)
    most = len(sent & (ids(name, "acked") | stored))
    acknowledged = records["acknowledged"]
    figures = f"kchaos {acknowledged}, own {len(heard)} to {most}"
    check(f"records of {name} acknowledged", 0 < len(heard) <= acknowledged <= most, figures)
    same(f"records of {name} lost", records["lost"], len(heard - stored))
    same(f"records of {name} stored twice", records["duplicated"], sum(len(places[r]) - 1 for r in sent & stored))


def judge_orders(arrivals):
    """The shop cannot know which of its answers came too late: so many more it may count."""
    accepted, processed = ids("shop", "accepted"), ids("worker", "processed")
    unheard = len(accepted) - arrivals["accepted"]
    check("orders accepted", 0 <= unheard <= arrivals["unknown"], f"kchaos {arrivals['accepted']}, own {len(accepted)}")
    for stage, missing in zip(arrivals["stages"], (accepted - stored, (accepted & stored) - processed)):
        figures = f"kchaos {stage['lost']}, own {len(missing)}"
        check(f"orders lost before {stage['name']}", 0 <= len(missing) - stage["lost"] <= unheard, figures)


judge_names()
captured = {client["name"]: client for client in results["capture"]["clients"]}
for producer in PRODUCERS:
    judge_producer(captured[producer])
judge_orders(results["arrivals"][0])
sys.exit(bool(failures))
