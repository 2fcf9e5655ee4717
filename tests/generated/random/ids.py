"""What became of the ids of requests: the ledger against what each stage had (docs/reference/check.md)."""

from collections import Counter
from dataclasses import dataclass

from recording import ACKED, REJECTED, UNKNOWN, Json, Recording, ledger
from remarks import Remarks
from spans import FOREVER, SECOND

NEVER_SENT = -166
BESIDE, UNCOMMITTED = 100, 200
OUTCOMES = {ACKED: "accepted", REJECTED: "refused", UNKNOWN: "unknown"}
TOTALS = (*OUTCOMES.values(), "lost", "unverified", "set_aside", "duplicated", "refused_found", "unknown_found")


@dataclass
class Stage:
    # How often an id belongs there, and how often each one is there.
    times: int
    copies: dict[int, int]
    is_read: bool
    is_drained: bool
    planned: Json
    # None: the request.
    parent: Stage | None
    # An audit log has a row for each delivery.
    is_trail: bool

    @property
    def passes_on(self) -> bool:
        return self.planned.get("role") == "passes-on"

    @property
    def is_observed(self) -> bool:
        had_ids = self.planned.get("role") == "keeps" and self.planned.get("place", self.planned["kind"]) == "table"
        return self.is_read and not self.passes_on and (bool(self.copies) or had_ids)

    def has(self, seq: int) -> bool:
        return self.copies.get(seq, 0) >= self.times

    def lacks(self, seq: int) -> bool:
        return not self.passes_on and not self.has(seq)

    def awaits_row(self, seq: int) -> bool:
        """The table before this topic may be an outbox that still has the row."""
        table = self.parent
        if not table or (self.planned["kind"], table.planned.get("place", table.planned["kind"])) != ("topic", "table"):
            return False
        return self.lacks(seq) and table.has(seq) and (table.passes_on or not table.planned.get("is_role_given"))

    def deletes_rows(self, accepted: set[int]) -> bool:
        """It lacks an id that it had before the first fault, and nobody has said that it keeps them."""
        seen = accepted.intersection(range(self.planned.get("seen_from", 0), self.planned.get("seen_until", 0)))
        is_table = self.planned.get("place", self.planned["kind"]) == "table"
        return is_table and not self.planned.get("is_role_given") and any(seq > min(self.copies, default=seq) for seq in seen - self.copies.keys())

    def may_await(self, seq: int) -> bool:
        """The application writes this topic itself, and no later id has overtaken this one."""
        return not self.parent and self.planned["kind"] == "topic" and seq > max(self.copies, default=seq)

    def branch(self) -> list[Stage]:
        """From the request to this stage."""
        return [*(self.parent.branch() if self.parent else []), self]

    def excess(self, seq: int) -> int:
        return 0 if self.is_trail else max(0, self.copies.get(seq, 0) - self.times)


