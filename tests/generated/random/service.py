"""How each workload was served, from its ledgers and the definitions of docs/reference/measurement-rules.md."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator
from functools import cache, cached_property
from itertools import pairwise
from typing import NamedTuple
from urllib.parse import urlsplit

from recording import (
    ACKED,
    REJECTED,
    UNKNOWN,
    Json,
    Period,
    Recording,
    Sent,
    has_no_acks,
    has_transactions,
    is_bulk,
    plane_of,
    setting,
)
from remarks import Remarks
from retention import is_tombstone
from spans import FOREVER, MS, SECOND, Spans, between, where

PAUSE_EDGES = (("pause", "requested"), ("unpause", "effective"))


class Outage(NamedTuple):
    """The time between two successes, and what was due in it and was not served in time."""

    partition: int
    begin: int
    end: int
    missed: list[Sent]


class Service:
    """Of a workload with a schedule. For a consumer, a row is an acknowledged record."""

    def __init__(self, run: Recording, workload: Json) -> None:
        self.run = run
        self.workload = workload
        self.name: str = workload["name"]
        self.plane = plane_of(workload)
        self.has_no_acks = has_no_acks(workload)
        self.late_after: int = workload["late_after_ns"]
        self.receipts = run.received(workload) if self.plane == "consume" else []
        self.transactions = run.asked(workload) if has_transactions(workload) else []
        self.started = self.find_start()
        self.rows = sorted(self.read_rows())
        self.due = cache(self.find_due)

    def find_start(self) -> int:
        """With `started: false`, nothing is due before its first client."""
        if not self.workload.get("starts_late"):
            return -FOREVER
        return min((e["t"] for e in self.run.events("workload", name=self.name, fact="started")), default=FOREVER)

    def read_rows(self) -> list[Sent]:
        if self.plane == "consume":
            return self.rows_of_consumer()
        if self.plane != "produce":
            return self.run.asked(self.workload)
        return [
            row._replace(outcome=ACKED) if self.transactions and row.is_aborted_on_purpose else row
            for row in self.run.produced(self.workload)
        ]

    def decided_at(self, row: Sent) -> int:
        """The outcome of a record is open until its transaction ends."""
        return max([row.done, *(t.done for t in self.transactions if t.seq <= row.seq < t.offset)])

    def rows_of_consumer(self) -> list[Sent]:
        first = {(r.producer, r.seq): r.at for r in reversed(self.receipts)}
        rows = []
        for producer in self.run.producers(self.workload["topic"]):
            number = self.run.workloads.index(producer)
            for row in self.run.produced(producer):
                if row.outcome != ACKED or has_no_acks(producer):
                    continue
                if self.workload.get("is_java") and is_tombstone(self.run, (number, row.seq)):
                    continue
                at = first.get((number, row.seq))
                done, outcome = (FOREVER, UNKNOWN) if at is None else (at, ACKED)
                due = max(row.done, self.started)
                rows.append(row._replace(due=due, sent=due, done=done, outcome=outcome))
        return rows

    def passed_at(self, row: Sent, acknowledged: int) -> int:
        """When the consumer went on behind a record."""
        later = self.receipts[bisect_left(self.receipts, (acknowledged,)) :]
        behind = (r.at for r in later if r.partition == row.partition and r.offset >= row.offset >= 0)
        return next(behind, FOREVER)

    def fate(self, row: Sent) -> str:
        if self.has_no_acks and row.outcome == ACKED:
            return "unknown"
        if row.outcome == ACKED:
            return "served" if row.done - row.due <= self.late_after else "late"
        return "rejected" if row.outcome == REJECTED else "unknown"

    def is_young(self, row: Sent) -> bool:
        """Without an outcome, but not yet late when the measurement ended: it need not count."""
        is_open = row.done == FOREVER or self.has_no_acks
        return is_open and row.due + self.late_after > self.run.measurement.end

    def find_due(self, period: Period) -> list[Sent]:
        begin, end = (bisect_left(self.rows, (at,)) for at in (period.begin, period.end))
        rows = [row for row in self.rows[begin:end] if not row.warm]
        for a, b in self.run.user_waits:
            rows = [row for row in rows if not a <= row.due < b]
        return rows

    def fates(self, period: Period) -> Counter[str]:
        return Counter(self.fate(row) for row in self.due(period))

    def latencies(self, period: Period) -> list[int]:
        return sorted(max(0, r.done - r.due) for r in self.due(period) if r.outcome == ACKED)

    @cached_property
    def repeated_receipts(self) -> list[int]:
        first = {(r.producer, r.seq): r for r in reversed(self.receipts)}
        return [r.at for r in self.receipts if first[r.producer, r.seq] is not r]

    def redelivered(self, period: Period) -> int:
        return sum(period.begin <= at < period.end for at in self.repeated_receipts)

    def rebalances(self, period: Period) -> tuple[int, int]:
        """At least and at most: a static member may get its partitions back without one."""
        is_static = "group.instance.id" in self.workload["config"]
        surely: Counter[int] = Counter()
        maybe: Counter[int] = Counter()
        joined = set()
        for event in self.run.events("workload", name=self.name):
            member, is_assigned = event["member"], event["text"].startswith("assigned")
            if is_assigned and period.begin <= event["t"] < period.end:
                surely[member] += member in joined
                maybe[member] += 1
            if is_assigned:
                joined.add(member)
            elif is_static and event["text"].startswith("started again"):
                joined.discard(member)
        return max(surely.values(), default=0), max(maybe.values(), default=0)

    @cached_property
    def pauses(self) -> Spans:
        """When kchaos held the requests to an application back, or had paused their service to prepare its kill."""
        if self.plane not in ("http", "command", "record"):
            return Spans()
        marks = [(e["t"], e["text"]) for e in self.run.events("run") if e["text"] in ("requests paused", "requests go on")]
        host = urlsplit(self.workload["target"]).hostname if self.plane == "http" else None
        services = {service["id"] for service in self.run.companions if service["name"] == host}
        steps = [(e["t"], e["kind"]) for e in self.run.events("action") if services.intersection(e["nodes"]) and (e["kind"], e["step"]) in PAUSE_EDGES]
        restarts = where([(e["t"], e["step"]) for e in self.run.events("action", kind="restart-application")], lambda step: step == "requested")
        return where(marks, lambda text: text == "requests paused") | (where(steps, lambda kind: kind == "pause") & restarts)

    def gaps(self, successes: list[int]) -> Iterator[tuple[int, int]]:
        """The times between successes and pauses. No pause ends the last one."""
        for begin, end in pairwise([self.started, *successes, FOREVER]):
            if self.pauses and end != FOREVER:
                yield from (between(begin, end) - self.pauses).spans
            else:
                yield begin, end

    def outages_of(self, partition: int, with_young: bool = False) -> list[Outage]:
        """A record for which the client found no partition is missed in each."""
        rows = [row for row in self.rows if row.partition in (partition, -1)]
        measured = range(self.run.measurement.begin, self.run.measurement.end)
        missed = [row for row in rows if not row.warm and row.due in measured]
        missed = [row for row in missed if self.fate(row) != "served" and (with_young or not self.is_young(row))]
        missed_at = [row.due for row in missed]
        served_at = sorted(row.done for row in rows if self.fate(row) == "served")
        successes = [row.done for row in rows if row.outcome == ACKED]
        if self.plane == "consume":
            successes = [receipt.at for receipt in self.receipts if receipt.partition == partition]
        outages: list[Outage] = []
        for begin, end in self.gaps(sorted(successes)):
            inside = missed[bisect_left(missed_at, begin) : bisect_left(missed_at, end)]
            until = self.run.measurement.end if end == FOREVER else end
            if not inside or until - max(begin, measured.start) <= self.late_after:
                continue
            if outages and begin - outages[-1].end <= self.late_after:
                last = outages[-1]
                if bisect_left(served_at, last.end) == bisect_left(served_at, begin + 1):
                    begin, inside = last.begin, outages.pop().missed + inside
            outages.append(Outage(partition, begin, end, inside))
        return outages

    @cached_property
    def outages(self) -> list[Outage]:
        partitions = sorted({row.partition for row in self.rows if row.partition >= 0})
        return [outage for partition in partitions for outage in self.outages_of(partition)]


def services(run: Recording, remarks: Remarks) -> dict[str, Service]:
    """Of the workloads that have a row for each record."""
    found = {}
    for workload in run.workloads:
        writers = run.producers(workload["topic"]) if workload["kind"] == "consume" else [workload]
        if any(is_bulk(writer) for writer in writers):
            remarks.unchecked.append(f"{workload['name']}: records without a schedule")
        else:
            found[workload["name"]] = Service(run, workload)
    return found


def middles(window: Json) -> tuple[int, int]:
    """Start and end of a reported outage."""
    begin = (window["from_ns"] + window["from_latest_ns"]) // 2
    return begin, (window["to_earliest_ns"] + window["to_ns"]) // 2


def longest(windows: list[Json], period: Period) -> int:
    """Of the reported outages, whose edges check_outages() holds against the ledger."""
    lengths = [
        min(end, period.end) - max(begin, period.begin) for begin, end in map(middles, windows)
    ]
    return max([0, *lengths])


def check_counts(service: Service, period: Period, reported: Json, remarks: Remarks) -> None:
    counts = service.fates(period)
    counts["due"] = counts.total()
    counts["redelivered"] = service.redelivered(period)
    n_young = sum(map(service.is_young, service.due(period)))
    n_left_out = min(n_young, max(0, counts["due"] - reported["due"]))
    counts.subtract({"due": n_left_out, "unknown": n_left_out})
    for name in ("due", "served", "late", "rejected", "unknown", "redelivered"):
        remarks.same(f"count: {service.name}, {period.name}: {name}", reported[name], counts[name])


def is_reported_as(service: Service, outage: Outage, window: Json) -> bool:
    """Both edges are between the success and the nearest record that was missed."""
    measurement = service.run.measurement
    slack = 0
    if window["widened"]:
        slack = max(sample["late_ns"] for sample in service.run.events("instrument"))
    linger = int(float(setting(service.workload, "linger.ms", "40")) * MS)
    own = [row for row in outage.missed if row.partition == outage.partition]
    first = own[0] if own else outage.missed[-1]
    waited = [row.due for row in own if row.done - row.sent > service.late_after]
    begin = first.due if outage.begin == -FOREVER else outage.begin
    end = measurement.end if outage.end == FOREVER else outage.end
    return bool(
        window["partition"] == outage.partition
        and begin - slack <= window["from_ns"] <= max(begin, measurement.begin)
        and window["from_ns"]
        <= window["from_latest_ns"]
        <= max(first.sent, first.due) + linger + slack
        and min(max(waited, default=begin), end) - slack
        <= window["to_earliest_ns"]
        <= window["to_ns"]
        and min(end, measurement.end) <= window["to_ns"] <= end + slack
    )


def check_outages(service: Service, windows: list[Json], remarks: Remarks) -> None:
    time = service.run.time
    left = list(windows)
    for outage in service.outages:
        window = next((w for w in left if is_reported_as(service, outage, w)), None)
        until = "the end" if outage.end == FOREVER else time(outage.end)
        remarks.hold(
            window,
            f"outage: {service.name} had no success in partition {outage.partition} from "
            f"{time(max(outage.begin, 0))} to {until}, which is not reported so",
        )
        if window:
            left.remove(window)
    for window in left:
        possible = service.outages_of(window["partition"], with_young=True)
        if any(all(map(service.is_young, o.missed)) and is_reported_as(service, o, window) for o in possible):
            continue
        remarks.wrong.append(
            f"outage: {service.name} {window['part']} from {time(window['from_ns'])} to "
            f"{time(window['to_ns'])} is not in the ledger"
        )


def check_service(service: Service, reported: Json, remarks: Remarks) -> None:
    run = service.run
    for period, demand in zip(
        [run.measurement, *run.phases], [reported["run"], *reported["phases"]]
    ):
        check_counts(service, period, demand, remarks)
        length = longest(reported["windows"], period)
        remarks.hold(
            abs(demand["longest_outage_ns"] - length) <= MS,
            f"outage: {service.name}, {period.name}: the longest is "
            f"{demand['longest_outage_ns'] / SECOND:.2f} s, by its edges {length / SECOND:.2f} s",
        )
    if not service.has_no_acks:
        check_outages(service, reported["windows"], remarks)
