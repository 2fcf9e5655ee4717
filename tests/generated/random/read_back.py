"""What became of the records: the ledger of each producer against what was read back."""

from collections import Counter

from recording import (
    ACKED,
    REJECTED,
    UNKNOWN,
    Json,
    Recording,
    has_no_acks,
    has_transactions,
    is_bulk,
)
from remarks import Remarks

RECORDS = (
    "produced",
    "acked",
    "rejected",
    "unknown",
    "acked_found",
    "lost",
    "unverified",
    "unknown_found",
    "rejected_found",
    "duplicated",
    "reordered",
    "unaccounted",
)
TRANSACTIONS = ("committed", "aborted", "in_doubt", "torn", "aborted_visible")


def complete_partitions(run: Recording, topic: str) -> set[int]:
    return {
        event["partition"] for event in run.events("settled", topic=topic, complete=True, begin=0)
    }


def is_complete(run: Recording, topic: str) -> bool:
    counts = [planned["partitions"] for planned in run.plan["topics"] if planned["name"] == topic]
    return len(complete_partitions(run, topic)) >= max([1, *counts])


def count_records(run: Recording, producer: Json) -> Counter[str]:
    number = run.workloads.index(producer)
    found = sorted(row for row in run.found if row.producer == number)
    copies = Counter(row.seq for row in found)
    complete = complete_partitions(run, producer["topic"])
    rows = run.produced(producer)
    counts = Counter(duplicated=len(found) - len(copies))
    for row in rows:
        if has_transactions(producer) and row.is_aborted_on_purpose:
            continue
        counts["produced"] += 1
        outcome = UNKNOWN if has_no_acks(producer) and row.outcome == ACKED else row.outcome
        name = {ACKED: "acked", REJECTED: "rejected", UNKNOWN: "unknown"}[outcome]
        counts[name] += 1
        if row.seq in copies:
            counts[f"{name}_found"] += 1
        elif outcome == ACKED:
            counts["lost" if row.partition in complete else "unverified"] += 1
    highest: dict[int, int] = {}
    seen = set()
    recorded = {row.seq for row in rows}
    # One that nobody sent is unaccounted for, and overtakes none.
    for copy in (copy for copy in found if copy.seq in recorded):
        counts["reordered"] += copy.seq not in seen and copy.seq < highest.get(copy.partition, 0)
        highest[copy.partition] = max(copy.seq, highest.get(copy.partition, 0))
        seen.add(copy.seq)
    counts["unaccounted"] = len({*range(max(recorded, default=0)), *copies} - recorded)
    return counts


def count_transactions(run: Recording, producer: Json) -> Counter[str]:
    number = run.workloads.index(producer)
    visible = {row.seq for row in run.found if row.producer == number}
    counts: Counter[str] = Counter()
    for row in run.asked(producer):
        records = range(row.seq, row.offset)
        n_found = len(visible.intersection(records))
        counts[{ACKED: "committed", REJECTED: "aborted", UNKNOWN: "in_doubt"}[row.outcome]] += 1
        if row.outcome == REJECTED:
            counts["aborted_visible"] += n_found
        elif n_found < len(records) and (n_found or row.outcome == ACKED):
            counts["torn"] += is_complete(run, producer["topic"])
    return counts


def check_read_back(run: Recording, results: Json, remarks: Remarks) -> dict[str, Counter[str]]:
    """Returns the counts of each producer that could be checked."""
    settlements = {settlement["workload"]: settlement for settlement in results["settlement"]}
    all_counts = {}
    for producer, reported in zip(run.workloads, results["workloads"]):
        name = producer["name"]
        if producer["kind"] != "produce" or is_bulk(producer):
            continue
        counts = all_counts[name] = count_records(run, producer)
        for member in RECORDS:
            said = settlements.get(name, {}).get(member)
            remarks.same(f"count: {name}, read back: {member}", said, counts[member])
        if has_transactions(producer):
            counts.update(count_transactions(run, producer))
            for member in TRANSACTIONS:
                said = reported["transactions"][member]
                remarks.same(f"count: {name}, transactions: {member}", said, counts[member])
    return all_counts