class Ids:
    """Of one workload."""

    def __init__(self, run: Recording, workload: Json, reported: Json) -> None:
        self.workload = workload
        self.requests = {r.seq: r.outcome for r in run.asked(workload) if r.error != NEVER_SENT}
        self.accepted = {seq for seq, outcome in self.requests.items() if outcome == ACKED}
        number = run.workloads.index(workload)
        rows = ledger(run.folder / "settle/arrived", "<IIHH")
        self.stages: list[Stage] = []
        for index, planned in enumerate(workload["arrives"]):
            copies = {seq: n for seq, n, *place in rows if place == [number, index] and n}
            reads = run.events("arrival", workload=workload["name"], stage=index)
            is_read, is_drained = (any(e[key] for e in reads) for key in ("complete", "drained"))
            is_read |= any(e.get("as_of_ns") for e in reads)
            parent = [None, *self.stages][index - planned.get("skips", 0)]
            is_trail = "audit" in planned["target"] and any(a["kind"] == "replay" for p in run.plan["phases"] for a in p["actions"])
            self.stages.append(Stage(planned["times"], copies, is_read, is_drained, planned, parent, is_trail))
        self.last_stages = [s for s in self.stages if not any(other.parent is s for other in self.stages)]
        self.allows_redelivery = bool(run.plan.get("allows_redelivery"))
        self.has_old_backlog = False
        self.excused = self.find_excused(run, reported)
        reads = run.events("arrival", workload=workload["name"])
        named = [place["target"] for place in workload.get("dead_letters", [])]
        dead = [[number, e["stage"]] for e in reads if e.get("topic") in named or e.get("topic", "").lower().endswith("dlt")]
        dead += self.usual_branches(run, [row for row in rows if row[2] == number])
        letters = self.accepted & {seq for seq, _, *place in rows if place in dead}
        self.set_aside = {seq for seq in letters if not self.stages[-1].has(seq)}
        uncommitted = self.accepted & {seq for seq, _, *place in rows if place == [number, UNCOMMITTED]}
        # In another Kafka, any id may wait.
        has_other_kafka = any(c["kind"] == "other_kafka" for c in run.replacement.get("changes", []))
        uncommitted = self.accepted if has_other_kafka else uncommitted
        self.waiting = {seq for seq in uncommitted - self.excused - self.set_aside if any(s.lacks(seq) for s in self.stages)}
        self.in_outbox = {seq for seq in self.accepted - self.excused - self.set_aside - self.waiting if any(s.awaits_row(seq) for s in self.stages)}
        self.waiting |= self.in_outbox
        left = self.accepted - self.excused - self.set_aside
        self.deleted = {seq for s in self.stages if s.deletes_rows(self.accepted) for seq in left if s.lacks(seq) and (not s.parent or s.parent.has(seq))}
        self.waiting |= self.deleted | {seq for seq in left if workload["ask"] != "record" and any(s.may_await(seq) for s in self.stages)}

    def usual_branches(self, run: Recording, rows: list[tuple[int, ...]]) -> list[list[int]]:
        """Topics beside the path that get a few of the ids instead of the last stage, well before the first fault."""
        begin = min((e["t"] for e in run.events("action", step="requested")), default=FOREVER) - 3 * SECOND
        early = self.accepted & {r.seq for r in run.asked(self.workload) if r.sent < begin}
        places = {tuple(place) for _, _, *place in rows if BESIDE <= place[1] < UNCOMMITTED}
        found = {place: early & {seq for seq, _, *there in rows if tuple(there) == place} for place in places}
        return [list(place) for place, ids in found.items() if 0 < 2 * len(ids) < len(early) and not any(map(self.stages[-1].has, ids))]

    def find_excused(self, run: Recording, reported: Json) -> set[int]:
        """As many as are reported: of the missing ids before all faults, and of the last ones if there is a poison."""
        sent = {r.seq: r.sent for r in run.asked(self.workload)}
        actions = run.events("action", step="requested")
        faults = [e["t"] for e in actions if e["kind"] not in ("poison", "wait", "start", "start-client")]
        has_poison = any(e["kind"] == "poison" for e in actions)
        is_first_topic = bool(self.topics(slice(1)))
        missing = sorted(
            seq
            for seq in self.accepted
            if any(s.lacks(seq) for s in self.stages) and (self.stages[0].has(seq) or not is_first_topic)
        )
        early = [seq for seq in missing if sent[seq] < min(faults, default=FOREVER)]
        late = missing[::-1][: reported.get("behind_poison", 0) if has_poison else 0]
        # The reader's backlog may reach back before a fault, which may as well have lost these ids.
        self.has_old_backlog = any(sent[seq] <= max(faults, default=0) - SECOND for seq in late)
        return {*early[: reported.get("before_start", 0)], *late}

    def counted(self, member: str, idempotent_topics: set[str]) -> int:
        """What an expectation counts: with at-least-once, each effect that happened twice.

        In a topic, log or audit table, that is only what the first topic has twice, and in a topic only if its writer is not idempotent.
        """
        if member != "duplicated" or not self.allows_redelivery:
            return self.totals()[member]
        first = next((s for s in self.stages if s.planned["kind"] == "topic"), None)

        def harm(stage: Stage, seq: int) -> int:
            kind = stage.planned["kind"]
            if kind not in ("topic", "log") and "audit" not in stage.planned["target"]:
                return stage.excess(seq)
            if not first or (kind == "topic" and first.planned["target"] in idempotent_topics):
                return 0
            return min(first.excess(seq), stage.excess(seq))

        return sum(max(harm(stage, seq) for stage in self.last_stages) for seq in self.requests)

    def last_excess(self, seq: int) -> int:
        return max(stage.excess(seq) for stage in self.last_stages)

    @property
    def is_drained(self) -> bool:
        return all(stage.is_drained for stage in self.stages)

    @property
    def is_complete(self) -> bool:
        """Nothing more can be lost or duplicated than is counted."""
        is_observed = all(s.is_observed or s.passes_on for s in self.stages)
        return bool(self.accepted) and self.is_drained and is_observed and not self.has_old_backlog and not self.waiting

    def lost_at(self, last: Stage) -> set[int]:
        """An id may still wait at a stage that was not read, so later ones prove nothing."""
        left, is_known, missing = self.accepted - self.excused - self.set_aside - self.waiting, self.is_drained, set[int]()
        for stage in last.branch():
            is_known &= stage.is_read
            missing = {seq for seq in left if is_known and stage.is_observed and stage.lacks(seq)}
            left -= missing
        return missing

    def lost_by_stage(self) -> list[int]:
        return [len(self.lost_at(stage)) for stage in self.stages]

    def duplicated(self, stage: Stage) -> int:
        return sum(map(stage.excess, self.requests))

    def totals(self) -> Counter[str]:
        counts = Counter(OUTCOMES[outcome] for outcome in self.requests.values())
        for seq, outcome in self.requests.items():
            counts[f"{OUTCOMES[outcome]}_found"] += any(seq in s.copies for s in self.stages)
        missing = sum(any(s.lacks(seq) for s in self.stages) for seq in self.accepted)
        counts["lost"] = len({seq for stage in self.stages for seq in self.lost_at(stage)})
        counts["unverified"] = missing - counts["lost"] - len(self.set_aside)
        counts["set_aside"] = len(self.set_aside)
        counts["duplicated"] = sum(map(self.last_excess, self.requests))
        return counts

    def topics(self, stages: slice) -> set[str]:
        return {s["target"] for s in self.workload["arrives"][stages] if s["kind"] == "topic"}


