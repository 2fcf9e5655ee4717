"""The reports of each kept run, read as printed, agree with each other.

The run `homework` gets a question, and has to be reported with the values that its data gives.
"""
import csv
import html
import itertools
import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import kept
from agreement_phases import IDLE, OUT, compare_phases
from agreement_summary import check_failed_capture, check_series, compare_summary

# The states of a workload as the page names them, from good to bad, with their signs.
SIGNS = {"idle": "·", "nothing to read": "·", "available": "█", "late": "▓", "some brokers not responding": "▄",
         "partly unavailable": "▒", "unavailable": "░", "not measured": "?",
         # of a topic or group of the user's application
         "working": "█", "stalled": "░", "not observed": "?"}
EVENTS = ("nothing to read", "some brokers not responding", "partly unavailable", "unavailable")
ROW = "[" + "".join(set(SIGNS.values())) + "]+"
ROUNDING = 0.001  # of the page's seconds


class Bar(NamedTuple):
    start: float
    end: float
    state: str


class Reports(NamedTuple):
    short: str
    text: str
    page: str
    writeup: str
    # without details
    document: str
    results: str


SHAPES = ("en.short", "en.text", "en.html", "en.details", "en.md", "en.json")
TOLD = (*SHAPES, "en.summary", "en.junit", "en.tap", "en.csv", "en.print", "ru.md")


def texts_of(name: str) -> list[str]:
    if name != "homework":
        return [kept.report(name, shape) for shape in SHAPES]
    with tempfile.TemporaryDirectory() as scratch:
        run = kept.copy(name, scratch)
        add_question(run)
        return [subprocess.check_output([kept.PROGRAM, "report", *kept.options_of(shape), run], encoding="utf-8")
                for shape in SHAPES]


def with_backticks(page: str) -> str:
    """Code as the terminal and JSON write it."""
    return re.sub("</?code>", "`", page)


def read(name: str) -> Reports:
    short, text, page, writeup, document, results = texts_of(name)
    return Reports(short, text, html.unescape(with_backticks(page)), writeup.replace("\\", ""), document.replace("\\", ""), results)


def lanes(page: str) -> Iterator[tuple[str, str, list[Bar]]]:
    """Name, kind and bars of watched topics and groups, and of the workloads that have a schedule."""
    for name, kind, lane in re.findall(
            r'<div class="lane served"><div class="name"><span>(.*?)</span><small>(.*?)</small>(.*)', page):
        bars = re.findall(rf'--a:([\d.]+);--b:([\d.]+)"[^>]*>({"|".join(SIGNS)})', lane)
        if "as fast as possible" not in lane and kind not in ("program", "service", "connector"):
            yield name, kind, [Bar(float(a), float(b), state) for a, b, state in bars]


def worst_sign(bars: list[Bar], start: float, end: float) -> str:
    states = [bar.state for bar in bars if bar.start < end and (bar.end > start or bar.start == start)]
    return SIGNS[max(states, key=list(SIGNS).index)] if states else ""


def compare_row(bars: list[Bar], row: str, column: float) -> Iterator[str]:
    for i, sign in enumerate(row):
        start, end = i * column, (i + 1) * column
        if sign not in {worst_sign(bars, start + a, end + b)
                        for a in (-ROUNDING, 0, ROUNDING) for b in (-ROUNDING, ROUNDING)}:
            yield f"{sign} at {start:g} s, where the page has {worst_sign(bars, start, end)}"
            return


def whole_or_cut(label: str) -> str:
    """A pattern; long labels have an ellipsis at their end or in their middle."""
    cuts = (f"{label[:n]}…{label[k:]}" for n in range(12, len(label)) for k in range(n + 1, len(label) + 1)
            if n + len(label) - k >= 18)
    return f"(?:{'|'.join(map(re.escape, (label, *cuts)))})"


def compare_rows(r: Reports, name: str, kind: str, bars: list[Bar], is_watched: bool) -> Iterator[str]:
    named = whole_or_cut(f"{kind} {name}") if is_watched else rf"(?!topic )\S+ {re.escape(name)}"
    for where, report, label, scale in (
            ("the screen", r.short, named if is_watched else rf"{name}(?: [a-z ]*)?", r"([\d.]+) (s) a column"),
            ("the text", r.text, f"  {named}", r"one column is ([\d.]+) (s)")):
        row, column = re.search(rf"^{label} +({ROW})", report, re.MULTILINE), re.search(scale, report)
        if where == "the screen" and not column and is_about_application(json.loads(r.results)):
            continue  # the findings took its room
        if where == "the screen" and is_watched and not row and re.search(r"and \d+ more of yours", report):
            continue  # it is only counted
        if not row or not column:
            yield f"{where} has no row of {name}"
            continue
        yield from (f"{name} in {where}: {text}" for text in compare_row(bars, row[1], float(column[1])))


