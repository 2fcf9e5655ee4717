"""Edits copies of the kept runs in ways that do nothing to a cluster. SEED chooses the places and the names.

Each copy gets one `note` before its first action and one anywhere, and new names for all phases. Among the names are those
that `check` and `watch` give to their phases, and the run's own in another order.
"""
import json
import os
import random
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import kept

NOTE = {"kind": "note", "params": {"text": {"text": "hello", "num": 0}}, "at_ns": 0, "line": 1, "weight": 1, "inner": []}
NAMES = ("first records", "steady", "lost responses", "a leader dies", "all brokers die", "recovery", "rolling restart",
         "long outage", "refused writes", "before", "maintenance", "after", "watching")
# Other texts are sentences, which name phases.
JUDGEMENTS = ("verdict", "state", "kind", "code", "comeback", "reason")
# The actions themselves, and predictions, whose random draws come in another order then.
LEFT_ASIDE = ("actions", "action", "expected")
# Runs in which a note once changed a verdict.
ONCE_WRONG = ("homework-document", "minority-outage-document")


def places(events):
    """Where an action can be added: its phase, its index there, and the index of the event that it follows."""
    for at, event in enumerate(events):
        if event["event"] == "phase" and event["begin"]:
            yield event["phase"], 0, at
        elif event["event"] == "action" and event["step"] == "done" and event["action"] >= 0:
            yield event["phase"], event["action"] + 1, at


def add_note(phases, events, draw, is_early):
    """The steps of a chain are numbered after the actions of their phase, and nothing can be put between them."""
    first = next((at for at, event in enumerate(events) if event["event"] == "action"), len(events))
    fit = [(phase, index, at) for phase, index, at in places(events)
           if index <= len(phases[phase]["actions"]) and (at < first or not is_early)]
    if not fit:
        return None
    phase, index, at = draw.choice(fit)
    phases[phase]["actions"].insert(index, NOTE)
    for event in events:
        if event["event"] == "action" and event["phase"] == phase and event["action"] >= index:
            event["action"] += 1
    events[at + 1:at + 1] = [{"t": events[at]["t"] + after, "event": "action", "phase": phase, "action": index, "kind": "note",
                              "step": step, "node": -1, "nodes": [], "text": "hello"}
                             for after, step in enumerate(("requested", "effective", "done"), 1)]
    return phase, index


def rename(phases, events, draw):
    names = draw.sample(sorted({*NAMES, *(phase["name"] for phase in phases)}), len(phases))
    for phase, name in zip(phases, names):
        phase["name"] = name
    for event in events:
        if event["event"] == "phase" and event["begin"]:
            event["text"] = names[event["phase"]]


def replace(path, text):
    """A copy consists of links."""
    path.unlink()
    path.write_text(text)


def judge_edited(original, draw):
    header = json.loads((original / "run.json").read_bytes())
    events = [json.loads(line) for line in (original / "events.jsonl").read_bytes().splitlines()]
    for event in events:
        event.pop("files", None)  # or the edit would count as damage
    phases = header["plan"]["phases"]
    notes = [add_note(phases, events, draw, is_early) for is_early in (True, False)]
    rename(phases, events, draw)
    with tempfile.TemporaryDirectory(dir=kept.cache()) as scratch:
        run = shutil.copytree(original, Path(scratch, original.name), copy_function=os.link)
        replace(run / "run.json", json.dumps(header))
        replace(run / "events.jsonl", "".join(json.dumps(event, separators=(",", ":")) + "\n" for event in events))
        return notes, json.loads(subprocess.check_output([kept.PROGRAM, "report", "--format", "json", run]))


def facts(value, path=""):
    """All numbers, truths and judgements, by their place in the results."""
    if isinstance(value, (dict, list)):
        for key, member in value.items() if isinstance(value, dict) else enumerate(value):
            if key not in LEFT_ASIDE:
                yield from facts(member, f"{path}.{key}")
    elif not isinstance(value, str) or path.rpartition(".")[2] in JUDGEMENTS:
        yield path, value


failed = False
noted = 0
for folder in kept.runs("en.json", also=ONCE_WRONG):
    added, results = judge_edited(folder, random.Random(f"{os.environ.get('SEED', '1')} {folder.name}"))
    before, after = dict(facts(kept.results(folder.name))), dict(facts(results))
    changed = [f"{key}: {before.get(key)} -> {after.get(key)}" for key in {**before, **after} if before.get(key) != after.get(key)]
    noted += sum(action["action"] == "note" for action in results["actions"]) >= 2
    failed |= bool(changed)
    print(f"{'not ok' if changed else 'ok'} - {folder.name}, notes at {added}: {'; '.join(changed[:4]) or 'the same results'}")
is_enough = 2 * noted > len(kept.names())
print(f"{'ok' if is_enough else 'not ok'} - the analysis has seen the notes of {noted} runs")
sys.exit(failed or not is_enough)
