"""What hand_in.sh checks in a document that is to be handed in.

    words MD MOST           prose has at most MOST words
    sentences MD            an answer has one to three sentences before its evidence
    russian MD RUN          no English but names of the run, settings and quoted lines
    quotes MD RUN           quoted lines are in the logs, as often as the document says
    homework MD RUN         its answers have the values of results.json; MD has the details
    steps MD                each step has its picture, each but the first its command, and hardly a sentence a time mark
    lengths MD SCREEN       an outage is as long in its sentence as between its times, in its table and on the screen
    same HTML HTML          two renderings have the same elements and words
"""
import json
import re
import sys
from collections.abc import Iterator
from html.parser import HTMLParser
from pathlib import Path

FENCE = re.compile(r"^```\n(.*?)^```$", re.MULTILINE | re.DOTALL)
STANCE = re.compile(r"^\*\*[^*]+\*\* ")
# Names of products, settings and codes, and the scenario's words for an operation and an action.
KEPT_IN_RUSSIAN = re.compile(r"Kafka|Docker|kafka-python|Java-клиент|kchaos|ISR|UTC|acks|all|\w+(\.\w+)+|p\d\d|K\d\d\d|_\.\.\._|produce|stop")


def read(path: str) -> str:
    return Path(path).read_text(encoding="utf-8")


def prose(text: str) -> str:
    """Without quoted output, tables, pictures, the marks of blocks, and headings, which are the scenario's own words."""
    return "\n".join(line for line in FENCE.sub("", text).splitlines() if not line.startswith(("|", "<!--", "![", "#")))


def words(md: str, most: str) -> Iterator[str]:
    n = sum(bool(re.search(r"\w", word)) for word in prose(read(md)).split())
    print(f"# {n} words of prose")
    if n > int(most):
        yield f"more than {most}"


def answers(md: str) -> dict[str, str]:
    """By the id of the question."""
    return dict(re.findall(r"^### (\S+)\. .*\n\n((?s:.*?))<!-- kchaos:end", read(md).replace("\\_", "_"), re.MULTILINE))


def sentences(md: str) -> Iterator[str]:
    found = answers(md)
    if not found:
        yield "no answers"
    for name, answer in found.items():
        paragraph = STANCE.sub("", answer.split("\n")[0])
        n = len(re.findall(r"[.:]$|\. ", paragraph))
        if not 1 <= n <= 3:
            yield f"{name} has {n} sentences: {paragraph}"


def russian(md: str, run: str) -> Iterator[str]:
    header = json.loads(read(f"{run}/run.json"))
    named = [*header["topology"]["nodes"], *header["plan"]["topics"], *header["plan"]["workloads"]]
    named += header["plan"].get("programs", []) + json.loads(read(f"{run}/results.json")).get("watched", [])
    names = {item["name"] for item in named} | {"__consumer_offsets", "KafkaTimeoutError"}
    text = re.sub(r"<!--.*?-->|`[^`]*`|\]\(charts/.*?\)", "", FENCE.sub("", read(md))).replace("\\", "")
    for word in sorted(set(re.findall(r"(?<![\w.-])[A-Za-z_][\w.-]*\w", text)) - names):
        if not KEPT_IN_RUSSIAN.fullmatch(word):
            yield f"English: {word}"
    for word in re.findall(r"\b(?:раздел(?:|а|у|ом|е|ы|ов|ам|ах)|журнал\w*)\b", text):
        yield f"not the readers' word: {word}"


def quotes(md: str, run: str) -> Iterator[str]:
    found = re.findall(r"^(kafka\d) .* \((?:at .*|(\d+) such lines in .*)\):\n\n```\n(.*)", read(md), re.MULTILINE)
    if not found:
        yield "no line of a log is quoted"
    for node, count, line in found:
        log = read(f"{run}/logs/{node}.log")
        if line.removesuffix(" …") not in log:
            yield f"not in the log of {node}: {line}"
        if "NotEnoughReplicasException" in line and not 1 < int(count) <= log.count("NotEnoughReplicasException: "):
            yield f"{node} has no {count} such lines: {line}"