def compare_chronology(r: Reports, name: str, bars: list[Bar]) -> Iterator[str]:
    listed = re.findall(rf"^\| \+([\d.]+) s \| {name}: ({'|'.join(EVENTS)}) \|$", r.writeup, re.MULTILINE)
    cut = re.search(r"^\| \+([\d.]+) s \|[^|]*\|\n\n\d+ more rows? \w+ not shown", r.writeup.partition("Chronology and recovery\n")[2], re.MULTILINE)
    drawn = [bar for bar in bars if bar.state in EVENTS and (not cut or bar.start < float(cut[1]) + 0.006)]
    if len(listed) != len(drawn) or any(
            state != bar.state or abs(float(at) - bar.start) > 0.006 for (at, state), bar in zip(listed, drawn)):
        yield f"{name}: the chronology has {listed}, the page {drawn}"


def compare_longest(r: Reports, name: str) -> Iterator[str]:
    conclusions = r.writeup[r.writeup.index("## Conclusions"):]
    sentence = re.search(rf"^- ({name} \(.*)\.$", conclusions, re.MULTILINE)
    if not sentence:
        return  # acks=0
    if f"<li>{sentence[1]}.</li>" not in r.page:
        yield f"the page lacks the write-up's conclusion: {sentence[1]}"
    longest = re.search(r"longest outage (.*?)( ±| \()", sentence[1])
    shown = re.search(rf"^{name} [a-z ]*{ROW}  ~?(.+)$", r.short, re.MULTILINE)
    if " s a column" not in r.short:
        return  # compare_rows() judges that
    if bool(longest) != bool(shown) or (longest and shown and shown[1] != re.sub(r"^[\d.]+ ms$", "under 1 s", longest[1])):
        yield f"{name}: the screen has {shown and shown[1]} out, the write-up: {sentence[1]}"


def is_about_application(results: dict) -> bool:
    """Its screen has a paragraph for each client instead of the story."""
    return any(x["kind"] == "recovered" for x in results["expectations"]) and bool(results.get("application"))


def compare_clients(r: Reports, results: dict) -> Iterator[str]:
    """What is said of each client of the application, and of its problems."""
    reports = {"text": r.text, "page": r.page, "write-up": r.document}
    for client in (results.get("application") or {}).get("clients", []):
        for line in (client["text"], *(problem["text"] for problem in client["problems"])):
            yield from (f"the {where} lacks: {line}" for where, report in reports.items()
                        if "".join(line.split()) not in "".join(report.split()))


def gave_way(line: str, results: dict) -> bool:
    """The screen of a pass leaves outages, and what the rows of the cluster show, to its timeline. An action never gives way."""
    details = (r"unavailable for|no answer from|became the active controller|in sync again"
               r"|^group \S+ lost a member|^a member left group|^\d+ commits? of \S+ failed")
    return results["verdict"] == "pass" and bool(re.search(details, line))


def compare(r: Reports) -> Iterator[str]:
    results = json.loads(r.results)
    watched = {(x["name"], x["kind"]) for x in results.get("watched", [])}
    for name, kind, bars in lanes(r.page):
        yield from compare_rows(r, name, kind, bars, (name, kind) in watched)
        if (name, kind) not in watched:
            yield from compare_chronology(r, name, bars)
            yield from compare_longest(r, name)
    yield from compare_clients(r, results)
    screen = " ".join(r.short.split())
    for line in re.findall(r"<li><b>[^<]*</b> <span>([^<]*)", r.page):
        if " ".join(line.split()) not in screen and not is_about_application(results) and not gave_way(line, results):
            yield f"the screen lacks the page's line: {line}"


def plain(text: str) -> str:
    return "".join(html.unescape(with_backticks(text)).replace("\\", "").split())


def compare_csv(results: dict, text: str) -> Iterator[str]:
    """The rows of a workload add up to its counts. They also cover the waits of --step, which do not count."""
    phases = [x for x in results["phases"] if x["begun"]]
    has_waits = any(b["begin_ns"] - a["end_ns"] > 10**9 for a, b in itertools.pairwise(phases))
    rows = list(csv.DictReader(text.splitlines()))
    for workload in (x for x in results["workloads"] if x["measurable"] and not x["bulk"]):
        for column in ("due", "served", "late", "rejected"):
            total = sum(int(row[column]) for row in rows if row["workload"] == workload["name"])
            if total < workload["run"][column] or (total > workload["run"][column] and not has_waits):
                yield f"CSV has {total} {column} of {workload['name']}, results.json {workload['run'][column]}"


def compare_languages(english: str, russian: str) -> Iterator[str]:
    """The verdict has the same counts."""
    verdicts = [re.findall(r"^\*\*.*", text, re.MULTILINE)[0] for text in (english, russian)]
    counts = [sorted(re.findall(r"\b\d\d+\b", re.sub(r"\d+(\.\d+){3}:\d+", "", verdict))) for verdict in verdicts]
    if counts[0] != counts[1]:
        yield f"the verdict has {counts[0]} in English, and {counts[1]} in Russian"


