"""What a run recorded, read as docs/reference/run-directory.md describes it. Nothing here is a result."""

import json
import struct
from functools import cached_property
from pathlib import Path
from typing import Any, NamedTuple

from spans import FOREVER, SECOND

Json = dict[str, Any]

UNKNOWN, ACKED, REJECTED = range(3)


class Sent(NamedTuple):
    """A record, a request or a transaction."""

    due: int
    sent: int
    done: int
    offset: int
    seq: int
    partition: int
    error: int
    outcome: int
    warm: int

    @property
    def is_aborted_on_purpose(self) -> bool:
        """Of a record or a transaction. The record was acknowledged."""
        return self.outcome == REJECTED and self.error == 0


class Received(NamedTuple):
    at: int
    offset: int
    seq: int
    producer: int
    partition: int


class Found(NamedTuple):
    offset: int
    seq: int
    producer: int
    partition: int
    topic: int


class Period(NamedTuple):
    """A phase, or the whole measurement. `why` it ended is None if it did not."""

    name: str
    begin: int
    end: int
    why: str | None


def ledger(path: Path, layout: str) -> list[tuple[int, ...]]:
    data = path.read_bytes()[16:] if path.exists() else b""
    return list(struct.iter_unpack(layout, data[: len(data) - len(data) % struct.calcsize(layout)]))


def whole_lines(path: Path) -> list[str]:
    text = path.read_text(encoding="utf-8", errors="replace") if path.exists() else ""
    return text.split("\n")[:-1]


class Recording:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        run = json.loads((folder / "run.json").read_text(encoding="utf-8"))
        self.plan: Json = run["plan"]
        self.replacement: Json = run.get("replacement") or {}
        self.workloads: list[Json] = self.plan["workloads"]
        for workload in self.workloads:
            workload["is_java"] = workload.get("is_java") or workload.get("client") == "java"
        self.nodes: list[Json] = run["topology"]["nodes"]
        self.companions: list[Json] = run["topology"].get("companions", [])
        self.is_replaced = bool(run.get("replacement", {}).get("nodes"))
        self.snapshots = self.stream("snapshots")
        self.by_kind: dict[str, list[Json]] = {}
        for name in ("events", "observer", "engine", "load", "instrument", "watched", "user-data", "health"):
            for event in self.stream(name):
                self.by_kind.setdefault(event["event"], []).append(event)
        for events in self.by_kind.values():
            events.sort(key=lambda event: event["t"])

    def stream(self, name: str) -> list[Json]:
        return [json.loads(line) for line in whole_lines(self.folder / f"{name}.jsonl")]

    def events(self, event: str, **members: object) -> list[Json]:
        """Those of one kind that have these members, by time."""
        wanted = members.items()
        return [found for found in self.by_kind.get(event, []) if wanted <= found.items()]

    def rows(self, workload: Json, suffix: str, layout: str) -> list[tuple[int, ...]]:
        files = (f"{workload['name']}-{n}.{suffix}" for n in range(len(self.ledger_files)))
        return [row for name in files for row in ledger(self.folder / "load" / name, layout)]

    @cached_property
    def first_fault(self) -> int:
        """The request of the first action that can harm. Of repeat and storm, the steps count."""
        no_faults = ("note", "wait", "repeat", "storm", "start", "start-client", "unpause", "connect", "heal")
        needless = {
            (event["phase"], event["action"])
            for event in self.events("action", kind="move", step="effective", nodes=[])
        }
        faults = (
            event["t"]
            for event in self.events("action", step="requested")
            if event["kind"] not in no_faults and (event["phase"], event["action"]) not in needless
        )
        return min([FOREVER, *faults])

    @cached_property
    def user_waits(self) -> list[tuple[int, int]]:
        """With --step, until the next phase begins."""
        begins = [event["t"] for event in self.events("phase", begin=True)]
        marks = [event["t"] for event in self.events("run", text="waiting for the user")]
        return [(mark, min((at for at in begins if at >= mark), default=mark)) for mark in marks]

    @cached_property
    def ledger_files(self) -> list[Path]:
        return list(self.folder.glob("load/*"))

    def produced(self, workload: Json) -> list[Sent]:
        return [Sent(*row) for row in self.rows(workload, "produced", "<qqqqIihBB")]

    def asked(self, workload: Json) -> list[Sent]:
        return [Sent(*row) for row in self.rows(workload, "asked", "<qqqqIihBB")]

    def group_of(self, workload: Json) -> list[Json]:
        """The workload, and those that read its topic in its group."""
        if not workload.get("group"):
            return [workload]
        keys = ("kind", "topic", "group")
        return [w for w in self.workloads if all(w.get(k) == workload.get(k) for k in keys)]

    def received(self, workload: Json) -> list[Received]:
        rows = (self.rows(w, "consumed", "<qqIHH") for w in self.group_of(workload))
        return sorted(Received(*row) for of_one in rows for row in of_one)

    @cached_property
    def found(self) -> list[Found]:
        return [Found(*row) for row in ledger(self.folder / "settle/found", "<qIHHH")]

    @cached_property
    def logs(self) -> dict[int, list[tuple[int, str]]]:
        """Time and text of the lines, by node id."""
        logs = {}
        for node in self.nodes:
            lines = whole_lines(self.folder / "logs" / f"{node['name']}.log")
            parts = (line.partition(" ") for line in lines)
            logs[node["id"]] = [(int(at.replace(".", "")), text) for at, _, text in parts]
        return logs

    @cached_property
    def phases(self) -> list[Period]:
        """Those that began."""
        periods = []
        for begun in self.events("phase", begin=True):
            name = self.plan["phases"][begun["phase"]]["name"]
            ends = self.events("phase", begin=False, phase=begun["phase"])
            end, why = (ends[0]["t"], ends[0]["text"]) if ends else (FOREVER, None)
            periods.append(Period(name, begun["t"], end, why))
        return periods

    @cached_property
    def measurement(self) -> Period:
        return Period("whole run", self.phases[0].begin, self.phases[-1].end, self.phases[-1].why)

    def ids(self, role: str) -> list[int]:
        return [node["id"] for node in self.nodes if role in node["roles"]]

    def producers(self, topic: str) -> list[Json]:
        return [w for w in self.workloads if w["kind"] == "produce" and w["topic"] == topic]

    def time(self, at: int) -> str:
        """As the reports write it."""
        return f"{(at - self.measurement.begin) / SECOND:+.2f} s"


def plane_of(workload: Json) -> str:
    return str(workload["ask"] if workload["kind"] == "ask" else workload["kind"])


def has_transactions(workload: Json) -> bool:
    return bool(workload.get("commit_every_ns") or workload.get("commit_records"))


def is_bulk(workload: Json) -> bool:
    return bool(workload.get("records"))


def has_no_acks(workload: Json) -> bool:
    return bool(workload["kind"] == "produce" and workload["acks"] == "0")


def setting(workload: Json, name: str, default: str) -> str:
    return str(workload["config"].get(name, {"text": default})["text"])