def homework(md: str, run: str) -> Iterator[str]:
    results = json.loads(read(f"{run}/results.json"))
    workloads = {workload["name"]: workload for workload in results["workloads"]}
    rate = f"{workloads['perf-test']['bulk']['per_s']:.0f}"
    outage = f"{workloads['event-writer']['run']['longest_outage_ns'] / 1e9:.2f} s"
    found = answers(md)
    for name, wanted in {
        "2": ["The active controller was kafka", "All 57 replicas in the cluster were in sync.", "LeaderId:", "`__consumer_offsets`"],
        "3.1": ["The 8 partitions of `test_topic` are written and read in parallel", "order", "PartitionCount: 8"],
        "3.2": ["stored on 3 brokers", "The ISR lists the replicas"],
        "3.3": ["2 of the 3 voters, so 1 may fail"],
        "4.1": [f"on average {rate} a second", "the client's own queue"],
        "4.2": ["With `linger.ms=50`, the client waits", "With `batch.size=16384`, Kafka's Java client"],
        "4.3": ["**Yes.**", "All 27 replicas of the scenario's topics are identical"],
        "5a.1": ["**Yes.**", "without interruption"],
        "5a.2": ["the active controller", "shrank from 3 to 2 replicas"],
        "5b.1": ["**No.**", f"`event-writer` was unable to write for {outage}", "NotEnoughReplicasException: "],
        "5b.2": ["**No.**", "an election needs 2 of 3 voters, and 1 was running"],
        "5b.3": ["min.insync.replicas, as quoted above", "could not connect to a node"],
        "5b.4": ["`event-reader` was without records", "`topic-lister` was still answered", "there was no active controller"],
        "5c.1": ["**Yes, after a pause.**", f"after an outage of {outage}", "The last `NotEnoughReplicasException`"],
        "5c.2": ["**Yes.**", "became the active controller"],
        "5d.1": ["**Yes.**", "The leadership is uneven"],
        "5d.3": ["**Yes.**", "none is lost, duplicated or out of order"],
    }.items():
        yield from (f"{name} lacks: {words}" for words in wanted if words not in found.get(name, ""))
    if "without interruption" in found["5b.4"]:
        yield "5b.4 calls a client uninterrupted"
    conclusions = read(md).partition("## Conclusions")[2]
    for pattern in (r"one of three nodes down .*writing worked.*kept its majority.*two in-sync replicas, enough",
                    r"two of three nodes down .*writing stopped.*lost its majority.*one in-sync replica, too few",
                    r"inferred, not measured.*`KafkaTimeoutError`", "No acknowledged record of kchaos' clients was lost"):
        if not re.search(pattern, conclusions):
            yield f"the conclusions lack: {pattern}"


def steps(md: str) -> Iterator[str]:
    found = re.findall(r"^<!-- kchaos:begin step-(\d+) -->\n(.*?)^<!-- kchaos:end", read(md), re.MULTILINE | re.DOTALL)
    if len(found) < 3:
        yield f"{len(found)} steps"
    for number, text in found:
        pictures = re.findall(r"^!\[.*\]\((.*)\)$", text, re.MULTILINE)
        if len(pictures) != 1 or "<svg" not in read(Path(md).parent / pictures[0]):
            yield f"step {number} has the pictures {pictures}"
        if number != "1" and not re.search(r"^(docker compose|kafka-producer-perf-test.sh) ", text, re.MULTILINE):
            yield f"step {number} has no command"
    marks = re.findall(r"\+\d+[.,]\d+ [sс]", prose(read(md)))
    if len(marks) > 2:
        yield f"time marks: {marks}"


def seconds(length: str) -> float:
    number, unit = length.split()
    return float(number) / (1000 if unit == "ms" else 1)


def lengths(md: str, screen: str) -> Iterator[str]:
    longest: dict[str, str] = {}
    n_told = 0
    for answer in read(md).partition("## All parameters")[0].split("\n### "):
        table = dict(re.findall(r"^\| `(\S+)` \| \d+ of .*\| (?:up to )?([\d.]+ m?s)[^|]*\|$", answer, re.MULTILINE))
        for length, start, end in re.findall(r"for (?:up to )?([\d.]+ m?s), from (\S+ s) to (\S+ s)", answer):
            n_told += 1
            # Each of the three is rounded to 10 ms.
            if abs(seconds(end) - seconds(start) - seconds(length)) > 0.015 or length not in table.values():
                yield f"{length} from {start} to {end}; the table has {table}"
        for name, length in table.items():
            longest[name] = max(length, longest.get(name, length), key=seconds)
    if not n_told:
        yield "no outage is described"
    for name, length in longest.items():
        shown = length if seconds(length) >= 1 else "under 1 s"
        if not re.search(rf"^{name} .*[ ~]{shown}", read(screen), re.MULTILINE):
            yield f"the screen lacks {length} for {name}"


class Outline(HTMLParser):
    """The elements of a document's body, and their words."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.parts: list[str] = []
        text = re.sub(r"<blockquote>.*?</blockquote>|</?details>", "", text.split("<body>")[-1], flags=re.DOTALL)
        self.feed(re.sub(r"<(/?)summary>", r"<\1p>", text))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        # GitHub makes paragraphs of the items of a list that has empty lines.
        if tag not in ("p", "ul", "tbody"):
            self.parts.append(f"<{tag}>")

    def handle_data(self, data: str) -> None:
        self.parts += data.split()


def same(one: str, other: str) -> Iterator[str]:
    a, b = (" ".join(Outline(read(path)).parts) for path in (one, other))
    if a != b:
        at = max(0, next((i for i, pair in enumerate(zip(a, b)) if pair[0] != pair[1]), min(len(a), len(b))) - 60)
        yield f"{a[at:at + 160]} / {b[at:at + 160]}"


if __name__ == "__main__":
    checks = {check.__name__: check for check in (words, sentences, russian, quotes, homework, steps, lengths, same)}
    problems = list(checks[sys.argv[1]](*sys.argv[2:]))
    for problem in problems:
        print(f"# {problem}")
    sys.exit(bool(problems))
