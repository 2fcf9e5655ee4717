"""Damages copies of the kept runs, and then makes it worse. SEED chooses runs and edits, ROUNDS is their number for each kind.

The first edit removes one acknowledged record or id, and the independent checker says whether the copy must fail. No second
edit gives that record back, so none may lead to a pass, unless the verdict names what it has not checked.
"""
import json
import os
import random
import re
import shutil
import struct
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

import kept
from check import check as check_independently
from recording import ACKED, Recording

NAMES = ("failed-{}", "{}-parking", "{}.dlq", "{}-dlt", "outbox-{}")
SOURCES = ("watched.jsonl", "capture", "engine.jsonl", "observer.jsonl", "logs", "snapshots.jsonl")


class Ledger(NamedTuple):
    """Its rows begin with a sequence number or an offset. `place` are the columns that say of which stage or partition."""

    path: str
    layout: str
    place: slice
    header: int = 16


IDS = Ledger("settle/arrived", "<IIHH", slice(2, 4))
RECORDS = Ledger("settle/found", "<qIHHH", slice(3, 5))
CAPTURED = Ledger("capture/stored", "<qQqIiB", slice(3, 5), 0)


def replace(path, data):
    """A copy consists of links."""
    path.unlink()
    path.write_bytes(data)


def rows_of(run, ledger):
    path = run / ledger.path
    return list(struct.iter_unpack(ledger.layout, path.read_bytes()[ledger.header:])) if path.exists() else []


def copies_of(row, ledger, n):
    """In a log that has lost a record, another one has its offset."""
    if ledger is IDS and n:
        return [(row[0], n * row[1], *row[2:])]
    return [(row[0], 0, *row[2:])] if ledger is CAPTURED and not n else [row] * n


def count_as_foreign(run, place, records):
    """Otherwise the missing rows would be taken for a file that was cut off."""
    topic = json.loads((run / "run.json").read_bytes())["plan"]["topics"][place[1]]["name"]
    events = [json.loads(line) for line in (run / "events.jsonl").read_bytes().splitlines()]
    for event in events:
        if event["event"] == "settled" and (event["partition"], event["topic"]) == (place[0], topic):
            event["foreign"] += records
    replace(run / "events.jsonl", "".join(json.dumps(event) + "\n" for event in events).encode())


def edit_rows(run, ledger, place, first, last, copies):
    old, path = rows_of(run, ledger), run / ledger.path
    new = [edited for row in old for edited in copies_of(row, ledger, copies if row[ledger.place] == place and first <= row[0] <= last else 1)]
    replace(path, path.read_bytes()[:ledger.header] + b"".join(struct.pack(ledger.layout, *row) for row in new))
    if ledger is RECORDS and len(new) < len(old):
        count_as_foreign(run, place, len(old) - len(new))


def rename(run, old, new):
    """Only where it is a value, and not the name of a workload, which files are called after."""
    for path in run.rglob("*.json*"):
        replace(path, re.sub(rb'("(?:topic|group|target|name)": ?)"%s"' % re.escape(old.encode()), rb'\1"%s"' % new.encode(), path.read_bytes()))


def take_away(run, source):
    shutil.rmtree(run / source, ignore_errors=True)
    (run / source).unlink(missing_ok=True)


def edit_plan(run, members, stage=None):
    header = json.loads((run / "run.json").read_bytes())
    workload = header["plan"]["workloads"][0]
    (workload if stage is None else workload["arrives"][stage]).update(members)
    replace(run / "run.json", json.dumps(header).encode())


def judge(name, *edits, oracle=False):
    """The results of a copy; None if kchaos refuses it. The lengths of the files go, or each edit would count as a cut."""
    with tempfile.TemporaryDirectory(dir=kept.cache()) as scratch:
        run = shutil.copytree(kept.run(name), Path(scratch, name), copy_function=os.link)
        replace(run / "events.jsonl", re.sub(rb',"files":\[.*?\]', b"", (run / "events.jsonl").read_bytes()))
        for function, *arguments in edits:
            function(run, *arguments)
        done = subprocess.run([kept.PROGRAM, "report", "--format", "json", run], capture_output=True, check=False)
        assert done.returncode in (0, 2, 3), done.stderr
        results = None if done.returncode else json.loads(done.stdout)
        if oracle:
            results["contradicted"] = [text for text in check_independently(Recording(run), results, None).wrong if "lost" in text]
        return results


def forbids_losses(results):
    return any(x["text"] == "lost: 0" and x["verdict"] == "pass" for x in results["expectations"])


def has_lost(results):
    return any(x["kind"] == "lost" and x["verdict"] == "fail" for x in results["expectations"])


def unchecked(results):
    return {x["what"] for x in results["coverage"] if x["state"] == "not-checked" and x["kind"] != "cluster"}


