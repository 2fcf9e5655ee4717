"""What the sentences of a report say about nodes, controllers, partitions and phases, against the recording."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import Any, NamedTuple

from catalogue import (
    ACTION,
    BARE_NODE,
    COUNT,
    LENGTH,
    NODE,
    NODES,
    PARTITION,
    PARTITIONS,
    PHASE,
    REST,
    TIME,
    UNTIL,
    WORD,
    Kind,
    Sentence,
)
from cluster import ACCURACY, QUERY_TIMEOUT, SLOWS, Cluster
from recording import Json, Recording
from spans import ALWAYS, MS, SECOND, Spans, between, union

Partition = tuple[str, int]
# The lines of a story have times in tenths of a second.
ROUNDING = 60 * MS
# A controller that has ended is noticed when its claim expires.
CLAIM_EXPIRY = 1700 * MS


class Unrecorded(Exception):
    """The recording cannot decide the claim."""


class Claim(NamedTuple):
    text: str
    sentence: Sentence
    check: Callable[..., object]
    arguments: list[Any]

    def holds(self, cluster: Cluster) -> bool | None:
        """None: the recording cannot decide it."""
        try:
            return bool(self.check(cluster, *self.arguments))
        except Unrecorded:
            return None


CHECKS: list[tuple[Sentence, Callable[..., object]]] = []


def claim[Check: Callable[..., object]](row: str, *kinds: Kind) -> Callable[[Check], Check]:
    """The check gets the cluster, and the arguments in the order of their numbers."""

    def register(check: Check) -> Check:
        CHECKS.append((Sentence(row, *kinds), check))
        return check

    return register


def around(at: int, reach: int = ACCURACY) -> Spans:
    return between(at - reach, at + reach)


def when(cluster: Cluster, partition: Partition, holds: Callable[[Json], bool]) -> Spans:
    if not cluster.states(*partition):
        raise Unrecorded
    return cluster.when(*partition, lambda state: ALWAYS if holds(state) else Spans())


def leading(cluster: Cluster, node: int, partition: Partition) -> Spans:
    return when(cluster, partition, lambda state: state["leader"] == node)


def in_sync(cluster: Cluster, node: int, partition: Partition) -> Spans:
    return when(cluster, partition, lambda state: node in state["isr"])


def controlling(cluster: Cluster, node: int) -> Spans:
    """By its own log."""
    if not cluster.terms:
        raise Unrecorded
    return union(term for (leader, _), term in cluster.terms.items() if leader == node)


def action_times(cluster: Cluster, kind: str, node: int) -> Spans:
    """From the request of each such action until it was done."""
    times = []
    for request in cluster.run.events("action", kind=kind, step="requested"):
        steps = cluster.run.events("action", kind=kind, phase=request["phase"], action=request["action"])
        steps = [step for step in steps if step["step"] != "undone" and step["t"] >= request["t"]]
        if any(node in step["nodes"] for step in steps):
            times.append((request["t"] - ROUNDING, steps[-1]["t"] + ROUNDING))
    return Spans(times)


# ---- actions and phases ----


@claim("NODE_AFTER_ACTION", BARE_NODE, ACTION, TIME)
def action_hit_node(cluster: Cluster, node: int, kind: str, at: int) -> object:
    return action_times(cluster, kind, node) & around(at, 1)


@claim("{0} in '{1}'", TIME, PHASE)
def time_is_in_phase(cluster: Cluster, at: int, name: str) -> object:
    return union(between(phase.begin, phase.end) for phase in cluster.run.phases if phase.name == name) & around(at, ROUNDING)


@claim("{0} {1} killed", TIME, NODES)
def nodes_were_killed(cluster: Cluster, at: int, nodes: list[int]) -> object:
    return all(action_times(cluster, "kill", node) & around(at, ROUNDING) for node in nodes)


@claim("{0} {1} stopped (", TIME, NODES)
def nodes_were_stopped(cluster: Cluster, at: int, nodes: list[int]) -> object:
    return all(action_times(cluster, "stop", node) & around(at, ROUNDING) for node in nodes)


@claim("{0} {1} started", TIME, NODES)
def nodes_were_started(cluster: Cluster, at: int, nodes: list[int]) -> object:
    return all(action_times(cluster, "start", node) & around(at, ROUNDING) for node in nodes)


@claim("NODE_DOWN", NODE, UNTIL)
def node_was_down(cluster: Cluster, node: int, until: int) -> object:
    return cluster.maybe_down[node] & around(until, QUERY_TIMEOUT)


# ---- controllers ----


@claim("{0} {1} became the active controller", TIME, BARE_NODE)
def node_became_controller(cluster: Cluster, at: int, node: int) -> object:
    return controlling(cluster, node) & around(at)


@claim("R_ELECTED", BARE_NODE, TIME, LENGTH)
@claim("ACTIVE_CONTROLLER_FROM", NODE, TIME)
def node_was_controller(cluster: Cluster, node: int, at: int, *_: str) -> object:
    return controlling(cluster, node) & around(at)


@claim("R_TOOK_OVER", BARE_NODE, TIME, BARE_NODE)
def node_took_over(cluster: Cluster, new: int, at: int, old: int) -> object:
    return new != old and controlling(cluster, new) & around(at) and controlling(cluster, old) & between(at - 2 * CLAIM_EXPIRY, at)


@claim("{0} {1} {2} (the active controller", TIME, BARE_NODE, WORD)
def victim_was_controller(cluster: Cluster, at: int, node: int, _: str) -> object:
    return controlling(cluster, node) & between(request_before(cluster, node, at) - ACCURACY, at + ROUNDING)


@claim("QUORUM_LEADERLESS", TIME, TIME)
@claim("R_NONE_ACTIVE", TIME, TIME, REST)
def no_node_was_controller(cluster: Cluster, begin: int, end: int, *_: str) -> object:
    if not cluster.terms:
        raise Unrecorded
    return begin <= end and not between(begin, end) - (~cluster.quorum).grown(ACCURACY, 2 * ACCURACY)


# ---- partitions ----


def request_before(cluster: Cluster, node: int, at: int) -> int:
    """An action's line tells what the node was when the action was requested."""
    requests = cluster.run.events("action", step="requested")
    return max((request["t"] for request in requests if node in request["nodes"] and request["t"] <= at + ROUNDING), default=at)


