"""What agreement.py asks of the summary: a fact has one figure, a cause is said once, and a pass names its boundary."""
import html
import json
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import kept

LENGTH = r"\d+ min \d+ s|[\d.]+ m?s"
TILE = re.compile(r'<div( class="decided")?><dt>(.*?)</dt><dd><strong>(.*?)</strong>')
# These ask each broker. results.json counts a silent one, and the reports only the time in which all were.
OF_BROKERS = ("metadata", "describe")
# A shorter reason may be a part of another sentence by chance.
CAUSE_CHARS = 30


def plain(text: str) -> str:
    """Without markup, escapes and line breaks. Scripts have the logs, which repeat errors as they please."""
    text = re.sub(r"<script.*?</script>", "", text, flags=re.DOTALL)
    return " ".join(re.sub(r"[\\`*]", "", html.unescape(re.sub(r"</?(code|b|span|q)\b[^>]*>", "", text))).split())


def length_text(ns: int) -> str:
    if ns >= 119.995e9:
        return "{} min {} s".format(*divmod(int(ns / 1e9 + 0.5), 60))
    return f"{ns / 1e9:.2f} s" if ns >= 999.5e6 else f"{ns / 1e6:.{int(ns < 9.95e6)}f} ms"


def compare_longest_outage(results: dict, told: dict[str, str]) -> Iterator[str]:
    shown = next((text for _, what, text in TILE.findall(told["en.html"]) if what == "longest outage"), None)
    for shape in ("en.summary", "en.junit", "en.tap"):
        if shown and f"longest outage: {shown}" not in plain(told[shape]):
            yield f"{shape} lacks the page's longest outage, {shown}"
    length = re.match(LENGTH, shown or "")
    conclusion = re.search(r"^- \**The longest outage.*", told["en.md"], re.MULTILINE)
    if length and not (conclusion and length[0] in conclusion[0]):
        yield f"the page's longest outage is {shown}, that of the conclusions: {conclusion and conclusion[0]}"
    out = [x for x in results["expectations"] if x["verdict"] == "fail" and x["kind"] in ("healthy", "partitions")
           and re.search("offline|no writes|refusing", x["observed"])]
    if out and not length:
        yield f"the page's longest outage is {shown}, although {out[0]['observed']}"


def compare_workload(load: dict, told: dict[str, str]) -> Iterator[str]:
    """Wherever a length stands for the longest outage of a workload, it is that of results.json."""
    name, longest = re.escape(load["name"]), length_text(load["run"]["longest_outage_ns"])
    for shape, pattern in (("en.short", rf"^{name} \S* +\S+  [~≤]?({LENGTH}) out$"),
                           ("en.md", rf"The longest outage was that of `{name}`: (?:up to )?({LENGTH})"),
                           ("en.html", rf"<dt>longest outage</dt><dd><strong>({LENGTH})[^<]*</strong>\s*<\w+>{name}, ")):
        found = re.search(pattern, told[shape], re.MULTILINE)
        if found and found[1] != longest:
            yield f"{shape} gives {load['name']} {found[1]}, results.json {longest}"


def compare_parts(load: dict, results: dict, told: dict[str, str]) -> Iterator[str]:
    """A figure is the length of an outage, or it says that it is a part of one."""
    name = re.escape(load["name"])
    lengths = set()
    for w in load["windows"]:
        start, end = (w["from_ns"] + w["from_latest_ns"]) // 2, (w["to_earliest_ns"] + w["to_ns"]) // 2
        ns = min(end, results["end_ns"]) - max(start, results["begin_ns"])
        lengths |= {length_text(ns + error) for error in (-2, 0, 2)}
    whole = rf"(?:(?:{LENGTH})(?: ± ?(?:{LENGTH}))? of )?(?:at most )?({LENGTH})"
    lane = re.search(rf'<div class="lane served"><div class="name"><span>{name}</span>.*', told["en.html"])
    for shape, text, pattern in (
            ("en.summary", told["en.summary"], rf"^- {name} \(.*?longest outage {whole}"),
            ("en.summary", told["en.summary"], rf"\| {whole}[^|(]*\({name}, [^|]*, at \+"),
            ("en.short", " ".join(told["en.short"].split()), rf" s {name} unavailable for {whole}"),
            ("en.html", lane[0] if lane else "", rf">(?:partly )?unavailable(?:, longest outage)? ({LENGTH})")):
        for length in set(re.findall(pattern, text, re.MULTILINE)) - lengths:
            yield f"{shape} gives {load['name']} an outage of {length}, which it did not have"


def compare_decided(results: dict, page: str) -> Iterator[str]:
    """The page of a FAIL begins with the figure in the verdict's sentence, and that of another run marks none."""
    tiles = TILE.findall(page)
    if results["verdict"] != "fail":
        yield from (f"{what} is marked as deciding" for decided, what, _ in tiles if decided)
        return
    decided, what, text = tiles[0]
    number = re.search(r"\d[\d.]*", text)
    # The sentence may split the number: "464 requests lost, 12 other records lost".
    said = results["sentence"] + "".join(f" {sum(map(int, x))}" for x in re.findall(r"^(\d+) of .*, (\d+) other", results["sentence"]))
    # Of several risks, the verdict has the worst.
    number = None if "risks in the Compose file" in what else number
    if not decided or (number and not re.search(rf"(?<![\d.]){re.escape(number[0])}(?!\.?\d)", said)):
        yield f"the first figure is {what}: {text}, but the verdict is {results['sentence']}"
    failed = {results["expectations"][x["failed"]]["kind"] for x in results.get("figures", []) if x["failed"] is not None}
    # Two expectations may fail by one number.
    for x in results["expectations"]:
        if x["verdict"] == "fail" and x["kind"] not in failed and not any(
                y["failed"] is not None and y["text"].split(" ±")[0] in x["observed"] for y in results.get("figures", [])):
            yield f"no figure has what failed {x['text']}"


