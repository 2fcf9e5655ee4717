"""The history of an example against the recording (docs/reference/proof.md). Each function yields what is wrong."""

import re
from collections import Counter
from collections.abc import Iterator

from capture import Capture
from ids import NEVER_SENT
from recording import ACKED, REJECTED, Json, Recording, ledger, whole_lines

RESPONSES = ("unanswered", "acknowledged", "rejected")
ID = re.compile(r"kc[0-9a-f]{8}w(\d\d)n(\d{8})|[0-9a-f]{8}-6b63-40(\d\d)-8000-0000(\d{8})|\d{6}(\d\d)(\d{8})")
STEPS_MOST = 12


class History:
    def __init__(self, run: Recording, told: Json) -> None:
        self.run, self.name, self.steps = run, told["name"], told["steps"]

    def times(self, *kinds: str) -> list[int]:
        return [step["at_ns"] for step in self.steps if step["kind"] in kinds]

    def texts(self, kind: str) -> list[str]:
        return [step["text"] for step in self.steps if step["kind"] == kind]

    @property
    def places(self) -> list[tuple[int, int]]:
        return sorted((int(p), int(o)) for p, o in re.findall(r"/(\d+)@(\d+)", " ".join(self.texts("found"))))


def differs(what: str, told: object, recorded: object) -> Iterator[str]:
    if told != recorded:
        yield f"{what}: {told}, but recorded {recorded}"


def receipts(run: Recording, workload: Json, producer: int, seqs: range) -> list[int]:
    return [at for at, _, seq, of, _ in run.rows(workload, "consumed", "<qqIHH") if of == producer and seq in seqs]


def of_record(h: History, index: int, seq: int, finding: str) -> Iterator[str]:
    run, only = h.run, range(seq, seq + 1)
    row = next((row for row in run.produced(run.workloads[index]) if row.seq == seq), None)
    if row is None:
        ranges = ledger(run.folder / "settle/copies", "<IIHB") + [(f.seq, 1, f.producer, 0) for f in run.found]
        yield from differs("copies", len(h.texts("found")), sum(of == index and first <= seq < first + n for first, n, of, _ in ranges))
        return
    own = [found for found in run.found if found.producer == index]
    copies = sorted((found.partition, found.offset) for found in own if found.seq == seq)
    reads = [receipts(run, w, index, only) for w in run.workloads]
    yield from differs("sent", h.times("sent"), [row.sent])
    yield from differs("response", h.times(RESPONSES[row.outcome]), [max(row.sent, row.done)])
    yield from differs("found", h.places, copies)
    yield from differs("absent", len(h.times("missing", "unverified")), int(not copies))
    if sum(map(len, reads)) <= STEPS_MOST:
        yield from differs("read", h.times("read"), sorted(at for of_one in reads for at in of_one))
    is_one = {
        "lost": row.outcome == ACKED and not copies and bool(h.texts("missing")),
        "vanished": any(reads) and not copies,
        "inconsistent_offsets": row.outcome == ACKED and (row.partition, row.offset) not in copies,
        "nonmonotonic_polls": any(reads),
        "duplicated": len(copies) > 1,
        "reordered": any(f.seq > seq and f.partition == p and f.offset < o for p, o in copies for f in own),
        "rejected": row.outcome == REJECTED,
        "redelivered": sum(map(len, reads)) > 1,
        "skipped": row.outcome == ACKED and bool(h.texts("unread")),
        "not_exactly_once": sum(text.endswith(" was found") for text in h.texts("note")) != 1,
    }
    yield from differs("it is an example", True, is_one[finding])


def of_transaction(h: History, index: int, seq: int, finding: str) -> Iterator[str]:
    row = next(row for row in h.run.asked(h.run.workloads[index]) if row.seq <= seq < row.offset)
    seqs = range(row.seq, row.offset)
    found = sum(f.producer == index and f.seq in seqs for f in h.run.found)
    reads = {at for w in h.run.workloads for at in receipts(h.run, w, index, seqs)}
    yield from differs("times", h.times("transaction"), [row.due, row.sent, row.done])
    yield from differs("found", sum(int(text.split()[0]) for text in h.texts("found")), found)
    yield from differs("reads that are not recorded", set(h.times("read")) - reads, set())
    is_aborted = row.outcome == REJECTED
    yield from differs("it is an example", True, is_aborted and bool(found or reads) if finding == "aborted_visible" else not is_aborted and found < len(seqs))


