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
from retention import is_compacted, missing_records, read_to_end

RECORDS = (
    "produced",
    "acked",
    "rejected",
    "unknown",
    "acked_found",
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
    """All was read that its logs still had."""
    counts = [planned["partitions"] for planned in run.plan["topics"] if planned["name"] == topic]
    counts += [event["partition"] + 1 for event in run.events("partition", topic=topic)]
    return len(read_to_end(run, topic)) >= max([1, *counts])


def keeps_everything(run: Recording, topic: str) -> bool:
    is_whole = complete_partitions(run, topic) == read_to_end(run, topic).keys()
    return is_complete(run, topic) and is_whole and not is_compacted(run, topic)


def count_records(run: Recording, producer: Json) -> Counter[str]:
    number = run.workloads.index(producer)
    found = sorted(row for row in run.found if row.producer == number)
    copies = Counter(row.seq for row in found)
    fates = missing_records(run, producer["topic"])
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
            counts[fates[number, row.seq].replace("tombstone", "compacted")] += 1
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
            counts["torn"] += keeps_everything(run, producer["topic"])
    return counts


def count_miscopied(run: Recording, copier: Json) -> int:
    """Records without a copy, up to the last one copied, and surplus copies. Its last records are those of its receipts."""
    number = run.workloads.index(copier)
    visible = {row.seq for row in run.found if row.producer == number}
    receipts = run.received(copier)
    copied = [row for seq, row in enumerate(receipts, len(run.produced(copier)) - len(receipts)) if seq in visible]
    copies = Counter((row.producer, row.seq) for row in copied)
    last = dict(sorted((row.partition, row.offset) for row in copied))
    return sum(
        abs(copies[producer, row.seq] - 1)
        for producer, workload in enumerate(run.workloads)
        if workload["kind"] == "produce" and workload["topic"] == copier["source"] and not is_bulk(workload)
        for row in run.produced(workload)
        if row.outcome == ACKED and 0 <= row.offset <= last.get(row.partition, -1)
    )


def check_missing(name: str, counts: Counter[str], said: Json, remarks: Remarks) -> None:
    """Where records were removed, kchaos may leave open what became of some. `counts` follows it."""
    fates = ("lost", "expired", "compacted")
    if counts["expired"] or counts["compacted"]:
        for fate in fates:
            doubted = max(0, counts[fate] - said.get(fate, 0))
            counts.update({fate: -doubted, "unverified": doubted})
    for fate in (*fates, "unverified"):
        remarks.same(f"count: {name}, read back: {fate}", said.get(fate, 0), counts[fate])


def check_read_back(run: Recording, results: Json, remarks: Remarks) -> dict[str, Counter[str]]:
    """Returns the counts of each producer that could be checked."""
    settlements = {settlement["workload"]: settlement for settlement in results["settlement"]}
    all_counts = {}
    for producer, reported in zip(run.workloads, results["workloads"]):
        name = producer["name"]
        if producer["kind"] != "produce" or is_bulk(producer):
            continue
        counts = all_counts[name] = count_records(run, producer)
        check_missing(name, counts, settlements.get(name, {}), remarks)
        for member in RECORDS:
            said = settlements.get(name, {}).get(member)
            remarks.same(f"count: {name}, read back: {member}", said, counts[member])
        if has_transactions(producer):
            counts.update(count_transactions(run, producer))
            for member in TRANSACTIONS:
                said = reported["transactions"][member]
                remarks.same(f"count: {name}, transactions: {member}", said, counts[member])
    return all_counts