def victims(name, ledger):
    """Rows from the middle of the run; for ids, those of accepted requests at a stage that keeps them."""
    rows = rows_of(kept.run(name), ledger)
    if ledger is IDS:
        run = Recording(kept.run(name))
        accepted = {(n, r.seq) for n, w in enumerate(run.workloads) if w.get("arrives") for r in run.asked(w) if r.outcome == ACKED}
        stages = {(n, k) for n, w in enumerate(run.workloads) for k, s in enumerate(w.get("arrives", [])) if s.get("role") != "passes-on"}
        rows = sorted(row for row in rows if (row[2], row[0]) in accepted and row[2:] in stages)
    return rows[len(rows) // 4:len(rows) * 3 // 4]


def worse(name, ledger, victim, draw):
    place, results = victim[ledger.place], kept.results(name)
    first = min(row[0] for row in rows_of(kept.run(name), ledger) if row[ledger.place] == place)
    parts = ((victim[0] + 1, victim[0] + 1), (first, first), (first, victim[0]), (first, sys.maxsize))
    names = sorted({x["name"] for x in results.get("watched", []) + results["topics"]} - {w["name"] for w in results["workloads"]})
    yield from ((edit_rows, ledger, place, *part, 0) for part in parts)
    yield edit_rows, ledger, place, *draw.choice(parts), 2
    yield from ((rename, old, draw.choice(NAMES).format(old)) for old in draw.sample(names, min(2, len(names))))
    yield from ((take_away, source) for source in (ledger.path, *draw.sample(SOURCES, 2)))


failed = False


def check(holds, text):
    global failed
    failed |= not holds
    print(f"{'ok' if holds else 'not ok'} - {text}")


def try_run(name, ledger, draw):
    """False: the record was one that nobody misses."""
    victim = draw.choice(victims(name, ledger))
    loss = (edit_rows, ledger, victim[ledger.place], victim[0], victim[0], 0)
    before = judge(name, loss, oracle=True)
    check(not before["contradicted"], f"{name} without {victim}: {before['verdict']}, as the checker says {before['contradicted'] or ''}")
    if not has_lost(before):
        return False
    passes = [edit for edit in worse(name, ledger, victim, draw)
              if (after := judge(name, loss, edit)) and forbids_losses(after) and len(unchecked(after)) <= len(unchecked(before))]
    check(not passes, f"{name}: nothing makes that a pass {passes or ''}")
    return True


def drop(stage, first, last=sys.maxsize):
    return edit_rows, IDS, (0, stage), first, last, 0


# Each of these was a pass once, or shows that a role can be corrected.
CASES = (
    ("design-dead-letters", [drop(1, 0)], "inconclusive"),
    ("design-dead-letters", [drop(1, 0, 200)], "fail"),
    ("design-dual-write", [drop(0, 6, 6)], "fail"),
    ("design-dead-letters", [drop(100, 0), (rename, "orders-retry", "failed-orders-retry")], "fail"),
    ("design-dead-letters", [drop(100, 0), (rename, "orders-retry", "parking-dlt")], "fail"),
    ("design-dead-letters", [drop(100, 0), (take_away, "watched.jsonl")], "fail"),
    ("design-marked-letters", [drop(100, 0), (rename, "orders-dlt", "rejects")], "pass"),
    ("design-marked-letters", [drop(101, 0), (rename, "orders-retry", "failed-orders-dlt")], "fail"),
    ("stores-unseen-reader", [drop(1, 0)], "fail"),
    ("stores-unseen-reader", [drop(1, 0, 20)], "inconclusive"),
    ("stores-unseen-reader", [drop(1, 0, 20), (edit_plan, {"is_role_given": True}, 1)], "fail"),
    ("stores-unseen-reader", [drop(1, 10, 20)], "fail"),
    ("stores-unseen-reader", [], "inconclusive"),
    ("stores-unseen-reader", [(edit_plan, {"finds_path": False})], "pass"),
    ("stores-dead-letters", [(edit_plan, {"names_dead_letters": False, "dead_letters": []})], "inconclusive"),
    ("stores-dead-letters", [(edit_plan, {"dead_letters": []})], "fail"),
    ("design-outbox", [(edit_plan, {"role": "undecided"}, 1)], "inconclusive"),
    ("design-outbox", [(edit_plan, {"role": "undecided"}, 1), drop(3, 200, 220)], "fail"),
    ("design-outbox", [drop(0, 0, 200)], "inconclusive"),
    ("design-outbox", [drop(0, 0, 200), (edit_plan, {"is_role_given": True}, 0)], "fail"),
    ("design-outbox", [drop(0, 0, 200), (edit_plan, {"role": "passes-on"}, 0)], "pass"),
)

for number, (run_name, case, verdict) in enumerate(CASES, 1):
    got = judge(run_name, *case)
    check(got["verdict"] == verdict, f"case {number}, {run_name}: {got['verdict']}: {got['sentence']}")

late = judge("streams-bugs", drop(1, 599, 599), oracle=True)
check(not has_lost(late) and not forbids_losses(late) and not late["contradicted"], f"an id in the backlog behind a poison record is not verified {late['contradicted'] or ''}")

whole = [run for run in kept.runs("en.json") if forbids_losses(kept.results(run.name))]
for kind in (IDS, RECORDS, CAPTURED):
    chance = random.Random(f"{os.environ.get('SEED', '1')} {kind.path}")
    fit = [run.name for run in whole if (run / kind.path).exists() and 1000 < (run / kind.path).stat().st_size < 500_000]
    drawn = chance.sample(fit, min(len(fit), int(os.environ.get("ROUNDS", "6"))))
    check(sum(try_run(run_name, kind, chance) for run_name in drawn) > 0, f"{kind.path}: the first edit made some runs fail")

problems = {client["name"]: [p["kind"] for p in client["problems"]] for client in judge("held-in-rebalance")["application"]["clients"]}
check("never-back" not in problems["billing"], f"a reader that commits after a long rebalance has not stayed away: {problems}")
waiting, kept_rows = (judge("late-outbox", *edits)["arrivals"][0] for edits in ((), [(edit_plan, {"is_role_given": True}, 0)]))
check((waiting["lost"], kept_rows["lost"]) == (55, 1227), "rows that wait in a table are lost only if it is said to be no outbox")
sys.exit(failed)
