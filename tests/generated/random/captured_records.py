"""The records of captured clients: their writes against what was read back (docs/internals/check-rules.md).

Two sends with equal content may be one record or two. Only a plain retry is decided here; any other
pair widens the bounds of the counts.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterable
from dataclasses import dataclass, field
from itertools import pairwise
from typing import NamedTuple

from capture import Capture, Client, Content, Write
from cluster import Cluster
from recording import Json
from remarks import Remarks
from spans import FOREVER, SECOND, Spans, between

UNREAD_TLS = 0
OF_CONNECT_ITSELF = re.compile("-(configs|offsets|statuses)$")
MEMBERS = ("sent", "acknowledged", "found", "lost", "unverified", "duplicated")


class Send(NamedTuple):
    write: Write
    content: Content
    is_acknowledged: bool
    # Its place in the log. A broker may acknowledge an idempotent retry with that of the first.
    place: tuple[str, int, int] | None
    # It has no place, but the log was not read there, or may have been cleaned.
    is_unknown: bool


@dataclass
class Bounds:
    low: Counter[str] = field(default_factory=Counter)
    high: Counter[str] = field(default_factory=Counter)

    def add(self, other: Bounds) -> None:
        self.low.update(other.low)
        self.high.update(other.high)


def total(parts: Iterable[Bounds]) -> Bounds:
    bounds = Bounds()
    for part in parts:
        bounds.add(part)
    return bounds


def find_sends(capture: Capture) -> list[Send]:
    """An acknowledged one must be at its offset. The others take a record that none has named."""
    named = {
        (capture.topics.get(w.topic, ""), w.partition, w.offset + n)
        for w in capture.writes
        if w.offset >= 0 and capture.is_acknowledged(w)
        for n in range(w.records)
        if capture.stored.get((capture.topics.get(w.topic, ""), w.partition, w.offset + n))
        in forms(capture.contents[w.first_record + n])
    }
    free = defaultdict(list)
    for place, content in capture.stored.items():
        if place not in named:
            free[place[:2], content].append(place)
    rows = Counter(place[:2] for place in capture.stored)

    def find(write: Write, n: int, is_acknowledged: bool) -> Send:
        content = capture.contents[write.first_record + n]
        log = capture.topics.get(write.topic, ""), write.partition
        end = capture.log_ends.get(log, FOREVER)
        if is_acknowledged and write.offset >= 0:
            place = (*log, write.offset + n)
            is_purged = write.offset + n < capture.purged_below.get(log, 0)
            there = content if is_purged else capture.stored.get(place)
            is_unknown = there is None and write.offset + n < end
            return Send(
                write, content, True, place if there in forms(content) else None, is_unknown
            )
        for form in forms(content):
            if free[log, form]:
                return Send(write, content, is_acknowledged, free[log, form].pop(), False)
        return Send(write, content, is_acknowledged, None, rows[log] < end)

    return [
        find(write, n, is_acknowledged)
        for write in capture.writes
        for is_acknowledged in [capture.is_acknowledged(write)]
        for n in range(write.records)
    ]


def forms(content: Content) -> tuple[Content, Content]:
    """As a log may have it."""
    return content, Content(content.hash, None)


def grouped(sends: list[Send], key: Callable[[Send], Hashable]) -> list[list[Send]]:
    groups = defaultdict(list)
    for send in sends:
        groups[key(send)].append(send)
    return list(groups.values())


def is_one_record(sends: list[Send], ends: list[int]) -> bool:
    """Each send follows one that had ended without an acknowledgement. After one of the `ends` of its service, or with another
    producer id, it may be a new process."""
    return all(
        a.write.acks != 0 and not a.is_acknowledged and a.write.done <= b.write.sent
        and a.write.producer_id == b.write.producer_id and not any(a.write.sent < end < b.write.sent for end in ends)
        for a, b in pairwise(sends)
    )


def count_one(sends: list[Send]) -> Bounds:
    copies = len({send.place for send in sends} - {None})
    is_unknown = any(send.is_unknown for send in sends)
    counts = Counter(sent=1, duplicated=max(0, copies - 1), abandoned=int(not copies and sends[0].write.acks == 0))
    if any(send.is_acknowledged for send in sends):
        counts.update(
            ["acknowledged", "found" if copies else "unverified" if is_unknown else "lost"]
        )
    may_hide_copy = is_unknown and len(sends) > 1
    return Bounds(counts, counts + Counter(undecided=int(may_hide_copy)))


def count_undecided(sends: list[Send]) -> Bounds:
    """Between one record and one for each send."""
    as_one = count_one(sends).low
    acknowledged = [send for send in sends if send.is_acknowledged]
    places = [send.place for send in acknowledged if send.place]
    high = Counter(
        sent=len(sends),
        acknowledged=len(acknowledged),
        found=len(acknowledged) if any(send.place for send in sends) else 0,
        lost=sum(not send.is_unknown for send in acknowledged) - len(set(places)),
        unverified=len(acknowledged) if any(send.is_unknown for send in sends) else 0,
        duplicated=as_one["duplicated"],
        undecided=1,
        abandoned=sum(send.write.acks == 0 and not send.place for send in sends),
    )
    low = Counter({member: as_one[member] for member in ("sent", "acknowledged", "lost")})
    low["found"] = int(bool(places))
    return Bounds(low, high)


def count_records(sends: list[Send], first_fault: int, ends: list[int]) -> Bounds:
    """Of one client in one topic. Where equal records are usual, a retry is not certain."""
    groups = grouped(sends, lambda send: send.content.hash)
    early = (
        [s for s in group if s.is_acknowledged and s.write.sent < first_fault] for group in groups
    )
    if any(len({send.content for send in group}) > 1 for group in early):
        groups = grouped(sends, lambda send: send.content)
    equals = [group for group in groups if not is_one_record(group, ends)]
    may_be_usual = 10 * sum(len(group) - 1 for group in equals) > len(sends) or any(
        group[1].write.sent < first_fault for group in equals
    )
    return total(
        count_one(group)
        if len(group) == 1 or (is_one_record(group, ends) and not may_be_usual)
        else count_undecided(group)
        for group in groups
    )


class CapturedRecords:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.capture = capture = Capture(cluster.run)
        # Writes during this fault count for nothing.
        self.is_corrupted = any(fault.kind == "corrupt-packets" for fault in cluster.faults)
        first_fault = cluster.run.first_fault

        def writer(send: Send) -> tuple[Client, str]:
            return capture.clients[send.write.connection], capture.topics.get(send.write.topic, "")

        ends = [event["t"] for event in cluster.run.events("action", kind="kill", step="effective") if event["node"] < 0]
        self.of_all = {
            writer(sends[0]): count_records(sends, first_fault, ends)
            for sends in grouped(find_sends(capture), writer)
        }
        self.counts = {key: bounds for key, bounds in self.of_all.items() if not OF_CONNECT_ITSELF.search(key[0].client_id or "")}
        self.total = total(self.counts.values())

    def in_topics(self, topics: set[str], without: set[Client]) -> Bounds:
        return total(bounds for (client, topic), bounds in self.counts.items() if topic in topics and client not in without)

    def idempotent_clients(self) -> set[Client]:
        clients = self.capture.clients
        return set(clients.values()) - {clients.get(write.connection) for write in self.capture.writes if write.producer_id < 0}

    def idempotent_topics(self) -> set[str]:
        """Those that no other client writes to."""
        idempotent = self.idempotent_clients()
        return {topic for _, topic in self.counts} - {topic for client, topic in self.counts if client not in idempotent}

    def not_captured(self) -> Spans:
        """A broker answered, and had no capture."""
        run, periods = self.cluster.run, self.capture.by_kind["period"]
        missed = Spans()
        for node in run.ids("broker"):
            captured = Spans((n["at_ns"], n["until_ns"]) for n in periods if n["node"] == node)
            missed |= ~self.cluster.maybe_down[node] - captured.grown(SECOND, SECOND)
        return missed & between(run.measurement.begin, run.measurement.end)

    def misses_traffic(self) -> bool:
        """For certain."""
        notes = self.capture.by_kind
        return bool(
            self.is_corrupted
            or not notes["end"]
            or any(period["value"] or period.get("text") for period in notes["period"])
            or self.not_captured()
            or self.capture.notes("unread")
        )

    def misses_only_tls(self) -> bool:
        unread = self.capture.notes("unread")
        return bool(unread) and all(note["value"] == UNREAD_TLS for note in unread)

    def may_miss_traffic(self) -> bool:
        notes = self.capture.by_kind
        with_packets = {period["node"] for period in notes["period"] if period["count"]}
        return (
            self.misses_traffic()
            or not with_packets >= set(self.cluster.run.ids("broker"))
            or any(note["value"] != 1 for note in self.capture.notes("connection"))
            or any(not topic for _, topic in self.counts)
        )

    def is_open(self, member: str) -> bool:
        """More may be lost, or duplicated, than is counted: for certain."""
        return (
            self.misses_traffic()
            or any(write.acks == 0 for write in self.capture.writes)
            or (member == "lost" and self.total.low["unverified"] > 0)
        )

    def may_be_open(self, member: str) -> bool:
        doubts = self.total.high["unverified" if member == "lost" else "undecided"]
        return self.is_open(member) or self.may_miss_traffic() or doubts > 0


def check_counts(label: str, reported: list[Json], bounds: Bounds, remarks: Remarks) -> None:
    for member in MEMBERS:
        said = sum(records[member] for records in reported)
        low, high = bounds.low[member], bounds.high[member]
        recorded = f"{low}" if low == high else f"{low} to {high}"
        remarks.hold(
            low <= said <= high,
            f"count: captured records of {label}: {member} is {said}, but by the recording {recorded}",
        )


def check_capture(cluster: Cluster, results: Json, remarks: Remarks) -> CapturedRecords | None:
    reported = results.get("capture")
    remarks.same(
        "count: that there is a capture", bool(reported), bool(cluster.run.plan.get("capture"))
    )
    if not reported:
        return None
    records = CapturedRecords(cluster)
    for member in ("lost", "duplicated"):
        remarks.hold(
            not (reported[f"{member}_observed"] and records.is_open(member)),
            f"count: captured records: {member}_observed is true, but the capture is incomplete",
        )
    if records.is_corrupted:
        remarks.unchecked.append("captured records: packets were corrupted")
        return records
    check_counts("all clients", [reported["records"]], records.total, remarks)
    by_client = defaultdict(list)
    for said in reported["clients"]:
        if not said["own"]:
            by_client[Client(*(said[key] for key in Client._fields))].append(said["records"])
    for client in sorted(by_client.keys() | {client for client, _ in records.of_all}, key=str):
        bounds = total(bounds for (of, _), bounds in records.of_all.items() if of == client)
        check_counts(str(client), by_client[client], bounds, remarks)
    if undecided := records.total.high["undecided"]:
        remarks.unchecked.append(f"whether {undecided} captured contents are one record or several")
    return records
