"""Drops or delays one answer in copies of the kept runs. SEED chooses the answers, EDITS is their number for each run."""
import functools
import json
import os
import random
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import drawn
import kept
from edits import Edited

SECOND = 10**9
OF_CONTROLLERS = ("claim", "belief")
JUDGED_BY_ANSWERS = {"quorum", "controller_changes", "stale_controller", "isr", "isr_changes", "leaders", "partitions", "survives"}


class Event(dict):
    """It remembers its line, which an edit leaves as it is for most."""

    def __init__(self, line):
        super().__init__(json.loads(line))
        self.line = line


@functools.lru_cache(maxsize=2)
def read(path):
    return [Event(line) for line in path.read_text(encoding="utf-8").splitlines() if line.endswith("}")]


def listener(event):
    return event.get("node"), event.get("side", "controller" if event["event"] in OF_CONTROLLERS else "broker")


def disturb(seen, who, start, delay):
    """From a second on, the query times out, and the next answer repeats the state. None: the listener was down anyway."""
    end = start + (delay if delay < SECOND else SECOND + SECOND // 15)
    own = [e for e in seen if listener(e) == who and e["t"] < end]
    reach = [e for e in own if e["event"] == "reach"]
    if not all(e["up"] for e in [e for e in reach if e["t"] < start][-1:] or [{"up": False}]):
        return None
    if not all(e["up"] for e in reach if e["t"] >= start):
        return None
    edited = [{**e, "t": end} if start <= e["t"] < end and listener(e) == who else e for e in seen]
    if delay >= SECOND:
        about = {"event": "reach", "node": who[0], "side": who[1]}
        edited += [{"t": start + SECOND, **about, "up": False, "text": "timed out: no answer within 1.00 s"},
                   {"t": end - 1, **about, "up": True}]
        edited += [{**e, "t": end} for e in own if e["event"] == "claim"][-1:]
    return sorted(edited, key=lambda e: e["t"])


def verdicts(results):
    return [x["verdict"] for x in results["expectations"]]


def analyse(run, seen):
    with tempfile.TemporaryDirectory(dir=kept.cache()) as scratch:
        copy = shutil.copytree(run, Path(scratch, run.name), copy_function=os.link)
        Edited(copy)  # without the list of its files
        (copy / "observer.jsonl").unlink()
        (copy / "observer.jsonl").write_text("".join((e.line if isinstance(e, Event) else json.dumps(e)) + "\n" for e in seen), encoding="utf-8")
        return json.loads(subprocess.check_output([kept.PROGRAM, "report", "--format", "json", copy]))


def flips(run, seen):
    before, after = kept.results(run.name), analyse(run, seen)
    return [x for was, x in zip(verdicts(before), after["expectations"], strict=True) if {was, x["verdict"]} == {"pass", "fail"}]


def phase_ends(run):
    return [e["t"] for e in read(run / "events.jsonl") if e["event"] == "phase" and not e["begin"]]


def ended_a_phase(run, seen, who, start):
    """Did an `until` end on an answer that the edit takes away? Then the phase would have gone on, which a copy cannot show."""
    ends = [e["t"] for e in read(run / "events.jsonl") if e["event"] == "phase" and e["text"] == "until" and 0 <= e["t"] - start < 2 * SECOND]
    return any(max(start, end - SECOND // 10) <= e["t"] <= end and listener(e) == who for end in ends for e in seen)


def edits(run, seen):
    """Around the ends of phases and the changes of the state, where an answer matters most."""
    draw, ends = random.Random(f"{os.environ.get('SEED', '1')} {run.name}"), phase_ends(run)
    changes = [e for e in seen if e["event"] in ("belief", "partition") and ends and ends[0] < e["t"] < ends[-1]]
    answers = [e for e in seen if e["event"] in ("claim", "metadata")]
    for _ in range(int(os.environ.get("EDITS", "2")) if ends and answers else 0):
        moment = draw.choice(changes)["t"] if changes and draw.random() < 0.5 else draw.choice(ends)
        who = listener(draw.choice([e for e in answers if abs(e["t"] - moment) < SECOND] or answers))
        start, delay = moment - draw.randrange(SECOND + SECOND // 15), draw.choice((SECOND, SECOND, draw.randrange(SECOND)))
        if not ended_a_phase(run, seen, who, start):
            yield who, start, delay


failed = False


def check(holds, text):
    global failed
    failed |= not holds
    print(f"{'ok' if holds else 'not ok'} - {text}")


def rests_on_answers(run):
    return any(x["kind"] in JUDGED_BY_ANSWERS for x in kept.results(run.name)["expectations"])


for run in [run for run in kept.runs("en.json") if run.name in drawn.names() or rests_on_answers(run)]:
    seen = read(run / "observer.jsonl") if (run / "observer.jsonl").exists() else []
    tried = [(edit, flips(run, edited)) for edit in edits(run, seen) if (edited := disturb(seen, *edit))]
    for edit, flipped in tried:
        for x in flipped:
            print(f"# {edit}: {x['verdict']}: {x['expected']}: {x['observed']}")
    if tried:
        check(not any(flipped for _, flipped in tried), f"{run.name}: no single answer decides a verdict")

run = kept.run("live-minority")
seen, end = read(run / "observer.jsonl"), phase_ends(run)[2]
leader = [e for e in seen if e["event"] == "claim" and e["leads"] and e["t"] < end][-1]
check(set(verdicts(analyse(run, disturb(seen, listener(leader), end - SECOND - SECOND // 30, SECOND)))) == {"pass"},
      "a controller that misses the last query of a phase has led all the same")
check(set(verdicts(analyse(run, [e for e in seen if listener(e)[1] != "controller"]))) == {"pass", "inconclusive"},
      "controllers that cannot be reached are not absent")
sys.exit(failed)