def compare_findings(name: str) -> Iterator[str]:
    """Each format has the verdict of results.json, and says nothing that the findings deny."""
    results = kept.results(name)
    told = {shape: kept.report(name, shape) for shape in TOLD}
    for shape in ("en.short", "en.text", "en.summary", "en.html", "en.md", "en.details", "en.print"):
        if plain(results["sentence"]) not in plain(told[shape]):
            yield f"{shape} lacks the sentence of the verdict"
    verdicts = [x["verdict"] for x in results["expectations"]]
    if verdicts and sorted(re.findall(r'^  verdict: "(\w+)"', told["en.tap"], re.MULTILINE)) != sorted(verdicts):
        yield "TAP has other verdicts"
    if told["en.junit"].count("<failure ") != verdicts.count("fail"):
        yield "JUnit has other failures"
    yield from compare_summary(kept.run(name), results, told)
    yield from compare_csv(results, told["en.csv"])
    yield from compare_languages(told["en.md"], told["ru.md"])
    denied = [r"(nearest (action|fault):|; during) (wait|note|start|heal)\b"]
    if not results["settlement"]:
        denied.append("verification (is missing|was incomplete|of all records is missing)")
    if any(x["stalls"] for x in results.get("watched", [])) or "stalled for up to" in told["en.text"]:
        denied += ["No client had an outage", "<dt>longest outage</dt><dd><strong>none"]
    for shape, text in told.items():
        found = re.search("|".join(denied), " ".join(text.split()))
        if found:
            yield f"{shape} says: {found[0]}"


def add_question(run: Path) -> None:
    """The kept run is older than its scenario's questions."""
    path = Path(run, "run.json")
    header = json.loads(path.read_text(encoding="utf-8"))
    names = [phase["name"] for phase in header["plan"]["phases"]]
    header["plan"]["questions"] = [{
        "id": "5b", "ask": "What still works?", "line": 1,
        "answers": [{"kind": "outage"}],
        "phases": [i for i, name in enumerate(names) if name.startswith("5b")]}]
    path.write_text(json.dumps(header), encoding="utf-8")


def check_homework(r: Reports) -> Iterator[str]:
    """Two of three nodes are stopped. `events` has one partition; `lister` asks each broker."""
    for report, words, wanted in (
            (r.writeup, "reader (consume): nothing to read from +59.50 s to +95.75 s.", True),
            (r.short, "· nothing to read", True),
            (r.page, ">nothing to read<", True),
            (r.writeup, "| +59.74 s | events: unavailable |", True),
            (r.writeup, "events: partly unavailable", False),
            (r.page, ">partly unavailable 35.46 s<", False),
            (r.short, "lister unavailable", False),
            (r.page, "lister: no answer from kafka1 for ", True),
            (r.page, "<dt>longest outage</dt><dd><strong>35.46 s", True),
            (r.writeup, "That is a part of an outage of 35.46 s, from +59.74 s to +95.20 s.", True),
            (r.writeup, "At least one partition was available", False),
            (r.writeup, " 9 of 9 ", False),
            (r.writeup, "`__consumer_offsets`", True)):
        if (words in report) != wanted:
            yield f"{'missing' if wanted else 'wrong'}: {words}"


def compare_each_phase(run: Path, r: Reports, seen: list[str]) -> Iterator[str]:
    facts = json.loads(r.results), json.loads((run / "run.json").read_text(encoding="utf-8"))["plan"]
    writeup = r.writeup
    yield from compare_phases(r.short, r.page, writeup, *facts, seen)
    if run.name != "homework":
        return
    for where, planted in (("screen", (r.short.replace("░", "█"), r.page, writeup)),
                           ("page", (r.short, r.page.replace(">nothing to read<", ">available<"), writeup)),
                           ("write-up", (r.short, r.page, writeup.replace("nothing to read: ", "unavailable: ")))):
        if not any(compare_phases(*planted, *facts, [])):
            yield f"a wrong state in the {where} is not noticed"


def main(runs: list[Path]) -> int:
    failed = False
    n_lanes = 0
    seen: list[str] = []
    for run in runs:
        name = run.name
        reports = read(name)
        problems = [*compare(reports), *compare_findings(name), *(check_homework(reports) if name == "homework" else ())]
        problems += compare_each_phase(run, reports, seen)
        n_lanes += len(list(lanes(reports.page)))
        for problem in problems:
            print(f"# {problem}")
        print(f"{'not ok' if problems else 'ok'} - the reports of {name} agree")
        failed |= bool(problems)
    for what, check in (("the error of a failed capture is said once", check_failed_capture), ("a series names its boundary", check_series)):
        problems = list(check())
        print(*(f"# {problem}" for problem in problems), f"{'not ok' if problems else 'ok'} - {what}", sep="\n")
        failed |= bool(problems)
    print(f"{'ok' if n_lanes else 'not ok'} - {n_lanes} workloads were compared")
    counts = [sum(state in states for state in seen) for states in (("available",), IDLE, OUT)]
    print(f"{'ok' if all(counts) else 'not ok'} - of {len(seen)} phases of workloads, "
          f"{counts[0]} were served, {counts[1]} idle and {counts[2]} out")
    return int(failed or not n_lanes or not all(counts))


if __name__ == "__main__":
    sys.exit(main(kept.runs(*TOLD, also=["homework"])))
