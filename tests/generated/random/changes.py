"""Changes of the cluster and skipped records, against the observer, the snapshots and the ledgers."""

from itertools import pairwise

from cluster import ACCURACY, Cluster
from recording import Json, Recording
from remarks import Remarks
from retention import acknowledged, is_tombstone, missing_records
from service import Service
from spans import FOREVER, Spans, between


def count_unfinished(service: Service) -> int:
    """Records that a killed member was working on, and that the group never received again."""
    count = 0
    for event in service.run.events("workload", name=service.name, fact="unfinished"):
        partition, offset, taken = (int(event["values"][key]["text"]) for key in ("partition", "offset", "taken_ns"))
        later = [r.offset for r in service.receipts if r.partition == partition and r.at > taken]
        count += bool(later) and offset not in later
    return count


def never_received(service: Service) -> tuple[int, int]:
    """Of records that were not lost: how many it has surely skipped, and how many it may have."""
    run, topic = service.run, service.workload["topic"]
    fates = missing_records(run, topic)
    received = {(r.producer, r.seq) for r in service.receipts}
    rows = [
        row
        for record, row in acknowledged(run, topic).items()
        if record not in received
        and fates.get(record) not in ("lost", "compacted")
        and not (service.workload.get("is_java") and is_tombstone(run, record))
    ]
    passed = [r for r in rows if not r.warm and service.passed_at(r, r.done) != FOREVER]
    unfinished = count_unfinished(service)
    return unfinished + (0 if "unverified" in fates.values() else len(passed)), unfinished + len(rows)


def own_topics(run: Recording) -> list[str]:
    return [topic["name"] for topic in run.plan["topics"]]


def count_isr_changes(cluster: Cluster, topics: list[str], within: Spans) -> int:
    return sum(
        len(set(before["isr"]) ^ set(after["isr"]))
        for topic in topics
        for partition in cluster.partitions(topic)
        for (_, before), (at, after) in pairwise(cluster.states(topic, partition))
        if within & between(at, at + 1)
    )


def voters_of(snapshot: Json) -> set[int]:
    return {replica["id"] for replica in snapshot["replicas"] if replica["voter"]}


def lost_voters(snapshot: Json) -> set[int]:
    """Their node fetches as an observer, and is ahead of the voter."""
    ends = {r["id"]: r["log_end"] for r in snapshot["replicas"] if r["voter"]}
    return {r["id"] for r in snapshot["replicas"] if r["log_end"] > ends.get(r["id"], FOREVER)}


def differences(run: Recording, first: Json, second: Json) -> set[tuple[str, str | None]]:
    """Kind and name of the changes between two snapshots."""
    found: set[tuple[str, str | None]] = set()
    if first["replicas"] and second["replicas"]:
        if voters_of(first) != voters_of(second):
            found.add(("voters", None))
        if lost_voters(second) - lost_voters(first):
            found.add(("voter lost", None))
    earlier = {topic["name"]: topic["partitions"] for topic in first["topics"]}
    for topic in second["topics"]:
        name, now = topic["name"], topic["partitions"]
        if name not in own_topics(run) or name not in earlier:
            continue
        if len(now) > len(earlier[name]):
            found.add(("partitions", name))
        if any(set(a["replicas"]) != set(b["replicas"]) for a, b in zip(earlier[name], now)):
            found.add(("reassignment", name))
    return found


def check_changes(
    cluster: Cluster, services: dict[str, Service], results: Json, remarks: Remarks
) -> None:
    run = cluster.run
    if "changes" not in results:
        remarks.unchecked.append("changes: these results have none")
        return
    said = {(change["kind"], change["name"]) for change in results["changes"]}
    for first, second in pairwise(run.snapshots):
        missing = {x for x in differences(run, first, second) - said if ("topic created", x[1]) not in said}
        remarks.hold(not missing, f"story: the snapshots show {missing}, the changes do not")
    for change in results["changes"]:
        if change["kind"] == "isr":
            states = run.events("partition", topic=change["name"], partition=change["partition"])
            near = [set(s["isr"]) for s in states if abs(s["t"] - change["at_ns"]) < ACCURACY]
            remarks.hold(
                any(isr >= set(change["added"]) and not isr & set(change["removed"]) for isr in near),
                f"story: no broker reported the ISR of {run.time(change['at_ns'])}",
            )
    for service in (s for s in services.values() if s.plane == "consume"):
        low, high = never_received(service)
        count = sum(s["records"] for s in results["skipped"] if s["workload"] == service.name)
        remarks.hold(
            low <= count <= high, f"count: {service.name} skipped {low} to {high}, not {count}"
        )