def repeated(causes: set[str], told: dict[str, str], shapes: tuple[str, ...]) -> Iterator[str]:
    for shape in shapes:
        text = plain(told[shape])
        for cause in sorted(causes):
            if text.count(plain(cause)) > 1:
                yield f"{shape} says {text.count(plain(cause))} times: {cause}"


def compare_causes(results: dict, told: dict[str, str]) -> Iterator[str]:
    """Page and text also have tables of evidence, in which each action and client has its row."""
    whys = {x["why"] for x in results["expectations"] if len(x["why"] or "") >= CAUSE_CHARS}
    errors = {x["proof"] for x in results["actions"] if x["failed"] and len(x["proof"] or "") >= CAUSE_CHARS}
    yield from repeated(whys | errors, {**told, "en.summary": told["en.summary"].partition("<details>")[0]}, ("en.short", "en.summary"))
    for why in sorted(whys):
        for shape in ("en.short", "en.summary", "en.text", "en.html"):
            # A run that ended before its first action has the reason in the words of its verdict.
            is_cut = shape == "en.short" and ("more in `kchaos report`" in told[shape] or not results["actions"])
            if plain(why) not in plain(told[shape]) and not is_cut:
                yield f"{shape} never says: {why}"


def judged(run: Path, *options: str) -> dict:
    return json.loads(subprocess.check_output([kept.PROGRAM, "report", "--format", "json", *options, run]))


def compare_boundary(run: Path, results: dict, told: dict[str, str]) -> Iterator[str]:
    """What a pass names as not checked is in the account, and is just what --complete refuses."""
    if results["verdict"] != "pass":
        return
    is_open = any(x["state"] == "not-checked" for x in results["coverage"])
    if is_open != ("not checked: " in results["sentence"]) or ("ran without" in results["sentence"] and not is_open):
        yield f"the account and the verdict differ: {results['sentence']}"
    if (judged(run, "--complete")["verdict"] != "pass") != is_open:
        yield "--complete does not follow the account"
    for shape in ("en.junit", "en.tap"):
        if plain(results["sentence"]) not in plain(told[shape]):
            yield f"{shape} lacks the sentence of the pass"


def compare_summary(run: Path, results: dict, told: dict[str, str]) -> Iterator[str]:
    yield from compare_longest_outage(results, told)
    for load in (x for x in results["workloads"] if x["measurable"] and not x["bulk"] and x["plane"] not in OF_BROKERS):
        yield from compare_workload(load, told)
        yield from compare_parts(load, results, told)
    yield from compare_decided(results, told["en.html"])
    yield from compare_causes(results, told)
    yield from compare_boundary(run, results, told)


def check_failed_capture() -> Iterator[str]:
    """Without its helper image, the capture fails on each node with the same error, and sees no client."""
    error = "the image of the helper containers cannot be built, because its base image is missing"
    with tempfile.TemporaryDirectory() as scratch:
        run = kept.copy("shop-correct", scratch)
        notes = [json.loads(line) for line in (run / "capture/notes.jsonl").read_text(encoding="utf-8").splitlines()]
        notes = [{**x, "count": 0, "text": error} if x["kind"] == "period" else x for x in notes if x["kind"] in ("period", "end")]
        (run / "capture/notes.jsonl").write_text("".join(json.dumps(x) + "\n" for x in notes), encoding="utf-8")
        for name in ("records", "stored", "writes"):
            (run / "capture" / name).unlink()
        shapes = ("en.short", "en.summary", "en.text", "en.html", "en.md")
        told = {shape: path.read_text(encoding="utf-8") for shape, path in kept.tell_many(run, shapes, scratch).items()}
    yield from repeated({error}, told, shapes)
    yield from (f"{shape} lacks the error" for shape in shapes if error not in plain(told[shape]))
    yield from (f"{shape} counts 0 clients" for shape in shapes if "0 captured clients" in told[shape])


def check_series() -> Iterator[str]:
    """A series passes within the boundary of its runs."""
    with tempfile.TemporaryDirectory() as scratch:
        for name in ("A1", "A2"):
            header = Path(shutil.copytree(kept.run("stores-unseen-reader"), Path(scratch, name)), "run.json")
            # As if the user had named the path.
            header.write_text(re.sub(r'("finds_path": *)true', r"\1false", header.read_text(encoding="utf-8")), encoding="utf-8")
        for options, wanted in (((), "pass: passed 2 of 2; up to topic orders; not checked: what group audit does"),
                                (("--complete",), "inconclusive: passed 0 of 2")):
            said = subprocess.run([kept.PROGRAM, "compare", *options, scratch], capture_output=True, text=True, check=False).stdout
            if wanted not in " ".join(said.split()):
                yield f"a series lacks: {wanted}"
