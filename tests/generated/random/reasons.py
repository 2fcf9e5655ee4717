"""Each reason of an outage claims something: when can that be true, by Kafka's rules?

results.json has the time of each reason in an outage. If that is longer than the time in which
the claim can be true, the recording contradicts it.
"""

import re
from collections.abc import Callable
from functools import cached_property
from itertools import pairwise

from cluster import ACCURACY, CUTS, SLOWS, Cluster, java_hash
from recording import (
    ACKED,
    REJECTED,
    Json,
    Recording,
    Sent,
    has_no_acks,
    has_transactions,
    setting,
)
from remarks import Remarks
from service import Service, middles
from spans import ALWAYS, FOREVER, MS, SECOND, Spans, between, union, where

# How long a fault, or a change of the leader, can still be felt by a client.
AFTERMATH = 35 * SECOND
NEVER = Spans()
WITHOUT_CAUSE = ("unknown", "answers late")


def only_if(condition: object, spans: Spans = ALWAYS) -> Spans:
    return spans if condition else NEVER


def served_at_once(service: Service, partition: int) -> Spans:
    """Records followed each other closely, and each was acknowledged as soon as it was sent."""

    def is_prompt(row: Sent) -> bool:
        return row.outcome == ACKED and row.done - row.sent <= service.late_after

    rows = [row for row in service.rows if row.partition == partition]
    return (
        Spans(
            (a.done, b.sent + 1 if b.sent > a.done else b.done)
            for a, b in pairwise(rows)
            if is_prompt(a) and is_prompt(b) and b.done - a.sent < ACCURACY
        )
        .grown(0, ACCURACY // 2)
        .grown(0, -ACCURACY // 2)
    )


class Claims:
    """About one partition of one workload; for requests to each broker, about that broker."""

    def __init__(
        self, cluster: Cluster, services: dict[str, Service], service: Service, part: int
    ) -> None:
        self.cluster = cluster
        self.run: Recording = cluster.run
        self.services = services
        self.service = service
        self.workload = service.workload
        self.plane = service.plane
        self.part = part
        self.is_application = self.plane in ("http", "command", "record")
        self.asks_controller = self.plane in ("describe", "admin")
        self.needs_isr = self.plane != "produce" or self.workload["acks"] == "all"
        self.brokers = self.run.ids("broker")
        if self.plane in ("metadata", "describe"):
            self.brokers = [self.run.nodes[part]["id"]]

    def coordinated_by(self, topic: str, key: str) -> list[tuple[str, int]]:
        count = len(self.cluster.partitions(topic))
        return [(topic, java_hash(key) % count)] if count else []

    @cached_property
    def coordinators(self) -> list[tuple[str, int]]:
        """The partitions of Kafka's own topics that the workload needs."""
        name = self.workload["name"]
        if self.workload.get("source"):
            topics = ("__consumer_offsets", "__transaction_state")
            return [(topic, n) for topic in topics for n in self.cluster.partitions(topic)]
        if has_transactions(self.workload):
            seed = int(self.run.plan["seed"])
            tag = (seed ^ seed >> 32) & 0xFFFFFFFF
            return self.coordinated_by("__transaction_state", f"kchaos-{tag:08x}-{name}")
        group = f"kchaos-group-{name}" if self.plane == "group" else self.workload.get("group")
        return self.coordinated_by("__consumer_offsets", group) if group else []

    @cached_property
    def own(self) -> list[tuple[str, int]]:
        """The partitions without which nothing is served."""
        if self.plane in ("produce", "consume", "new-client"):
            return [(self.workload["topic"], self.part)]
        if self.is_application:
            # Any topic of the cluster may be the application's.
            names = {event["topic"] for event in self.run.events("partition")}
            topics = sorted(name for name in names if not name.startswith("__"))
            return [(topic, n) for topic in topics for n in self.cluster.partitions(topic)]
        return self.coordinators

    @cached_property
    def needed(self) -> list[tuple[str, int]]:
        """A transaction waits for all its partitions, and its readers wait for it."""
        topic = self.workload["topic"]
        writers = self.run.producers(topic) if self.plane == "consume" else [self.workload]
        others = self.cluster.partitions(topic) if any(map(has_transactions, writers)) else []
        return self.own + self.coordinators + [(topic, n) for n in others]

    def when(self, partitions: list[tuple[str, int]], of_state: Callable[[Json], Spans]) -> Spans:
        return union(self.cluster.when(topic, n, of_state) for topic, n in partitions)

    def proven(self, acks: tuple[str, ...]) -> Spans:
        """When the partition acknowledged the writes of some producer at once."""
        if len(self.needed) != 1 or self.plane not in ("produce", "consume", "new-client"):
            return NEVER
        writers = self.run.producers(self.workload["topic"])
        names = [w["name"] for w in writers if w["acks"] in acks and not has_no_acks(w)]
        return union(
            served_at_once(self.services[n], self.part) for n in names if n in self.services
        )

    def leaderless(self, state: Json) -> Spans:
        return self.cluster.maybe_down.get(state["leader"], ALWAYS)

    def with_dead_node(self, state: Json) -> Spans:
        return union(self.cluster.maybe_down[node] for node in state["isr"])

    def involved(self, state: Json) -> list[int]:
        return list(state["isr"]) if self.needs_isr else [state["leader"]]

    def changes(self, partitions: list[tuple[str, int]], key: str) -> Spans:
        steps = (pairwise(self.cluster.states(topic, n)) for topic, n in partitions)
        return Spans(
            (at, at + 1) for pairs in steps for (_, a), (at, b) in pairs if a[key] != b[key]
        )

    def no_quorum(self) -> Spans:
        """Without a controller, only requests to it fail, and partitions that need a decision."""
        stuck = self.when(
            self.needed, lambda state: self.leaderless(state) | self.with_dead_node(state)
        )
        return (
            (ALWAYS if self.asks_controller else stuck)
            - self.cluster.quorum
            - self.proven(("all",))
        )

    def no_leader(self) -> Spans:
        return self.when(self.needed, self.leaderless) - self.proven(("all",))

    def broker_unreachable(self) -> Spans:
        def cut_off(node: int) -> Spans:
            return self.cluster.under((*CUTS, "loss"), node) - self.cluster.down.get(node, ALWAYS)

        if self.own:
            return self.when(self.needed, lambda state: cut_off(state["leader"])) - self.proven(
                ("all", "1")
            )
        return union(map(cut_off, self.brokers))

    def responses_lost(self) -> Spans:
        return union(self.cluster.under(("lose-responses",), node) for node in self.brokers)

    def dead_node_in_isr(self) -> Spans:
        return only_if(
            self.needs_isr, self.when(self.needed, self.with_dead_node) - self.proven(("all",))
        )

    def replica_cut_off(self) -> Spans:
        """A fault was between the leader, which ran, and a node in its ISR."""

        def cut_off(state: Json) -> Spans:
            leader = state["leader"]
            cuts = union(self.cluster.cut_between(leader, n) for n in state["isr"] if n != leader)
            return cuts - self.cluster.down.get(leader, ALWAYS)

        return only_if(self.needs_isr, self.when(self.needed, cut_off) - self.proven(("all",)))

    def follower_not_connected(self) -> Spans:
        """The leader or the link had been away, and a follower's fetcher has logged trouble since."""

        def trying(state: Json) -> Spans:
            lines = (line for node in state["isr"] for line in self.run.logs[node])
            failures = Spans(
                (at, at + 1)
                for at, text in lines
                if f"leaderId={state['leader']}," in text and "NetworkClient" in text
            )
            return failures.grown(AFTERMATH, SECOND) - self.cluster.down.get(state["leader"], ALWAYS)

        return only_if(self.needs_isr, self.when(self.needed, trying) - self.proven(("all",)))

    def topic_deleted(self) -> Spans:
        """Until the last broker has the next topic of this name."""
        reports = self.run.events("topic", topic=self.workload["topic"])
        return Spans(
            (gone["t"], next((r["t"] for r in reports[n + 1 :] if r["node"] == gone["node"]), FOREVER))
            for n, gone in enumerate(reports)
            if not gone["partitions"]
        )

    def slow_consumer(self) -> Spans:
        slowed = self.cluster.under(("slow-client",)).grown(0, AFTERMATH)
        return only_if(self.plane == "consume", only_if(self.workload.get("each_record_ns")) | slowed)

    def replica_returning(self) -> Spans:
        def returning(state: Json) -> Spans:
            outside = set(state["replicas"]) - set(state["isr"])
            return union(
                self.cluster.maybe_down[n].grown(0, AFTERMATH) - self.cluster.down[n]
                for n in outside
            )

        return only_if(self.needs_isr, self.when(self.needed, returning) - self.proven(("all",)))

    def replica_backoff(self) -> Spans:
        topic = self.workload["topic"]
        elected = self.changes([(topic, n) for n in self.cluster.partitions(topic)], "leader")
        followed = self.when(self.needed, lambda state: only_if(len(state["isr"]) > 1))
        return only_if(
            self.needs_isr, elected.grown(SECOND, AFTERMATH) & followed - self.proven(("all",))
        )

    def below_min_isr(self) -> Spans:
        too_small = self.when(self.needed, self.cluster.below_minimum)
        return only_if(self.needs_isr, too_small - self.proven(("all",)))

    def node_down(self) -> Spans:
        if self.is_application:
            return ALWAYS
        return ~union(~self.cluster.maybe_down[node] for node in self.brokers)

    def coordinator_gone(self) -> Spans:
        """A new coordinator has to load its partition first."""
        gone = self.when(self.coordinators, self.leaderless)
        loading = self.changes(self.coordinators, "leader").grown(0, 3 * SECOND)
        is_first = self.workload.get("starts_late") and self.workload.get("group")
        created = min((e["t"] for e in self.run.events("partition", topic="__consumer_offsets")), default=FOREVER)
        missing = between(-FOREVER, created) if is_first else Spans()
        return ALWAYS if self.is_application else gone | loading | missing

    def rebalance(self) -> Spans:
        """No member had the partition, by what the members recorded."""
        if not self.workload.get("group") or self.workload.get("is_java"):
            return only_if(self.workload.get("group"))
        steps: dict[int, list[tuple[int, bool]]] = {}
        for event in self.run.events("workload", name=self.workload["name"]):
            word, _, rest = event["text"].partition(" ")
            is_named = str(self.part) in re.findall(r"(?<=[/,])\d+", rest)
            if word.startswith(("killed", "stop")) or (
                word in ("assigned", "revoked") and is_named
            ):
                steps.setdefault(event["member"], []).append((event["t"], word == "assigned"))
        return ~union(where(of_member, bool) for of_member in steps.values())

    def controller_not_reached(self) -> Spans:
        return only_if(self.asks_controller, self.cluster.maybe_quorum)

    def stale_metadata(self) -> Spans:
        """There was a former leader to be sent to."""
        if not self.own:
            return only_if(self.plane == "metadata")
        return (
            self.changes(self.needed, "leader").grown(SECOND, AFTERMATH) - self.surely_leaderless()
        )

    def application_error(self) -> Spans:
        return only_if(
            self.is_application and any(r.outcome == REJECTED for r in self.service.rows)
        )

    def open_transaction(self) -> Spans:
        """One whose end was not confirmed may stay open until its timeout."""
        if (
            self.plane == "consume"
            and setting(self.workload, "isolation.level", "") == "read_uncommitted"
        ):
            return NEVER
        writers = filter(has_transactions, self.run.producers(self.workload["topic"]))
        rows = [row for writer in writers for row in self.run.asked(writer)]
        ended = Spans((r.due, r.done if r.outcome == ACKED else FOREVER) for r in rows)
        # The markers reach the partitions after the answer to the commit.
        return ended.grown(0, SECOND) | only_if(rows, self.obstructed().grown(0, AFTERMATH))

    def obstructed(self) -> Spans:
        return union(self.cluster.maybe_down.values())

    def of_nodes(self, of_node: Callable[[int], Spans]) -> Spans:
        """Of the nodes that the workload may depend on."""
        if not self.own:
            return union(
                map(of_node, self.brokers + self.run.ids("controller") * self.asks_controller)
            )
        return self.when(self.needed, lambda state: union(map(of_node, state["replicas"])))

    def failed_log_directory(self) -> Spans:
        return self.of_nodes(self.cluster.failed_directory)

    def broker_exited(self) -> Spans:
        return self.of_nodes(self.cluster.exited)

    def slowed_by_fault(self) -> Spans:
        """Queues are worked off after the fault. A fault with `from` hits the other side, too."""
        links = union(
            f.at_most for f in self.cluster.faults if f.kind in SLOWS and f.keys.get("from")
        )
        return (links | self.of_nodes(lambda node: self.cluster.under(SLOWS, node))).grown(
            0, 5 * SECOND
        )

    def client_stopped(self) -> Spans:
        """This client, or one whose records it reads. It connects anew afterwards."""
        writers = self.run.producers(self.workload["topic"]) if self.plane == "consume" else []
        steps: dict[tuple[str, int], list[tuple[int, bool]]] = {}
        for workload in [*self.run.group_of(self.workload), *writers]:
            for event in self.run.events("workload", name=workload["name"]):
                is_stop = event["text"].startswith(("killed", "stopped", "paused"))
                if is_stop or event["text"].startswith(("resumed", "started again")):
                    steps.setdefault((event["name"], event["member"]), []).append(
                        (event["t"], is_stop)
                    )
        return union(where(of_member, bool) for of_member in steps.values()).grown(0, SECOND)

    def signals(self, *names: str) -> list[Json]:
        return [e for e in self.run.events("signal", name=self.workload["name"]) if e["signal"] in names]

    def throttled(self) -> Spans:
        return Spans((e["t"], e["t"] + e["for_ns"]) for e in self.signals("throttled")).grown(0, SECOND // 2)

    def queue_full(self) -> Spans:
        steps = [(e["t"], e["signal"] == "queue_full") for e in self.signals("queue_full", "queue_free")]
        return where(steps, bool).grown(0, SECOND // 2)

    def no_offset(self) -> Spans:
        return where([(e["t"], True) for e in self.signals("no_offset")], bool)

    def started_at_end(self) -> Spans:
        return only_if(self.workload.get("starts_late"))

    def failed_follower(self) -> Spans:
        return only_if(self.signals("reads_from"), union(f.at_most for f in self.cluster.faults))

    def bootstrap_down(self) -> Spans:
        nodes = self.workload.get("bootstrap_nodes", [])
        return only_if(nodes, ~union(~self.cluster.maybe_down[node] for node in nodes))

    def behind_another_partition(self) -> Spans:
        """A write to another partition of the topic was waiting."""
        names = [writer["name"] for writer in self.run.producers(self.workload["topic"])]
        names = [name for name in names if self.plane == "consume" or name == self.service.name]
        names += [self.service.name] * (self.plane == "new-client")
        rows = (
            row for name in names for row in self.services[name].rows if row.partition != self.part
        )
        waits = Spans((row.sent, row.done) for row in rows if row.done - row.sent > ACCURACY // 2)
        return waits - self.surely_leaderless()

    def surely_leaderless(self) -> Spans:
        return only_if(
            len(self.own) == 1,
            self.when(self.own, lambda s: self.cluster.down.get(s["leader"], ALWAYS)),
        )

    def surely_hindered(self, node: int) -> Spans:
        """Down, or cut off from the clients."""
        faults = [f for f in self.cluster.faults if node in f.nodes and f.keys]
        cuts = [
            f
            for f in faults
            if f.kind == "disconnect" or (f.kind == "partition" and f.is_from_clients())
        ]
        return self.cluster.down.get(node, ALWAYS) | union(fault.at_least for fault in cuts)

    def cluster_available(self) -> Spans:
        """Nothing is sure to have kept the cluster from serving."""

        def hindered(state: Json) -> Spans:
            dead = union(self.cluster.down.get(node, ALWAYS) for node in self.involved(state))
            minimums = [least for _, least in self.cluster.min_isr(state["topic"])]
            is_writing = self.plane == "produce" and self.needs_isr
            is_small = is_writing and len(state["isr"]) < min(*minimums, len(state["replicas"]))
            return self.surely_hindered(state["leader"]) | dead | only_if(is_small)

        if len(self.own) == 1:
            return ~self.when(self.own, hindered)
        served = union(~self.surely_hindered(node) for node in self.brokers)
        return served & self.cluster.maybe_quorum if self.asks_controller else served

    def client_artefact(self) -> Spans:
        """The cluster served again: something had happened, and no fault slowed the leader."""
        slowed = [f for f in self.cluster.faults if f.kind in SLOWS and not f.keys.get("from")]
        leads = self.when(
            self.own, lambda s: union(f.at_least for f in slowed if s["leader"] in f.nodes)
        )
        happened = union(fault.at_most for fault in self.cluster.faults) | self.obstructed()
        happened |= self.changes(self.needed, "leader") | self.changes(self.needed, "isr")
        return (self.cluster_available() & happened.grown(0, FOREVER // 2)) - only_if(
            len(self.own) == 1, leads
        )

    def busy_machine(self) -> Spans:
        """Other programs used half a CPU, and the run was seen to wait."""
        others = union(
            between(a["t"], b["t"])
            for a, b in pairwise(self.run.events("cpu"))
            if (b["used_ns"] - a["used_ns"]) - (b["own_ns"] - a["own_ns"]) >= (b["t"] - a["t"]) / 2
        )
        waits = union(
            between(a["t"], b["t"])
            for a, b in pairwise(self.run.events("cpu"))
            if b.get("thread_wait_ns", 0) >= 100 * MS
        )
        stalls = union(
            between(e["t"] - SECOND - e["late_ns"], e["t"])
            for e in self.run.events("instrument")
            if e["late_ns"] >= 50 * MS
        )
        return others.grown(4 * SECOND, 4 * SECOND) & (waits | stalls).grown(2 * SECOND, 2 * SECOND)

    def refused(self) -> Spans:
        """A record got an error about its size, its content or a permission."""
        codes = {10, 18, 29, 30, 31, 32, 44, 53, 87}
        by_fault = only_if(self.is_application, self.cluster.under(("refuse-writes",)))
        return by_fault | only_if(any(row.error in codes for row in self.service.rows))

    def fenced(self) -> Spans:
        return only_if(any(row.error in {-144, 47, 90} for row in self.service.rows))

    def answers_late(self) -> Spans:
        return self.cluster_available()


CLAIMS: dict[str, Callable[[Claims], Spans]] = {
    "no quorum": Claims.no_quorum,
    "no leader": Claims.no_leader,
    "broker unreachable": Claims.broker_unreachable,
    "responses lost": Claims.responses_lost,
    "dead node in the ISR": Claims.dead_node_in_isr,
    "leader cut off": Claims.replica_cut_off,
    "follower cut off": Claims.replica_cut_off,
    "follower not connected": Claims.follower_not_connected,
    "topic deleted": Claims.topic_deleted,
    "slow consumer": Claims.slow_consumer,
    "replica returning": Claims.replica_returning,
    "replica backoff": Claims.replica_backoff,
    "below min ISR": Claims.below_min_isr,
    "node down": Claims.node_down,
    "coordinator gone": Claims.coordinator_gone,
    "rebalance": Claims.rebalance,
    "controller not reached": Claims.controller_not_reached,
    "stale metadata": Claims.stale_metadata,
    "application error": Claims.application_error,
    "open transaction": Claims.open_transaction,
    "failed log directory": Claims.failed_log_directory,
    "broker exited": Claims.broker_exited,
    "slowed by the fault": Claims.slowed_by_fault,
    "behind another partition": Claims.behind_another_partition,
    "client stopped": Claims.client_stopped,
    "bootstrap servers down": Claims.bootstrap_down,
    "throttled": Claims.throttled,
    "producer queue full": Claims.queue_full,
    "offset out of range": Claims.no_offset,
    "started at the end": Claims.started_at_end,
    "reading a failed follower": Claims.failed_follower,
    "busy machine": Claims.busy_machine,
    "client artefact": Claims.client_artefact,
    "backlog": Claims.client_artefact,
    "refused": Claims.refused,
    "client fenced": Claims.fenced,
    "answers late": Claims.answers_late,
    "unknown": lambda _: ALWAYS,
}


def check_window(claims: Claims, window: Json, remarks: Remarks) -> None:
    begin, end = middles(window)
    time = claims.run.time
    label = f"reason: {claims.service.name} {window['part']} from {time(begin)} to {time(end)}"
    # The start of an outage is not exact: what held at its latest start may stand for all of it.
    # Records fail with their transaction, which ends later.
    first = window["from_latest_ns"]
    ends = [t.sent for t in claims.service.transactions if t.due <= first <= t.sent and t.outcome != ACKED]
    early = max([first, *ends]) - begin
    times = {reason["name"]: reason["ns"] for reason in window["reasons"]}
    remarks.hold(
        abs(sum(times.values()) - (end - begin)) <= MS, f"{label}: its reasons do not add up"
    )
    remarks.hold(
        times.get(window["reason"], 0) == max(times.values(), default=0),
        f"{label}: '{window['reason']}' is not its longest reason",
    )
    for name, length in times.items():
        if name not in CLAIMS:
            remarks.wrong.append(f"{label}: the checker does not know '{name}'; add it to CLAIMS")
            continue
        possible = CLAIMS[name](claims)
        most = (possible.grown(ACCURACY + early, ACCURACY) & between(begin, end)).length()
        remarks.hold(
            length <= most + MS,
            f"{label}: '{name}' for {length / SECOND:.2f} s, but that can be true for "
            f"{(possible & between(begin, end)).length() / SECOND:.2f} s only",
        )


def check_reasons(
    cluster: Cluster, services: dict[str, Service], results: Json, remarks: Remarks
) -> None:
    for reported in results["workloads"]:
        for window in reported["windows"] if reported["name"] in services else []:
            claims = Claims(cluster, services, services[reported["name"]], window["partition"])
            check_window(claims, window, remarks)
            if window["cause"]:
                action = results["actions"][window["cause"]["action"]]
                remarks.hold(
                    action["requested_ns"] < window["to_ns"],
                    f"reason: {reported['name']} {window['part']}: its cause came after its end",
                )


def check_controllers(cluster: Cluster, results: Json, remarks: Remarks) -> None:
    """What is said of active and former controllers, against their own logs."""
    if not any(cluster.run.logs.values()):
        remarks.unchecked.append("controllers: the run has no logs of nodes")
        return

    def holds(entry: Json, possible: Spans, before: int, what: str) -> None:
        span = between(entry["from_ns"], entry["to_ns"])
        remarks.hold(
            not span - possible.grown(ACCURACY, before + ACCURACY),
            f"story: {what} from {cluster.run.time(entry['from_ns'])} to "
            f"{cluster.run.time(entry['to_ns'])}, but not by the logs",
        )

    for entry in results["controllers"]:
        if entry.get("unknown"):
            remarks.unchecked.append("a time in which the controller is unknown")
        elif entry["node"] is None:
            holds(entry, ~cluster.quorum, ACCURACY, "no controller was active")
        elif entry is results["controllers"][0] and results["environment"].get("adopted"):
            remarks.unchecked.append("the first controller: it was elected before the logs of this run begin")
        else:
            # A controller that has ended is noticed when its claim expires.
            term = cluster.terms.get((entry["node"], entry["epoch"]), NEVER)
            holds(entry, term, 1700 * MS, f"node {entry['node']} was the controller")
    for entry in results["stale_controllers"]:
        term = cluster.terms.get((entry["node"], entry["epoch"]), NEVER)
        holds(entry, term, 0, f"node {entry['node']} still took itself for the controller")


def check_exits(cluster: Cluster, results: Json, remarks: Remarks) -> None:
    """The nodes that are said to have ended by themselves, against Docker's events."""
    if "exits" not in results:
        remarks.unchecked.append("exits: these results have none")
        return
    said = [
        (e["node"], e["at_ns"])
        for e in results["exits"]
        if e["node"] is not None and not e["from_outside"]
    ]
    recorded = [(node, at) for node in cluster.ids for at in cluster.own_ends(node)]
    remarks.same("story: the list of exits", sorted(said), sorted(recorded))
