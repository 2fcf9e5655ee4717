#!/usr/bin/env python3
"""lengthen_watch.py RUN SECONDS : adds a quiet time to the last phase of a recorded `kchaos watch`, in place.

The new records and queries have the rates of a real watch. Prints the number of new records.
"""

import json
import struct
import sys
from pathlib import Path
from typing import Any

Event = dict[str, Any]
MS = 10**6
SECOND = 1000 * MS
HEADER_BYTES = 16
RECORDS_PER_PARTITION = 10
PRODUCED = struct.Struct("<qqqqIihBB")
CONSUMED = struct.Struct("<qqIHH")
FOUND = struct.Struct("<qIHHH")


def read(path: Path) -> list[Event]:
    return [json.loads(line) for line in path.read_text().splitlines()]


def line_of(event: Event) -> str:
    return json.dumps(event, separators=(",", ":")) + "\n"


def add_records(run: Path, begin: int, seconds: int, ends: list[int]) -> int:
    path = run / "load/writer-0.produced"
    first = (path.stat().st_size - HEADER_BYTES) // PRODUCED.size
    rate = RECORDS_PER_PARTITION * len(ends)
    with (
        path.open("ab") as produced,
        (run / "load/reader-0.consumed").open("ab") as consumed,
        (run / "settle/found").open("ab") as found,
    ):
        for i in range(rate * seconds):
            due, partition = begin + i * SECOND // rate, i % len(ends)
            offset, seq = ends[partition] + i // len(ends), first + i
            produced.write(PRODUCED.pack(due, due, due + 45 * MS, offset, seq, partition, 0, 1, 0))
            consumed.write(CONSUMED.pack(due + 46 * MS, offset, seq, 0, partition))
            found.write(FOUND.pack(offset, seq, 0, partition, 0))
    return rate * seconds


def repeat_last(path: Path, counters: dict[str, str], per_second: int, seconds: int) -> None:
    """Repeats each node's last event of some kinds, and counts one member of it up."""
    last = {(e["event"], e.get("node")): e for e in read(path) if e["event"] in counters}
    events = sorted((e for e in last.values() if e.get("leads", True)), key=lambda e: e["t"])
    with path.open("a") as file:
        for _ in range(per_second * seconds):
            for event in events:
                event["t"] += SECOND // per_second
                event[counters[event["event"]]] += 1
                file.write(line_of(event))


def main(run: Path, seconds: int) -> None:
    events = read(run / "events.jsonl")
    end = max(e["t"] for e in events if e["event"] == "phase")
    ends = [e["end"] for e in events if e["event"] == "settled"]
    for event in events:
        event.pop("files", None)  # or the added rows would count as damage
        if event["t"] >= end:
            event["t"] += seconds * SECOND
        if event["event"] == "settled":
            for member in ("end", "high_watermark", "read"):
                event[member] += RECORDS_PER_PARTITION * seconds
    (run / "events.jsonl").write_text("".join(map(line_of, events)))
    repeat_last(run / "observer.jsonl", {"claim": "high_watermark", "metadata": "offset"}, 2, seconds)
    repeat_last(run / "instrument.jsonl", {"instrument": "cpu_ns"}, 1, seconds)
    print(add_records(run, end + 50 * MS, seconds, ends))


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]))
