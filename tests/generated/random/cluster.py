"""What happened to nodes, quorum and partitions: by Docker's events, logs and the nodes' answers.

The recording is not exact, so most things come twice: when they were surely so, and when they may
have been. Only what is sure contradicts a result.
"""

import re
from collections.abc import Callable
from functools import cache, cached_property
from itertools import pairwise
from typing import NamedTuple

from recording import Json, Recording
from spans import FOREVER, MS, SECOND, Spans, at_least, between, lasting, union, where

CUTS = ("partition", "disconnect")
SLOWS = (
    "delay",
    "loss",
    "rate",
    "cpu",
    "memory",
    "slow-disk",
    "reorder-packets",
    "duplicate-packets",
    "corrupt-packets",
)
# The observer asks ten times a second, and logs and events of Docker are as late on a busy machine.
ACCURACY = 400 * MS
# A node that does not answer is noticed after this time.
QUERY_TIMEOUT = 1100 * MS

TRANSITION = re.compile(r"Completed transition to (\w+)\(.*?\bepoch=(\d+)")
FAILED_DIRECTORY = re.compile(
    r"Stopping serving (replicas|logs) in dir|log dirs? .*(has|have) failed"
)


class Fault(NamedTuple):
    kind: str
    nodes: list[int]
    # Its keys in the scenario; none for a part of another action.
    keys: dict[str, str]
    # From the request until it was undone.
    at_most: Spans
    # From its effect until it began to be undone.
    at_least: Spans

    def is_from_clients(self) -> bool:
        return self.keys.get("from") == "clients"


def java_hash(text: str) -> int:
    """Kafka finds the partition of a group or a transactional id by it."""
    value = 0
    for letter in text:
        value = (31 * value + ord(letter)) & 0xFFFFFFFF
    return abs(value - (1 << 32)) if value >> 31 else value


