"""Ends kept runs at a drawn moment, and compares their reports with those of the whole run.

SEED chooses runs and moments, and ROUNDS is their number. Half of the moments lie in an outage.
"""
import html
import json
import os
import random
import re
import sys
import tempfile
from pathlib import Path

import cut
import kept

SHAPES = ("en.json", "en.text", "en.short", "en.summary", "en.md", "en.details", "en.html", "en.junit", "en.tap")
SECOND = 10**9
# Before that, an outage is too young to be one, beside the limit of its workload.
NOTICED_AFTER = SECOND
LARGEST_BYTES = 150_000
# Their windows are those of single brokers, and one silent broker is no outage of the client.
ASK_EACH_BROKER = ("metadata", "describe")

# Nothing was verified, so none of this is known. Only a capture shows by itself that no record was sent twice.
NO_DAMAGE = re.compile(r"\b(?<![.,])(?<!losses not observed, )0 (acknowledged )?(records? )?(lost|duplicated|reordered|torn|copied again)"
                       r"|\b(lost|duplicated|reordered) 0\b|no such loss|this run shows none|none (is|was) lost"
                       r"|none of the \d+ acknowledged records? was lost|\d+ \| \d+ \| 0 \| [1-9]\d* \| 0 \| 0")
NO_OUTAGE_AT_ALL = re.compile(r"No client had an outage|longest outage:? none")
NO_OUTAGE_IN_PHASE = "There was no outage"
NO_OUTAGE_OF = (r"{0} \([\w-]+\): none", r"{0} \([\w-]+\): [\d.]+ % of \d+ succeeded in time, no outage", r"{0}(, [\w-]+)*: no outage")


def words(text):
    """Without markup, line breaks, and what the scenario expects. No phrase goes on behind the end of a paragraph or a label."""
    if "<html" in text[:200]:
        text = re.sub(r"<(script|style)\b.*?</\1>|</?[a-z][^>]*>", " ", re.sub(r"</(p|li|ul|text|section)>|<(?=svg)", r"¶\g<0>", text), flags=re.DOTALL)
    text = html.unescape(text)
    return re.sub(r"at (most|least) 0 |exactly 0 |lost: 0", "", " ".join(text.replace("`", "").split()))


def outages(results, at, since=0):
    """The workloads with an outage that lasted for a while in this time."""
    return [w["name"] for w in results["workloads"] if w["plane"] != "consume"
            and any(min(at, x["to_ns"]) - max(since, x["from_latest_ns"]) > w["late_after_ns"] + NOTICED_AFTER for x in w["windows"])]


def idle_columns(text, name):
    row = re.search(rf"^ *[\w-]+ {re.escape(name)} +(\S+)$", text, re.MULTILINE)
    return row[1].count("·") if row else 0


def never_idle(workload):
    return all(workload["over_time"]["due"][1:-1])


def says_none(expectation):
    return re.match(r"(no|0) (?!new client)", expectation["observed"] or "")


def wrong_verdicts(whole, short):
    is_unfinished = any(not phase["ended"] or phase["why"] == "interrupted" for phase in short["phases"])
    if short["verdict"] == "pass" and (is_unfinished or whole["verdict"] != "pass"):
        yield "the run passes"
    for before, now in zip(whole["expectations"], short["expectations"], strict=True):
        if {before["verdict"], now["verdict"]} == {"pass", "fail"} and now["kind"] != "survives":
            yield f"{now['text']} in {now['phase']}: {now['verdict']} instead of {before['verdict']}: {now['observed']}"
        # A count that has reached its lower limit stays there.
        if now["verdict"] == "pass" and now["phase"] is None and is_unfinished and now["kind"] != "survives" and "at_least" not in now["text"]:
            yield f"{now['text']} passes for the whole run"
        if now["verdict"] == "inconclusive" and now["kind"] != "survives" and says_none(now) and not says_none(before):
            yield f"{now['text']}: observed {now['observed']}"


