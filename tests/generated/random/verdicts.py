"""Which verdicts the recording allows for each expectation, and what follows for the run."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from itertools import pairwise
from math import ceil, inf

from anomalies import count_anomalies
from captured_records import CapturedRecords
from changes import (
    count_isr_changes,
    lost_voters,
    never_received,
    own_topics,
    voters_of,
)
from cluster import ACCURACY, Cluster
from ids import Ids
from read_back import count_miscopied, is_complete, keeps_everything
from recording import ACKED, Json, Period, Sent, has_transactions
from remarks import Remarks
from returns import Returns
from service import Service, longest
from spans import ALWAYS, FOREVER, MS, SECOND, Spans, between, lasting, union

EXIT_CODES = {"pass": 0, "fail": 1, "inconclusive": 4}
QUEUE_FULL = -184
# No busy machine excuses these.
EXACT = (
    "lost",
    "duplicated",
    "reordered",
    "unaccounted",
    "torn_transactions",
    "aborted_visible",
    "replicas",
    "recovered",
)


class NotCheckedError(Exception):
    """The checker cannot compute this expectation."""


@dataclass
class Allowed:
    """Near a limit both verdicts are."""

    may_pass: bool
    may_fail: bool
    # What was found, for the message.
    value: str


def all_of(parts: list[Allowed]) -> Allowed:
    may_pass = bool(parts) and all(part.may_pass for part in parts)
    return Allowed(
        may_pass, any(p.may_fail for p in parts), ", ".join(part.value for part in parts)
    )


@dataclass
class Facts:
    cluster: Cluster
    services: dict[str, Service]
    read_back: dict[str, Counter[str]]
    # The reported outages of each workload, which have been held against its ledger.
    windows: dict[str, list[Json]]
    ids: dict[str, Ids]
    captured: CapturedRecords | None


class Expectation:
    def __init__(self, facts: Facts, index: int) -> None:
        planned = facts.cluster.run.plan["expects"][index]
        self.index = index
        self.facts = facts
        self.cluster = facts.cluster
        self.run = facts.cluster.run
        self.kind: str = planned["kind"]
        self.phase: int = planned["phase"]
        self.text = {key: value["text"] for key, value in planned["params"].items()}
        self.number = {key: value["num"] for key, value in planned["params"].items()}

    @property
    def period(self) -> Period:
        return self.run.measurement if self.phase < 0 else self.run.phases[self.phase]

    def within_limits(self, low: float, high: float, at_most: str = "at_most") -> Allowed:
        """Of a value that is known to lie between `low` and `high`."""
        least, most = self.number.get("at_least", -inf), self.number.get(at_most, inf)
        value = f"{low:.0f}" if low == high else f"{low:.0f} to {high:.0f}"
        return Allowed(high >= least and low <= most, low < least or high > most, value)

    def exactly(self, value: float) -> Allowed:
        return self.within_limits(value, value)

    def is_failed_by_user_data(self) -> bool:
        """Only the entries are recorded, and not the offsets that they were made of."""
        entries = {"lost": ("truncated", "recreated", "deleted", "uncompacted"), "skipped": ("deleted-unread",)}
        kinds = entries.get(self.kind, ())
        if not any(x["kind"] == "healthy" for x in self.run.plan["expects"]):
            kinds = ("truncated",) if self.kind == "lost" and not self.facts.ids and not self.run.plan.get("capture") else ()
        count = sum(x["count"] for x in self.run.events("user_data") if x["entry"] in kinds)
        return "workload" not in self.text and bool(count > self.number.get("at_most", inf))

    def names(self, plane: str) -> list[str]:
        if "workload" in self.text:
            return [self.text["workload"]]
        return [
            w["name"]
            for w in self.run.workloads
            if plane in (w["kind"], w["kind"] == "ask" and w["ask"])
        ]

    def services(self) -> list[Service]:
        names = self.names(self.text.get("operation") or self.text.get("plane", "produce"))
        if not self.facts.services.keys() >= set(names) or self.text.keys() & {"node", "partition", "group"}:
            raise NotCheckedError
        return [self.facts.services[name] for name in names]

    def for_each(self, judge: Callable[[Service], Allowed]) -> Allowed:
        measured = [s for s in self.services() if not s.has_no_acks]
        nothing = Allowed(False, False, "nothing was due")
        return all_of([judge(s) if s.due(self.period) else nothing for s in measured])

    def not_hit(self, service: Service) -> list[Sent]:
        """A phase before the first fault need not count the records that this action hit."""
        rows = service.due(self.period)
        action = self.run.first_fault if self.period.end <= self.run.first_fault else FOREVER
        return [r for r in rows if service.fate(r) == "served" or service.decided_at(r) <= action]

    def periods(self, service: Service) -> list[Period]:
        """The whole one, and its part before the first record that was hit."""
        hit = set(service.due(self.period)) - set(self.not_hit(service))
        end = min((row.due for row in hit), default=self.period.end)
        return [self.period, self.period._replace(end=max(end, self.period.begin + 1))]

    def available(self, service: Service) -> Allowed:
        sure = [row for row in self.not_hit(service) if not service.is_young(row)]
        shares = [
            1e6 * sum(service.fate(row) == "served" for row in counted) / len(counted)
            for counted in (service.due(self.period), sure)
            if counted
        ]
        allowed = self.within_limits(min(shares), max(shares))
        missed = [service.fate(row) for row in sure if service.fate(row) != "served"]
        is_one_late = missed == ["late"] and self.number.get("at_least", 1e6) < 1e6
        return Allowed(allowed.may_pass or is_one_late, allowed.may_fail, allowed.value)

    def outage(self, service: Service) -> Allowed:
        """One that began in the period and never ended may have any length."""
        whole, part = self.periods(service)
        windows = self.facts.windows[service.name]
        before = [window for window in windows if window["from_latest_ns"] < part.end]
        waited = sum(end - begin for begin, end in self.run.user_waits) if self.phase < 0 else 0
        allowed = self.within_limits(
            max(0, longest(before, part) - waited - MS), longest(windows, whole) + MS
        )
        if any(event["symptom"] == "canary" for event in self.run.events("health")):
            # The time in which the canary lacks replicas does not count.
            return Allowed(True, allowed.may_fail, allowed.value)
        latest = part.end - service.late_after
        if "at_most" in self.number and any(
            outage.end == FOREVER
            and self.period.begin <= outage.begin
            and outage.missed[0].due < latest
            for outage in service.outages
        ):
            return Allowed(False, allowed.may_fail, "an outage did not end")
        return allowed

    def latency(self, service: Service) -> Allowed:
        """The histogram may report 1/32 more."""
        latencies = service.latencies(self.period)
        parts = []
        for key, share in {"p50": 0.5, "p95": 0.95, "p99": 0.99, "p99.9": 0.999, "max": 1}.items():
            if key in self.number and latencies:
                value = latencies[ceil(share * len(latencies) - 1e-9) - 1]
                parts.append(self.within_limits(value - 1000, value * 33 / 32, at_most=key))
        return all_of(parts) if latencies else Allowed(False, True, "no answer")

    def throughput(self, service: Service) -> Allowed:
        """By the time of the acknowledgement, in thousandths per second."""
        answers = [row.done for row in service.rows if row.outcome == ACKED and not row.warm]
        rates = [
            (sum(begin <= at < end for at in answers) + error) * 1000 * SECOND / (end - begin)
            for _, begin, end, _ in self.periods(service)
            for error in (-1, 1)
        ]
        return self.within_limits(min(rates), max(rates))

    def lag(self, service: Service) -> Allowed:
        period = self.period
        rows = [
            row._replace(done=service.passed_at(row, row.due)) if row.done == FOREVER else row
            for row in service.rows
        ]
        rows = [r for r in rows if not r.warm and r.due < period.end and r.done > period.begin]
        if self.text.get("at") == "end":
            rows = [row for row in rows if row.done > period.end]
        behind = most = 0
        for _, step in sorted(
            e for r in rows if r.done > r.due for e in ((r.due, 1), (r.done, -1))
        ):
            behind += step
            most = max(most, behind)
        wait = max((min(row.done, period.end) - row.due for row in rows), default=0)
        values = {"records": (most - 1, most + 1), "time": (wait - MS, wait + MS)}
        return all_of(
            [self.within_limits(*values[key], at_most=key) for key in values if key in self.number]
        )

    def rejected(self) -> Allowed:
        return self.exactly(
            sum(service.fates(self.period)["rejected"] for service in self.services())
        )

    @property
    def ids(self) -> list[Ids]:
        """Those that count."""
        all_ids = self.facts.ids.items() if self.kind in ("lost", "duplicated") else ()
        return [ids for name, ids in all_ids if self.text.get("workload", name) == name]

    @property
    def captured(self) -> CapturedRecords | None:
        """If they count."""
        counts = self.kind in ("lost", "duplicated") and "workload" not in self.text
        return self.facts.captured if counts else None

    def of_application(self, member: str) -> tuple[int, int]:
        """Bounds. In a topic with ids, the larger of the two counts applies."""
        idempotent_topics = self.facts.captured.idempotent_topics() if self.facts.captured else set()
        of_ids = sum(ids.counted(member, idempotent_topics) for ids in self.ids)
        if not self.captured:
            return of_ids, of_ids
        if self.captured.is_corrupted:
            return of_ids, FOREVER
        # Later stages decide about duplicates.
        before_last = {topic for ids in self.ids for topic in ids.topics(slice(-1))}
        with_ids = before_last.union(*(ids.topics(slice(-1, None)) for ids in self.ids))
        others = {topic for _, topic in self.captured.counts} - with_ids
        may_repeat = member == "duplicated" and self.run.plan.get("allows_redelivery")
        excused = self.captured.idempotent_clients() if may_repeat else set()
        both = self.captured.in_topics(with_ids if member == "lost" else with_ids - before_last, excused)
        alone = self.captured.in_topics(others, excused)
        times = max((stage.times for ids in self.ids for stage in ids.stages), default=1)
        # With acks=0, a client takes for stored what it has sent.
        is_blind = member == "lost" and any(write.acks == 0 for write in self.captured.capture.writes)
        return (
            max(of_ids, both.low[member] // times) + alone.low[member],
            max(of_ids, both.high[member]) + alone.high[member] + is_blind * self.captured.total.high["abandoned"],
        )

    def lacks_subject(self, member: str, producers: list[Json]) -> bool:
        total = sum((self.facts.read_back[w["name"]] for w in producers), Counter[str]())
        if member in ("torn", "aborted_visible"):
            return member == "aborted_visible" and not total["aborted"]
        needs_all = member in ("duplicated", "reordered") or not total["acked_found"]
        return bool(total["unverified"] or (needs_all and total["expired"] + total["compacted"]))

    def skipped(self) -> Allowed:
        if not self.facts.services.keys() >= set(self.names("consume")):
            raise NotCheckedError
        counts = [never_received(self.facts.services[name]) for name in self.names("consume")]
        high = sum(high for _, high in counts)
        allowed = self.within_limits(sum(low for low, _ in counts), high)
        allowed.may_pass &= bool(counts) and high <= self.number.get("at_most", inf)
        return allowed

    def not_exactly_once(self) -> Allowed:
        copiers = [w for w in self.run.workloads if w.get("source") and w["name"] in self.names("produce")]
        if not all(keeps_everything(self.run, w["topic"]) for w in copiers):
            raise NotCheckedError
        return self.exactly(sum(count_miscopied(self.run, w) for w in copiers))

    def isr_changes(self) -> Allowed:
        topics = [self.text["topic"]] if "topic" in self.text else own_topics(self.run)
        period = between(self.period.begin, self.period.end)
        low, high = (
            count_isr_changes(self.cluster, topics, period.grown(by, by))
            for by in (-ACCURACY, ACCURACY)
        )
        return self.within_limits(low, high)

    def counted(self, member: str) -> Allowed:
        """Of read-back, ids and capture. While one is incomplete, the count may be higher."""
        names = self.names("produce")
        producers = [w for w in self.run.workloads if w["name"] in names and not w.get("arrives")]
        if member in ("torn", "aborted_visible"):
            producers = list(filter(has_transactions, producers))
        if any(w["name"] not in self.facts.read_back for w in producers):
            raise NotCheckedError
        own = sum(self.facts.read_back[w["name"]][member] for w in producers)
        low, high = self.of_application(member)
        allowed = self.within_limits(own + low, own + high)
        has_writes = self.captured and self.captured.counts
        if (
            not all(is_complete(self.run, w["topic"]) for w in producers)
            or self.lacks_subject(member, producers)
            or not all(ids.is_complete for ids in self.ids)
            or (self.captured and self.captured.is_open(member) and not self.leaves_tls_to_ids())
            or not (producers or self.ids or has_writes)
        ):
            allowed.may_pass &= "at_most" not in self.number
            allowed.may_fail &= "at_most" in self.number
        return allowed

    def anomalies(self) -> Allowed:
        """Unless all was read back, the count may be another."""
        name = self.text.get("workload")
        counts = {w["topic"]: 0 for w in self.run.workloads if w.get("topic")}
        for workload in (w for w in self.run.workloads if w.get("topic") and name in (None, w["name"])):
            counts[workload["topic"]] += count_anomalies(self.run, workload).get(self.kind, 0)
        is_exact = all(keeps_everything(self.run, topic) for topic in counts)
        return self.within_limits(sum(counts.values()) if is_exact else 0, sum(counts.values()))

    def leaves_tls_to_ids(self) -> bool:
        return bool(self.facts.ids and self.facts.captured and self.facts.captured.misses_only_tls())

    def lacks_service(self) -> bool:
        """A service did not run, and the scenario does not ignore it."""
        ignored = (self.run.plan.get("ignored") or "").replace(",", " ").split()
        return any(s.get("left_out") and s["name"] not in ignored for s in self.run.companions)

    def recovered(self) -> Allowed:
        if not self.facts.captured:
            return Allowed(False, False, "there is no capture")
        returns = Returns(self.cluster, self.facts.captured.capture)
        absent = returns.surely_absent()
        is_observed = returns.has_traffic() and not self.facts.captured.misses_traffic()
        is_observed = (is_observed or self.leaves_tls_to_ids()) and not self.lacks_service()
        value = ", ".join(absent) or ("all came back" if is_observed else "not all was observed")
        return Allowed(is_observed and not absent, returns.may_be_absent(), value)

    def replicas(self) -> Allowed:
        replicas = self.run.events("replica")
        differ = sum(replica["complete"] and not replica["same"] for replica in replicas)
        is_whole = bool(replicas) and all(replica["complete"] for replica in replicas)
        is_whole &= any(replica["against"] >= 0 and replica["read"] for replica in replicas)
        return Allowed(is_whole and not differ, differ > 0, f"{differ} differ")

    def exited(self) -> Allowed:
        """Other services may have ended, too."""
        period = ALWAYS if self.phase < 0 else between(self.period.begin, self.period.end)
        ends = [at for node in self.cluster.ids for at in self.cluster.own_ends(node)]
        count = sum(bool(period & between(at, at + 1)) for at in ends)
        return self.within_limits(count, inf if self.run.companions else count + len(self.run.events("program")))

    def command(self) -> Allowed:
        codes = [event["exit_code"] for event in self.run.events("check", expectation=self.index)]
        return Allowed(codes == [0], any(codes), f"exit codes {codes}")

    def longest_stretches(self, of_state: Callable[[Json], Spans]) -> list[int]:
        """Within the period, for each partition of any topic."""
        period = between(self.period.begin, self.period.end)
        partitions = sorted({(e["topic"], e["partition"]) for e in self.run.events("partition")})
        all_spans = (self.cluster.when(topic, n, of_state) & period for topic, n in partitions)
        return [max((end - begin for begin, end in s.spans), default=0) for s in all_spans]

    def partitions(self) -> Allowed:
        """Which replicas a failed log directory has is not read: it may have any."""
        maybe_out = {
            node: spans | self.cluster.failed_directory(node)
            for node, spans in self.cluster.maybe_down.items()
        }

        def count(key: str, down: dict[int, Spans], longer_than: int) -> int:
            def out(state: Json) -> Spans:
                if not state["replicas"]:
                    return Spans()
                offline = down.get(state["leader"], ALWAYS)
                waits = union(down[node] for node in state["isr"])
                refuses = offline | waits | self.cluster.below_minimum(state)
                return offline if key == "offline" else refuses

            return sum(length > longer_than for length in self.longest_stretches(out))

        within = self.number["within"]
        return all_of(
            [
                self.within_limits(
                    count(key, self.cluster.down, within + 2 * ACCURACY),
                    count(key, maybe_out, max(0, within - 2 * ACCURACY)),
                    at_most=key,
                )
                for key in ("offline", "refusing")
                if key in self.number
            ]
        )

    def survives(self) -> Allowed:
        """Each topic, and each that may still be created, has a replica to spare."""
        first = self.run.snapshots[0]
        brokers = [node for node in first["nodes"] if node["broker"]]
        if not all(node["configs_told"] for node in brokers):
            raise NotCheckedError

        def lowest(holders: list[Json], name: str, default: int) -> int:
            settings = ({c["name"]: c["value"] for c in holder["configs"]} for holder in holders)
            return min(int(values.get(name, default)) for values in settings)

        minimum = lowest(brokers, "min.insync.replicas", 1)
        spare = {
            "the next topic": lowest(brokers, "default.replication.factor", 1) - minimum,
            "__consumer_offsets": lowest(brokers, "offsets.topic.replication.factor", 3) - minimum,
            "__transaction_state": lowest(brokers, "transaction.state.log.replication.factor", 3)
            - lowest(brokers, "transaction.state.log.min.isr", 2),
        }
        for topic in first["topics"]:
            replicas = min(len(partition["replicas"]) for partition in topic["partitions"])
            spare[topic["name"]] = replicas - lowest([topic], "min.insync.replicas", minimum)
        weak = [name for name, count in spare.items() if count < 1]
        for topic in self.run.snapshots[-1]["topics"]:
            replicas = min(len(partition["replicas"]) for partition in topic["partitions"])
            if topic["name"] in spare and replicas <= lowest([topic], "min.insync.replicas", 1):
                weak.append(topic["name"])
        last = [first, *(snapshot for snapshot in self.run.snapshots if snapshot["replicas"])][-1]
        voters = voters_of(last) or set(self.run.ids("controller"))
        claims = self.run.events("claim", leads=True)[-1:]
        lost = lost_voters(last).union(*(claim.get("lost_voters", []) for claim in claims))
        weak += ["the quorum"] * (len(voters - lost) - 1 <= len(voters) // 2)
        return Allowed(not weak, bool(weak), f"nothing to spare: {weak}")

    def require_logs(self) -> None:
        """The states of the quorum come from them, and an external cluster gives none."""
        if not any(self.run.logs.values()):
            raise NotCheckedError

    def controller_changes(self) -> Allowed:
        """A term of less than a second, or one that begins at an edge, need not have been seen."""
        self.require_logs()
        period = between(self.period.begin, self.period.end)
        low = high = 0
        for term, spans in self.cluster.terms.items():
            begin = spans.spans[0][0]
            high += bool(between(begin - 200 * MS, begin + 2 * SECOND) & period)
            is_inside = not between(begin - 200 * MS, begin + 2 * SECOND) - period
            low += (
                is_inside
                and (self.cluster.with_majority(*term) & self.cluster.quorum).length() > 2 * SECOND
            )
        return self.within_limits(low, high)

    def stale_controller(self) -> Allowed:
        terms = self.cluster.terms
        period = between(self.period.begin, self.period.end)
        later = {
            term: union(s for (_, epoch), s in terms.items() if epoch > term[1]) for term in terms
        }
        most = max((spans & later[term] & period).length() for term, spans in terms.items())
        return self.within_limits(0, most + ACCURACY)

    def state(self, surely: Spans, maybe: Spans, accuracy: int) -> Allowed:
        """It must hold at the end of the phase, and with `within` from then on."""
        begin = self.period.end - 1
        if "within" in self.number:
            effects = self.run.events("action", phase=self.phase, step="effective")
            begin = (
                max([self.period.begin, *(e["t"] for e in effects if e["nodes"])])
                + self.number["within"]
            )
        needed = between(min(begin, self.period.end - 1), self.period.end)
        may_pass = not needed - maybe.grown(accuracy, accuracy)
        may_fail = begin < self.period.end and bool(needed.grown(accuracy, accuracy) - surely)
        return Allowed(may_pass, may_fail, "it held" if may_pass else "it did not hold")

    def quorum(self) -> Allowed:
        self.require_logs()
        surely, maybe = self.cluster.quorum, self.cluster.maybe_quorum
        if self.text["leader"] == "present":
            return self.state(surely.grown(-SECOND, 0), maybe.grown(0, 1500 * MS), ACCURACY)
        return self.state(~maybe.grown(0, 1500 * MS), ~surely.grown(-SECOND, 0), ACCURACY)

    def in_each_partition(self, holds: Callable[[Json], object]) -> Spans:
        topic = self.text["topic"]
        return ~union(
            ~self.cluster.when(topic, n, lambda state: ALWAYS if holds(state) else Spans())
            for n in self.cluster.partitions(topic)
        )

    def isr(self) -> Allowed:
        if "full" in self.text:
            full = self.in_each_partition(lambda state: len(state["isr"]) == len(state["replicas"]))
            spans = full if self.text["full"].lower() == "true" else ~full
        else:
            spans = self.in_each_partition(
                lambda state: len(state["isr"]) >= self.number["at_least"]
            )
        return self.state(spans, spans, 200 * MS)

    def leaders(self) -> Allowed:
        present = self.in_each_partition(lambda state: state["leader"] >= 0)
        preferred = self.in_each_partition(lambda state: state["leader"] == state["replicas"][0])
        absent = self.in_each_partition(lambda state: state["leader"] < 0)
        kinds = {
            "present": present,
            "preferred": preferred,
            "elsewhere": present - preferred,
            "absent": absent,
        }
        return self.state(kinds[self.text["are"]], kinds[self.text["are"]], 200 * MS)

    def is_spoilt(self) -> bool:
        """Its phase was not completed, or an action in it failed: then it cannot pass."""
        phases = range(len(self.run.plan["phases"])) if self.phase < 0 else [self.phase]
        whys = [self.run.phases[n].why if n < len(self.run.phases) else None for n in phases]
        failed = [e for e in self.run.events("action", step="failed") if e["phase"] in phases]
        if self.phase < 0:
            whys = [why for why in whys if not str(why).startswith("left out: ")]
        return bool(failed) or any(why not in ("time", "until", "timeout", "given up") for why in whys)

    def is_generator_late(self) -> bool:
        return any(
            row.sent - row.due > service.late_after or row.error == QUEUE_FULL
            for service in self.facts.services.values()
            for row in service.due(self.period)
        )

    def is_thin(self) -> bool:
        """Too few records, or too far apart to see an outage as long as the limit."""
        gap = min(SECOND, self.number.get("at_least", inf) / 4) if self.kind == "outage" else SECOND
        for service in self.services():
            rows = service.due(self.period)
            for partition in {row.partition for row in rows}:
                times = [
                    self.period.begin,
                    *(r.due for r in rows if r.partition == partition),
                    self.period.end,
                ]
                if any(b - a > gap for a, b in pairwise(times)):
                    return True
        return any(len(service.due(self.period)) < 10 for service in self.services())

    def has_outage_at_end(self) -> bool:
        if self.kind == "partitions":
            end = between(self.period.end - ACCURACY, self.period.end)
            states = (
                self.cluster.states(e["topic"], e["partition"])
                for e in self.run.events("partition")
            )
            return bool(union(self.cluster.maybe_down.values()) & end) or any(
                spans & end & self.cluster.below_minimum(state)
                for steps in states
                for spans, state in lasting(steps)
            )
        outages = (outage for service in self.services() for outage in service.outages)
        return any(o.begin < self.period.end <= o.end + ACCURACY for o in outages)

    def is_unfinished(self, allowed: Allowed) -> bool:
        """The period ended before the answer was known."""
        if self.kind in ("outage", "partitions"):
            return self.has_outage_at_end()
        return "within" in self.number and not allowed.may_fail

    def has_unanswered(self) -> bool:
        return any(row.outcome != ACKED for s in self.services() for row in s.due(self.period))

    def has_idle_workload(self) -> bool:
        return not all(service.latencies(self.period) for service in self.services())

    def is_overloaded(self) -> bool:
        """A phase before the first fault did not serve the load as expected."""
        planned = self.run.plan["expects"]
        others = [
            Expectation(self.facts, n)
            for n, e in enumerate(planned)
            if 0 <= e["phase"] < len(self.run.phases)
        ]
        return any(
            KINDS[other.kind](other).may_fail or other.is_generator_late()
            for other in others
            if other.kind in ("available", "outage", "latency", "throughput")
            and other.period.end <= self.run.first_fault
        ) or any(event["text"].startswith("overloaded") for event in self.run.events("run"))

    def is_machine_busy(self) -> bool:
        """Other programs used half a CPU for a while, before the period ended."""
        samples = self.run.events("cpu")
        return any(
            (b["used_ns"] - a["used_ns"]) - (b["own_ns"] - a["own_ns"]) >= (b["t"] - a["t"]) / 2
            for a, b in pairwise(samples)
            if a["t"] < self.period.end and b["t"] > self.run.measurement.begin
        )

    def may_miss_records(self) -> bool:
        captured = self.facts.captured
        if self.kind == "recovered":
            return captured is not None and captured.may_miss_traffic()
        return captured is not None and captured.may_be_open(self.kind)

    def may_not_be_back(self) -> bool:
        captured = self.facts.captured
        return captured is not None and (
            captured.may_miss_traffic() or Returns(self.cluster, captured.capture).may_be_in_doubt()
        )

    def has_ground(self, code: str | None, allowed: Allowed) -> bool:
        """Whether the recording shows what an inconclusive verdict gives as its ground."""
        is_open = not allowed.may_pass and not allowed.may_fail
        stages = [stage for ids in self.facts.ids.values() for stage in ids.stages]
        grounds: dict[str | None, Callable[[], object]] = {
            "K901": lambda: is_open or self.is_unfinished(allowed),
            "K902": lambda: self.run.events("action", step="failed"),
            "K903": lambda: is_open,
            "K904": lambda: is_open or (self.kind not in EXACT and self.has_idle_workload()),
            "K905": lambda: self.has_unanswered() if self.kind == "latency" else self.is_thin(),
            "K906": self.is_generator_late,
            "K908": lambda: self.run.events("gap"),
            "K909": lambda: (self.kind == "skipped" and allowed.value != "0")
            or union(self.cluster.maybe_down.values())
            | union(map(self.cluster.failed_directory, self.cluster.ids)),
            "K910": lambda: is_open
            or not all(keeps_everything(self.run, topic) for topic in own_topics(self.run)),
            "K911": lambda: is_open,
            "K913": self.is_overloaded,
            "K914": lambda: self.kind not in EXACT and self.is_machine_busy(),
            "K958": lambda: any(s.is_read and not s.copies for s in stages),
            "K959": lambda: any(not s.is_read for s in stages),
            "K960": lambda: any(not ids.is_drained or ids.has_old_backlog or bool(ids.waiting) for ids in self.facts.ids.values()),
            "K981": lambda: any(ids.in_outbox or ids.deleted for ids in self.facts.ids.values()),
            "K970": self.may_miss_records,
            "K974": lambda: is_open or (self.kind == "exited" and not self.run.events("offsets")),
            "K975": lambda: self.lacks_service() or self.may_not_be_back(),
            "K978": lambda: is_open,
            "K979": lambda: self.run.events("phase", text="timeout"),
        }
        if code not in grounds:
            raise NotCheckedError
        return bool(grounds[code]())


KINDS: dict[str, Callable[[Expectation], Allowed]] = {
    "available": lambda e: e.for_each(e.available),
    "outage": lambda e: e.for_each(e.outage),
    "latency": lambda e: e.for_each(e.latency),
    "throughput": lambda e: e.for_each(e.throughput),
    "lag": lambda e: e.for_each(e.lag),
    "rejected": Expectation.rejected,
    "redelivered": lambda e: e.for_each(lambda service: e.exactly(service.redelivered(e.period))),
    "rebalances": lambda e: e.for_each(
        lambda service: e.within_limits(*service.rebalances(e.period))
    ),
    "lost": lambda e: e.counted("lost"),
    "duplicated": lambda e: e.counted("duplicated"),
    "reordered": lambda e: e.counted("reordered"),
    "unaccounted": lambda e: e.counted("unaccounted"),
    "torn_transactions": lambda e: e.counted("torn"),
    "aborted_visible": lambda e: e.counted("aborted_visible"),
    "not_exactly_once": Expectation.not_exactly_once,
    **dict.fromkeys(("inconsistent_offsets", "vanished", "nonmonotonic_polls"), Expectation.anomalies),
    "recovered": Expectation.recovered,
    "replicas": Expectation.replicas,
    "exited": Expectation.exited,
    "command": Expectation.command,
    "partitions": Expectation.partitions,
    "survives": Expectation.survives,
    "controller_changes": Expectation.controller_changes,
    "stale_controller": Expectation.stale_controller,
    "quorum": Expectation.quorum,
    "skipped": Expectation.skipped,
    "isr_changes": Expectation.isr_changes,
    "isr": Expectation.isr,
    "leaders": Expectation.leaders,
}


def check_expectation(expectation: Expectation, reported: Json, remarks: Remarks) -> None:
    verdict = reported["verdict"]
    label = f"verdict: {reported['phase'] or 'whole run'}, {reported['text']} is {verdict}"
    if expectation.is_spoilt():
        remarks.hold(verdict != "pass", f"{label}, but a phase or an action was not completed")
        if verdict != "fail" or expectation.phase >= len(expectation.run.phases):
            return
    if expectation.is_failed_by_user_data():
        remarks.hold(verdict == "fail", f"{label}, but the user's topics have lost records")
        return
    if expectation.kind not in KINDS:
        raise NotCheckedError
    allowed = KINDS[expectation.kind](expectation)
    if verdict == "inconclusive":
        has_ground = expectation.has_ground(reported["code"], allowed)
        remarks.hold(has_ground, f"{label}, but the recording does not show {reported['code']}")
    elif reported.get("accepted"):
        remarks.hold(allowed.may_fail, f"{label} only by `accept`, but by the recording: {allowed.value}")
    else:
        is_allowed = allowed.may_pass if verdict == "pass" else allowed.may_fail
        remarks.hold(is_allowed, f"{label}, but by the recording: {allowed.value}")


def check_verdicts(facts: Facts, results: Json, remarks: Remarks) -> None:
    planned = facts.cluster.run.plan["expects"]
    said = [expectation["text"] for expectation in results["expectations"]]
    remarks.same("verdict: the list of expectations", said, [plan["text"] for plan in planned])
    run = facts.cluster.run
    in_vain = [run.plan["phases"][e["phase"]]["until"] for e in run.events("phase", text="timeout")]
    remarks.hold(
        results["verdict"] != "pass" or all(until["kind"] == "clients" for until in in_vain),
        "verdict: pass, but a phase waited in vain",
    )
    for index, reported in enumerate(results["expectations"][: len(planned)]):
        try:
            check_expectation(Expectation(facts, index), reported, remarks)
        except NotCheckedError:
            remarks.unchecked.append(f"{reported['text']} ({reported['verdict']})")


def check_overall(results: Json, exit_code: int | None, remarks: Remarks) -> None:
    verdicts = {expectation["verdict"] for expectation in results["expectations"]}
    overall = "fail" if "fail" in verdicts else "pass" if verdicts == {"pass"} else "inconclusive"
    remarks.same("verdict: that of the run", results["verdict"], overall)
    if exit_code is not None:
        remarks.same("verdict: the exit code", exit_code, EXIT_CODES[overall])
