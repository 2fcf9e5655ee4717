"""What a capture recorded, as src/model/run/captured.h describes it. Nothing here is a result."""

import struct
from collections import defaultdict
from functools import cached_property
from typing import NamedTuple

from recording import Json, Recording

PRODUCE, FETCH, SHARE_FETCH = 0, 1, 78


class Client(NamedTuple):
    """Clients that differ only in their library are one here."""

    service: str | None
    address: str | None
    client_id: str | None

    def __str__(self) -> str:
        return f"{self.service or self.address or 'this machine'} ({self.client_id})"


class Write(NamedTuple):
    sent: int
    done: int
    offset: int
    append_ms: int
    producer_id: int
    first_record: int
    records: int
    connection: int
    topic: int
    partition: int
    sequence: int
    epoch: int
    error: int
    acks: int
    outcome: int
    flags: int

    @property
    def is_transactional(self) -> bool:
        return bool(self.flags & 1)


class Content(NamedTuple):
    hash: int
    # None: the log has the broker's time instead.
    timestamp: int | None


class Capture:
    def __init__(self, run: Recording) -> None:
        self.run = run
        self.by_kind: dict[str, list[Json]] = defaultdict(list)
        for note in run.stream("capture/notes"):
            # Numbers that are 0 are not written.
            self.by_kind[note["kind"]].append(defaultdict(int, note))
        self.topics: dict[int, str] = {n["topic"]: n.get("name", "") for n in self.by_kind["topic"]}

    def rows(self, name: str, layout: str) -> list[tuple[int, ...]]:
        path = self.run.folder / "capture" / name
        data = path.read_bytes() if path.exists() else b""
        whole = len(data) - len(data) % struct.calcsize(layout)
        return list(struct.iter_unpack(layout, data[:whole]))

    @cached_property
    def clients(self) -> dict[int, Client]:
        """By connection; without those of nodes and of kchaos."""
        names = {n["connection"]: n.get("name") for n in self.by_kind["named"]}
        left_out = {n["connection"] for n in self.by_kind["left_out"]}
        clients = {
            n["connection"]: Client(
                n.get("service"), n.get("address"), names.get(n["connection"], n.get("name"))
            )
            for n in self.by_kind["connection"]
            if n["connection"] not in left_out
        }
        return {number: c for number, c in clients.items() if c.client_id != "kchaos"}

    def notes(self, kind: str) -> list[Json]:
        """Of the connections of clients."""
        return [note for note in self.by_kind[kind] if note["connection"] in self.clients]

    @cached_property
    def writes(self) -> list[Write]:
        rows = sorted(Write(*row) for row in self.rows("writes", "<qqqqqQIIIiihhhBB"))
        return [write for write in rows if write.connection in self.clients]

    @cached_property
    def contents(self) -> list[Content]:
        return [Content(*row) for row in self.rows("records", "<Qq")]

    @cached_property
    def stored(self) -> dict[tuple[str, int, int], Content]:
        """By topic, partition and offset."""
        return {
            (self.topics[topic], partition, offset): Content(digest, None if is_brokers else at)
            for offset, digest, at, topic, partition, is_brokers in self.rows("stored", "<qQqIiB")
        }

    @cached_property
    def log_ends(self) -> dict[tuple[str, int], int]:
        """Of the partitions that were read completely."""
        logs = (note for note in self.by_kind["log"] if not note.get("text"))
        return {(self.topics[note["topic"]], note["partition"]): note["count"] for note in logs}

    @cached_property
    def purged_below(self) -> dict[tuple[str, int], int]:
        """The starts of the partitions in which a client has deleted records."""
        purged = {(self.topics[note["topic"]], note["partition"]) for note in self.notes("deletes")}
        starts = {(self.topics[note["topic"]], note["partition"]): note["value"] for note in self.by_kind["log"]}
        return {log: start for log, start in starts.items() if log in purged}

    def is_acknowledged(self, write: Write) -> bool:
        """In a transaction, its next end must be a commit."""
        if write.outcome != 0 or not write.is_transactional:
            return write.outcome == 0
        ends = [
            (note["at_ns"], note["count"])
            for note in self.by_kind["transaction"]
            if (note["value"], note["other"]) == (write.producer_id, write.epoch)
            and note["at_ns"] >= write.sent
        ]
        return bool(ends and min(ends)[1])