def wrong_words(whole, at, reports):
    out = outages(whole, at)
    is_any_out = any(w["name"] in out and w["plane"] not in ASK_EACH_BROKER for w in whole["workloads"])
    patterns = [NO_DAMAGE, *([NO_OUTAGE_AT_ALL] if is_any_out else []),
                *(re.compile(r"(?<![\w-])" + pattern.format(re.escape(name))) for name in out for pattern in NO_OUTAGE_OF)]
    for shape in SHAPES[1:]:
        text = words(reports[shape])
        for name in (phase["name"] for phase in whole["phases"] if phase["name"].endswith("lost")):
            text = re.sub(rf"(?<!\b0 )(?<!records ){re.escape(name)}", "PHASE", text)
        yield from (f"{shape}: {text[max(0, found.start() - 50):found.end() + 20]}" for pattern in patterns if (found := pattern.search(text)))
    calm = [p for p in whole["phases"] if p["begun"] and p["begin_ns"] <= at and not outages(whole, min(at, p["end_ns"]), p["begin_ns"])]
    if reports["en.details"].count(NO_OUTAGE_IN_PHASE) > len(calm):
        yield f"en.details: more than {len(calm)} phases had no outage"
    for name in (w["name"] for w in whole["workloads"] if w["name"] in out and never_idle(w)):
        if idle_columns(reports["en.text"], name) > 2 or re.search(rf"idle: (`[\w-]+`, )*`{re.escape(name)}`", reports["en.md"]):
            yield f"{name} is shown as idle"


def draw_moment(name, draw):
    """From the first phase until the verification begins."""
    results = kept.results(name)
    last = min(e["t"] for e in cut.events_of(kept.run(name))
               if e["event"] in ("settled", "arrival") and e["t"] > results["end_ns"] or e.get("text") in ("drained", "settled", "not settled", "end"))
    spans = [(x["from_ns"], x["to_ns"]) for w in results["workloads"] for x in w["windows"]]
    first, until = draw.choice(spans) if spans and draw.random() < 0.5 else (results["begin_ns"], last)
    return min(draw.randint(first, max(first, until)), last - 1)


def try_cut(name, at, is_killed):
    whole = kept.results(name)
    with tempfile.TemporaryDirectory(dir=kept.cache()) as scratch:
        run = cut.cut_short(kept.run(name), Path(scratch, name), at, is_killed)
        reports = {shape: path.read_text() for shape, path in kept.tell_many(run, SHAPES, scratch).items()}
    short = json.loads(reports["en.json"])
    wrong = [*wrong_verdicts(whole, short), *wrong_words(whole, at, reports),
             *(f"en.json: {w['name']} had no outage" for w in short["workloads"]
               if w["name"] in outages(whole, at) and not w["windows"] and "unrecorded_from_ns" not in w)]
    print(f"{'not ok' if wrong else 'ok'} - {name}, {'killed' if is_killed else 'interrupted'} at +{(at - whole['begin_ns']) / SECOND:.2f} s")
    print("".join(f"# {text}\n" for text in wrong), end="")
    return not wrong


# Each of these went wrong once: the run, the seconds after its first phase began, and whether it is killed.
CASES = (("crash", 21.9, True), ("crash", 1, False), ("planted-clients", 30, False), ("random-2023", 3.12, True),
         ("shop-bugs", 61.97, False), ("live-user-data-acl", 18.49, False), ("live-user-data-retention", 12.29, False),
         ("full-below-min-isr", 19.89, False))

chance = random.Random(os.environ.get("SEED", "1"))
fit = [run.name for run in kept.runs(also=[case[0] for case in CASES])
       if (kept.ARCHIVES / f"{run.name}.tar.xz").stat().st_size < LARGEST_BYTES and (run / "settle").exists()]
cuts = [(name, kept.results(name)["begin_ns"] + int(seconds * SECOND), is_killed) for name, seconds, is_killed in CASES]
cuts += [(name, draw_moment(name, chance), chance.random() < 0.6) for name in chance.choices(fit, k=int(os.environ.get("ROUNDS", "14")))]
sys.exit(sum(not try_cut(*one) for one in cuts) > 0)