def check_workload(ids: Ids, reported: Json, remarks: Remarks) -> None:
    label = f"count: {ids.workload['name']}, ids"
    totals = ids.totals()
    for member in TOTALS:
        remarks.same(f"{label}: {member}", reported[member], totals[member])
    remarks.same(f"{label}: that all was observed", reported["doubt"] is None, ids.is_complete)
    remarks.same(f"{label}: the number of stages", len(reported["stages"]), len(ids.stages))
    for number, (said, stage, lost) in enumerate(
        zip(reported["stages"], ids.stages, ids.lost_by_stage()), 1
    ):
        recorded = {
            "observed": stage.is_observed,
            "found": sum(map(stage.has, ids.accepted)),
            "lost": lost,
            "duplicated": ids.duplicated(stage),
        }
        for member, value in recorded.items():
            remarks.same(f"{label} at stage {number}: {member}", said[member], value)
    for defect, count in (("lost", sum(ids.lost_by_stage())), ("duplicated", totals["duplicated"])):
        in_groups = sum(group["count"] for group in reported["groups"] if group["defect"] == defect)
        remarks.same(f"{label}: the sum of the groups of {defect} ones", in_groups, count)


def check_ids(run: Recording, results: Json, remarks: Remarks) -> dict[str, Ids]:
    reported = {arrival["workload"]: arrival for arrival in results.get("arrivals", [])}
    with_ids = [w for w in run.workloads if w.get("arrives")]
    all_ids = {w["name"]: Ids(run, w, reported.get(w["name"], {})) for w in with_ids}
    remarks.same("count: the list of workloads with ids", list(reported), list(all_ids))
    for name in reported.keys() & all_ids.keys():
        check_workload(all_ids[name], reported[name], remarks)
    return all_ids