@claim("{0} {1} {2} (leader of {3}", TIME, BARE_NODE, WORD, PARTITIONS)
def victim_was_leader(cluster: Cluster, at: int, node: int, _: str, partitions: list[Partition]) -> object:
    return all(leading(cluster, node, partition) & around(request_before(cluster, node, at)) for partition in partitions)


@claim("DEAD_LEADER", NODE, PARTITION, UNTIL)
@claim("CUT_OFF_FROM_CLIENTS", NODE, PARTITION, UNTIL)
@claim("LEADER_DISCONNECTED", NODE, PARTITION, UNTIL)
def node_led(cluster: Cluster, node: int, partition: Partition, until: int) -> object:
    return leading(cluster, node, partition) & around(until)


@claim("LEADER_AVAILABLE", NODE, PARTITION, TIME)
def node_led_and_ran(cluster: Cluster, node: int, partition: Partition, since: int) -> object:
    return (leading(cluster, node, partition) - cluster.down[node]) & between(since + ROUNDING, since + 2 * ACCURACY)


@claim("LEADER_WAS_CUT_OFF", NODE, PARTITION, BARE_NODE, UNTIL)
def leader_was_cut_off(cluster: Cluster, node: int, partition: Partition, follower: int, until: int) -> object:
    return leading(cluster, node, partition) & in_sync(cluster, follower, partition) & cluster.cut_between(node, follower) & around(until)


@claim("DEAD_IN_ISR", NODE, PARTITION, UNTIL)
def dead_node_was_in_sync(cluster: Cluster, node: int, partition: Partition, until: int) -> object:
    return in_sync(cluster, node, partition) & around(until) and cluster.maybe_down[node] & around(until, QUERY_TIMEOUT)


@claim("FOLLOWER_WAS_CUT_OFF", NODE, PARTITION, UNTIL)
def node_followed(cluster: Cluster, node: int, partition: Partition, until: int) -> object:
    return (in_sync(cluster, node, partition) - leading(cluster, node, partition)) & around(until)


def slowed_until(cluster: Cluster, node: int, until: int) -> Spans:
    return Spans(span for span in cluster.under(SLOWS, node).spans if between(*span) & around(until))


@claim("LEADER_SLOWED", NODE, PARTITION, UNTIL)
def leader_was_slowed(cluster: Cluster, node: int, partition: Partition, until: int) -> object:
    return leading(cluster, node, partition) & slowed_until(cluster, node, until)


@claim("REPLICA_SLOWED", NODE, PARTITION, UNTIL)
def follower_was_slowed(cluster: Cluster, node: int, partition: Partition, until: int) -> object:
    return (in_sync(cluster, node, partition) - leading(cluster, node, partition)) & slowed_until(cluster, node, until)


@claim("REPLICA_NOT_CAUGHT_UP", NODE, PARTITION, UNTIL)
@claim("REPLICA_REGISTERED_AGAIN", NODE, PARTITION, UNTIL)
def node_was_behind(cluster: Cluster, node: int, partition: Partition, until: int) -> object:
    return around(until) - in_sync(cluster, node, partition) - cluster.down[node]


@claim("PARTITION_LEADERLESS", PARTITION, TIME, UNTIL)
def partition_had_no_leader(cluster: Cluster, partition: Partition, begin: int, end: int) -> object:
    has_leader = when(cluster, partition, lambda state: state["leader"] >= 0)
    return begin <= end and not has_leader & between(begin + ACCURACY, end - ACCURACY)


@claim("SMALL_ISR", PARTITION, COUNT, UNTIL, COUNT)
def isr_was_small(cluster: Cluster, partition: Partition, members: int, until: int, least: int) -> object:
    had_these = when(cluster, partition, lambda state: len(state["isr"]) == members)
    return members < least and had_these & around(until)


@claim("LOSS_NOT_COPIED", NODE, PARTITION, NODE, TIME)
def leader_was_replaced(cluster: Cluster, new: int, partition: Partition, old: int, at: int) -> object:
    before = leading(cluster, old, partition) & between(0, at)
    return before and leading(cluster, new, partition) & between(at, at + SECOND)


@claim("LOSS_UNCLEAN", NODE, PARTITION, NODE, TIME)
def election_was_unclean(cluster: Cluster, new: int, partition: Partition, old: int, at: int) -> object:
    return leader_was_replaced(cluster, new, partition, old, at) and between(at - ACCURACY, at) - in_sync(cluster, new, partition)


def claims_of(run: Recording, text: str) -> Iterator[Claim]:
    """Each one once. `text` is plain."""
    for sentence, check in CHECKS:
        for match in {match[0]: match for match in sentence.find(text)}.values():
            # A sentence of the same form may be about a service or a program.
            with suppress(LookupError):
                yield Claim(match[0], sentence, check, sentence.arguments(run, match))