def of_request(h: History, index: int, seq: int, finding: str) -> Iterator[str]:
    workload = h.run.workloads[index]
    row = next(row for row in h.run.asked(workload) if row.seq == seq)
    if row.error == NEVER_SENT:
        yield from differs("not sent", (finding, h.times("rejected")), ("rejected", [row.due]))
        return
    counts = Counter({stage: n for of, n, w, stage in ledger(h.run.folder / "settle/arrived", "<IIHH") if (w, of) == (index, seq)})
    stages = workload.get("arrives", [])
    has = [counts[i] >= stage.get("times", 1) for i, stage in enumerate(stages)]
    yield from differs("sent", h.times("sent"), [row.sent])
    yield from differs("response", h.times(RESPONSES[row.outcome]), [max(row.sent, row.done)])
    yield from differs("stages", [step["kind"] == "found" for step in h.steps if step["at_ns"] is None][: len(has)], has)
    naming = sum(h.name in line for log in h.run.folder.glob("logs/*") for line in whole_lines(log))
    yield from differs("all lines with the id", len(h.texts("log")) >= min(naming, STEPS_MOST), True)
    is_one = {
        "lost": row.outcome == ACKED and not all(has) and bool(h.texts("missing")),
        "duplicated": any(counts[i] > 1 and f"found {counts[i]} times" in " ".join(h.texts("found")) for i in range(len(stages))),
        "dual_writes": row.outcome != ACKED and any(has) and not all(has),
        "out_of_order": row.outcome == ACKED and "behind the later request" in " ".join(h.texts("found")),
        "rejected": row.outcome == REJECTED,
    }
    yield from differs("it is an example", True, is_one[finding])


def of_captured(h: History, number: int, finding: str) -> Iterator[str]:
    capture = Capture(h.run)
    digest = capture.contents[number].hash
    rows = {i for i, content in enumerate(capture.contents) if content.hash == digest}
    writes = [w for w in capture.writes if rows.intersection(range(w.first_record, w.first_record + w.records))]
    first = next(w for w in writes if 0 <= number - w.first_record < w.records)
    copies = {(p, o) for (topic, p, o), content in capture.stored.items() if content.hash == digest and topic == capture.topics[first.topic]}
    yield from differs("first sent", h.times("sent")[:1], [first.sent])
    yield from differs("other attempts", set(h.times("sent")) - {w.sent for w in writes}, set())
    yield from differs("other acknowledgements", set(h.times("acknowledged")) - {w.done for w in writes if w.outcome == 0}, set())
    # Records with the same content may be other events.
    yield from differs("found", set(h.places), copies if len(rows) == len(h.times("sent")) else copies & set(h.places))
    is_lost = bool(h.texts("missing")) and not h.places and (first.acks == 0 or bool(h.times("acknowledged")))
    yield from differs("it is an example", True, is_lost if finding == "lost" else len(h.places) > 1)


def of_context(h: History) -> Iterator[str]:
    run = h.run
    times = [step["at_ns"] for step in h.steps if step["at_ns"] is not None]
    yield from differs("order", times, sorted(times))
    yield from differs("other faults", set(h.times("fault")) - {e["t"] for e in run.events("action", step="requested")}, set())
    for at, text in zip(h.times("log"), h.texts("log"), strict=True):
        stamp = f"+{at // 10**9}.{at % 10**9:09} "
        logs = run.folder.glob(f"logs/{re.split('[: ]', text)[0]}.*log")
        yield from differs(text, True, any(line.startswith(stamp) for log in logs for line in whole_lines(log)))
    ids = {node["name"]: node["id"] for node in run.nodes}
    for at, text in zip(h.times("leader"), h.texts("leader"), strict=True):
        if told := re.match(r"leader of (.+)/(\d+): ([^;]+);", text):
            reports = run.events("partition", topic=told[1], partition=int(told[2]), leader=ids[told[3]])
            yield from differs(text, True, any(report["t"] <= at for report in reports))


def mistakes(run: Recording, told: Json, finding: str) -> list[str]:
    """`finding`: the kind of expectation of which it is an example."""
    h = History(run, told)
    name, _, number = h.name.rpartition(":")
    if request := ID.fullmatch(h.name):
        index, seq = (int(part) for part in request.groups() if part)
        own = of_request(h, index, seq, finding)
    elif number.startswith("r"):
        own = of_captured(h, int(number[1:]), finding)
    else:
        index = [w["name"] for w in run.workloads].index(name)
        check = of_transaction if number.startswith("t") else of_request if run.workloads[index]["kind"] == "ask" else of_record
        own = check(h, index, int(number.lstrip("t")), finding)
    return [*own, *of_context(h)]