class Cluster:
    def __init__(self, run: Recording) -> None:
        self.run = run
        self.states = cache(self.read_states)
        self.ids: list[int] = [node["id"] for node in run.nodes]
        self.stopped = {n: self.by_docker(n, "die", "start") for n in self.ids}
        self.paused = {n: self.by_docker(n, "pause", "unpause", "die") for n in self.ids}
        self.down = {n: self.stopped[n] | self.paused[n] for n in self.ids}
        self.maybe_down = {n: self.find_maybe_down(n) for n in self.ids}

    def by_docker(self, node: int, begin: str, *ends: str) -> Spans:
        events = [e for e in self.run.events("engine", node=node) if e["what"] in (begin, *ends)]
        return where([(e["t"], e["what"]) for e in events], lambda what: what == begin)

    def silent(self, node: int, side: str) -> Spans:
        answers = [(e["t"], e["up"]) for e in self.run.events("reach", node=node, side=side)]
        return where(answers, lambda is_up: not is_up)

    def find_maybe_down(self, node: int) -> Spans:
        """It was stopping, down, starting, did not answer, or was cut off from other nodes."""
        stopping = self.by_docker(node, "kill", "die")
        cuts = [f for f in self.faults if f.kind in CUTS and not f.is_from_clients()]
        cut_off = union(fault.at_most for fault in cuts if node in fault.nodes or len(cuts) > 1)
        side = "broker" if node in self.run.ids("broker") else "controller"
        silent = self.silent(node, side).grown(QUERY_TIMEOUT, 0)
        return self.down[node] | stopping | silent | cut_off.grown(0, SECOND)

    def own_ends(self, node: int) -> list[int]:
        """When its process ended although nobody had sent it a signal through Docker."""
        signalled = self.by_docker(node, "kill", "start")
        return [at for at, _ in self.stopped[node].spans if not signalled & between(at - 1, at)]

    def exited(self, node: int) -> Spans:
        """From such an end until the node answered again."""
        ends = Spans((at, at + 1) for at in self.own_ends(node))
        return Spans(span for span in self.maybe_down[node].spans if ends & between(*span))

    def failed_directory(self, node: int) -> Spans:
        """From the node's own word until it had been started again and answered."""
        failures = [at for at, line in self.run.logs[node] if FAILED_DIRECTORY.search(line)]
        ends = [
            end
            for span in self.maybe_down[node].spans
            if self.stopped[node] & between(*span)
            for end in span[1:]
        ]
        return Spans((at, min([FOREVER, *(end for end in ends if end > at)])) for at in failures)

    def read_fault(self, request: Json) -> Fault:
        steps = self.run.events("action", phase=request["phase"], action=request["action"])
        steps = [
            step for step in steps if step["kind"] == request["kind"] and step["t"] >= request["t"]
        ]
        times = {step["step"]: step["t"] for step in steps}
        planned = (
            self.run.plan["phases"][request["phase"]]["actions"] if request["phase"] >= 0 else []
        )
        params = (
            planned[request["action"]]["params"] if 0 <= request["action"] < len(planned) else {}
        )
        end = times.get("undone", FOREVER)
        heals = self.run.events("action", kind="heal", step="requested")
        undoing = [end, self.run.measurement.end, *(e["t"] for e in heals if e["t"] > request["t"])]
        if "for" in params:
            undoing.append(times.get("effective", 0) + params["for"]["num"])
        return Fault(
            request["kind"],
            request["nodes"],
            {key: value["text"] for key, value in params.items()},
            between(request["t"], end),
            between(times.get("done", FOREVER), min(undoing)),
        )

    @cached_property
    def faults(self) -> list[Fault]:
        return [self.read_fault(event) for event in self.run.events("action", step="requested")]

    def under(self, kinds: tuple[str, ...], node: int | None = None) -> Spans:
        """When such a fault may have been active: on this node, or on any."""
        faults = (fault for fault in self.faults if fault.kind in kinds)
        return union(fault.at_most for fault in faults if node is None or node in fault.nodes)

    def cut_between(self, one: int, other: int) -> Spans:
        """TCP needs some time to notice that the link is back."""

        def separates(fault: Fault) -> bool:
            n_hit = (one in fault.nodes) + (other in fault.nodes)
            is_for_nodes = fault.kind == "partition" and not fault.is_from_clients()
            return (fault.kind == "disconnect" and n_hit > 0) or (is_for_nodes and n_hit == 1)

        return union(fault.at_most for fault in self.faults if separates(fault)).grown(0, SECOND)

    @cached_property
    def roles(self) -> dict[int, list[tuple[int, tuple[str, int]]]]:
        """Each controller's state in the quorum and its epoch, by its log."""
        roles = {}
        for node in self.run.ids("controller"):
            matches = (
                (at, TRANSITION.search(line))
                for at, line in self.run.logs[node]
                if "transition" in line
            )
            steps = [(at, (match[1], int(match[2]))) for at, match in matches if match]
            roles[node] = sorted(
                steps + [(at, ("Ended", -1)) for at, _ in self.stopped[node].spans]
            )
        return roles

    @cached_property
    def terms(self) -> dict[tuple[int, int], Spans]:
        """When a node took itself for the leader of the quorum, by node and epoch."""
        terms: dict[tuple[int, int], Spans] = {}
        for node, steps in self.roles.items():
            for spans, (role, epoch) in lasting(steps):
                if role == "Leader":
                    # Epochs begin anew on a replaced disk.
                    terms[node, epoch] = terms.get((node, epoch), Spans()) | spans
        return terms

    def with_majority(self, node: int, epoch: int) -> Spans:
        """The leader ran, and so did enough voters that followed it."""
        follows = {
            voter: where(steps, lambda role: role == ("FollowerState", epoch)) - self.down[voter]
            for voter, steps in self.roles.items()
        }
        return (self.terms[node, epoch] - self.down[node]) & union(
            spans & at_least(size // 2, (follows[voter] for voter in voting))
            for spans, (size, voting) in lasting(self.voters)
        )

    @cached_property
    def voters(self) -> list[tuple[int, tuple[int, set[int]]]]:
        """The size of the quorum, and those that can vote."""
        steps = [(-FOREVER, (len(self.roles), set(self.roles)))]
        for claim in self.run.events("claim", leads=True):
            ids = {voter["id"] for voter in claim["voters"]}
            state = (len(ids), ids - set(claim.get("lost_voters", [])))
            if "directories" in claim and state != steps[-1][1]:
                steps.append((claim["t"], state))
        return steps

    @cached_property
    def maybe_quorum(self) -> Spans:
        return union(self.with_majority(*term) for term in self.terms)

    @cached_property
    def quorum(self) -> Spans:
        """The leader answered and no fault was between the voters, or its log was committed."""
        faults = [f for f in self.faults if f.kind in CUTS + SLOWS and self.roles.keys() & f.nodes]
        hiding = [f for f in faults if f.kind == "partition" and f.is_from_clients()]
        disturbed = union(f.at_most for f in faults if f not in hiding).grown(0, 2 * SECOND)
        advances = []
        for (node, epoch), term in self.terms.items():
            hidden = union(f.at_most for f in hiding if node in f.nodes).grown(0, 2 * SECOND)
            disturbed |= (term & self.silent(node, "controller")) - hidden
            claims = self.run.events("claim", node=node, epoch=epoch)
            steps = [
                b["t"] for a, b in pairwise(claims) if b["high_watermark"] > a["high_watermark"]
            ]
            advances += [(a, b) for a, b in pairwise(steps) if b - a < SECOND]
            # A leader that commits nothing for so long is not active, whatever its log says.
            expiry = 3 * SECOND // 2
            disturbed |= Spans((a + expiry, b) for a, b in pairwise(steps) if b - a > expiry)
        return self.maybe_quorum & (~disturbed | Spans(advances))

    def read_states(self, topic: str, partition: int) -> list[tuple[int, Json]]:
        """The partition as the broker with the newest metadata had it."""
        offsets: dict[int, int] = {}
        newest = (-1, -1)
        steps: list[tuple[int, Json]] = []
        events = self.run.events("partition", topic=topic, partition=partition)
        for event in sorted(self.run.events("metadata") + events, key=lambda event: event["t"]):
            if event["event"] == "metadata":
                offsets[event["node"]] = event["offset"]
            elif (age := (event["epoch"], offsets.get(event["node"], 0))) >= newest:
                newest = age
                if not steps or any(
                    steps[-1][1][key] != event[key] for key in ("leader", "isr", "replicas")
                ):
                    steps.append((event["t"], event))
        return steps

    def when(self, topic: str, partition: int, of_state: Callable[[Json], Spans]) -> Spans:
        """The instants that `of_state` gives for the state that the partition had at them."""
        return union(
            spans & of_state(state) for spans, state in lasting(self.states(topic, partition))
        )

    def partitions(self, topic: str) -> list[int]:
        return sorted({event["partition"] for event in self.run.events("partition", topic=topic)})

    def below_minimum(self, state: Json) -> Spans:
        """When such an ISR may have been too small. Kafka asks for no more than the replicas."""
        minimums = self.min_isr(state["topic"])
        n_in_sync, n_replicas = len(state["isr"]), len(state["replicas"])
        return union(spans for spans, least in minimums if n_in_sync < min(least, n_replicas))

    def min_isr(self, topic: str) -> list[tuple[Spans, int]]:
        """The values that min.insync.replicas may have had, and when."""
        name = "min.insync.replicas"
        topics = [
            t for snapshot in self.run.snapshots for t in snapshot["topics"] if t["name"] == topic
        ]
        values = [c["value"] for t in topics for c in t["configs"] if c["name"] == name]
        values += [
            t["config"][name]["text"]
            for t in self.run.plan["topics"]
            if t["name"] == topic and name in t["config"]
        ]
        changes = [
            (fault.at_most, int(fault.keys[f"config:{name}"]))
            for fault in self.faults
            if fault.keys.get("topic") == topic and f"config:{name}" in fault.keys
        ]
        return [(~Spans(), int(values[0]) if values else 1), *changes]
