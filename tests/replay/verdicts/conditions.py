"""The conditions of each cause and each fix, written again from the manual. They read only results.json and run.json."""
import json
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

Json = dict[str, Any]
ENDS = ("kill", "stop", "restart", "restart-application", "deploy", "kill-client", "stop-client")


class Run:
    def __init__(self, results: Json, folder: Path) -> None:
        self.results = results
        self.plan = json.loads((folder / "run.json").read_bytes())["plan"]
        self.actions = results["actions"]
        self.windows = [w for load in results["workloads"] for w in load["windows"]]

    def problems(self) -> Iterator[tuple[Json, Json]]:
        for client in (self.results.get("application") or {}).get("clients", []):
            for problem in client["problems"]:
                yield client, problem

    def captured(self, client: Json) -> list[Json]:
        """An entry with the name of a topic or a service stands for several clients."""
        every = (self.results.get("capture") or {}).get("clients", [])
        return [c for c in every if c["name"] == client["name"]] or every

    def did(self, *kinds: str) -> bool:
        return any(a["action"] in kinds and not a["failed"] for a in self.actions)

    def faults_of_lost_ids(self) -> list[Json]:
        return [self.actions[g["action"]] for ids in self.results.get("arrivals", []) for g in ids["groups"]
                if g["defect"] == "lost" and g["action"] is not None]

    def configs(self) -> Iterator[tuple[str, str]]:
        for workload in self.plan["workloads"]:
            for name, value in (workload.get("config") or {}).items():
                yield name, value["text"] if isinstance(value, dict) else value


# ---- causes of lost and duplicated records ----

def hits_kafka(action: Json) -> bool:
    return bool(action["nodes"]) and action["nodes"][0] >= 0


def process_ended(run: Run, client: Json, problem: Json) -> bool:
    return run.did(*ENDS) or bool(run.results["exits"])


SIGNS: dict[tuple[str, str], Callable[[Run, Json, Json], bool]] = {
    ("unchecked-send", "refused"): lambda run, c, p: any(a["action"] == "refuse-writes" for a in run.faults_of_lost_ids()),
    ("unchecked-send", "kafka-fault"): lambda run, c, p: any(map(hits_kafka, run.faults_of_lost_ids())),
    ("unchecked-send", "unacknowledged"): lambda run, c, p: any(x["pauses"] for x in run.captured(c)),
    ("unchecked-send", "ended"): process_ended,
    ("unchecked-write", "ended"): process_ended,
    ("unchecked-write", "failed-work"): lambda run, c, p: any(not hits_kafka(a) for a in run.faults_of_lost_ids()),
    ("early-commit", "ended"): process_ended,
    ("skipped-after-error", "failed-work"): lambda run, c, p: any(not hits_kafka(a) for a in run.faults_of_lost_ids()),
    ("skipped-after-error", "logged"): lambda run, c, p: bool(p["log"]),
    ("acks-1", "no-acks"): lambda run, c, p: any("0" in x["acks"] for x in run.captured(c)),
    ("acks-1", "leader-failed"): lambda run, c, p: any("1" in x["acks"] and x["records"]["lost"] for x in run.captured(c))
    and any(map(hits_kafka, run.actions)),
    ("no-idempotence", "repeated"): lambda run, c, p: any(
        not x["idempotent"] and x["records"]["duplicated"] + x["rewritten"] for x in run.captured(c)),
    ("no-idempotence", "equal-records"): lambda run, c, p: any(not x["idempotent"] and (not x["duplicated_observed"] or x["records"]["maybe_duplicated"])
                                                               for x in run.captured(c)),
}
NAMES_CAUSE = {kind for kind, _ in SIGNS}

# ---- fixes of the application: the kind of the problem, and what else must hold ----

Condition = Callable[[Run, Json, Json], bool]


def always(run: Run, client: Json, problem: Json) -> bool:
    return True


def connector_unassigned(run: Run, client: Json, problem: Json) -> bool:
    return any(s["state"] == "unassigned" for c in run.results["application"]["connectors"] for s in c["states"])


def connector_failed(run: Run, client: Json, problem: Json) -> bool:
    return any(s["state"] == "failed" for c in run.results["application"]["connectors"] for s in c["states"])


def is_streams(run: Run, client: Json, problem: Json) -> bool:
    return any("StreamThread" in (x["client_id"] or "") for x in run.captured(client))


def only_in_deployment(run: Run, client: Json, problem: Json) -> bool:
    return problem["in_deployment"] == problem["count"] > 0 and run.did("deploy")


OF_PROBLEM: dict[str, tuple[str, Condition]] = {
    "acks-all": ("acks-1", lambda run, c, p: any({"0", "1"} & set(x["acks"]) for x in run.captured(c))),
    "idempotent-producer": ("no-idempotence", lambda run, c, p: any(not x["idempotent"] for x in run.captured(c))),
    "await-result": ("unchecked-send", always),
    "pass-send-error": ("unchecked-send", lambda run, c, p: run.did("refuse-writes")),
    "flush-on-sigterm": ("unchecked-send", only_in_deployment),
    "finish-on-sigterm": ("early-commit processed-twice", only_in_deployment),
    "handle-sigterm": ("ignores-sigterm", lambda run, c, p: run.did("deploy")),
    "commit-next-offset": ("commit-too-low", always),
    "commit-after-work": ("early-commit", always),
    "retry-work": ("skipped-after-error", always),
    "await-dead-letter": ("skipped-after-error", lambda run, c, p: any(ids["set_aside"] for ids in run.results["arrivals"])),
    "log-ids": (" ".join(NAMES_CAUSE), lambda run, c, p: p["unexplained"]),
    "none-needed": ("sent-again", lambda run, c, p: not any(ids["duplicated"] for ids in run.results["arrivals"])),
    "skip-repetitions": ("sent-again", always),
    "upsert": ("processed-twice", always),
    "exactly-once": ("processed-twice", is_streams),
    "exactly-once-writes": ("sent-again", is_streams),
    "catch-errors": ("crash", lambda run, c, p: bool(run.results["exits"])),
    "replace-client": ("crash", lambda run, c, p: any("fatal" in (x["cause"] or "").lower() for x in run.results["exits"])),
    "replace-stopped-client": ("never-back", lambda run, c, p: "fatal" in p["log"].lower()),
    "keep-loop": ("never-back", lambda run, c, p: bool(p["log"])),
    "new-client": ("never-back", always),
    "new-producer": ("never-back", lambda run, c, p: any(x["family"] == "kafka-python" for x in run.captured(c))),
    "unlogged-stop": ("never-back", lambda run, c, p: not p["log"]),
    "restart-tasks": ("never-back", lambda run, c, p: any((x["client_id"] or "").startswith("connector-") for x in run.captured(c))),
    "connector-retries": ("never-back crash", connector_failed),
    "reassign-sooner": ("never-back", connector_unassigned),
    "list-brokers": ("one-bootstrap", always),
    "set-aside": ("poison", lambda run, c, p: run.did("poison")),
    "keep-data": ("emptied-store", always),
    "send-once": ("identical-copies", always),
    "outbox": ("dual-write", lambda run, c, p: any(ids["dual_writes"] for ids in run.results["arrivals"])),
    "keep-order": ("out-of-order", lambda run, c, p: any(ids["out_of_order"] for ids in run.results["arrivals"])),
    "inbox": ("not-idempotent", lambda run, c, p: run.did("replay")),
}

# ---- fixes after an expectation ----


def reason(*names: str) -> Callable[[Run], bool]:
    return lambda run: any(share["name"] in names for w in run.windows for share in w["reasons"])


def loss(cause: str) -> Callable[[Run], bool]:
    return lambda run: any(x["cause"] == cause for x in run.results["losses"])


def did(*kinds: str) -> Callable[[Run], bool]:
    return lambda run: run.did(*kinds)


def config(pattern: str) -> Callable[[Run], bool]:
    return lambda run: any(re.search(pattern, f"{name}={value}") for name, value in run.configs())


def has(*path: str) -> Callable[[Run], bool]:
    def holds(run: Run) -> bool:
        part = run.results
        for name in path:
            part = part.get(name) or {}
        return bool(part)
    return holds


def counted(name: str) -> Callable[[Run], bool]:
    return lambda run: any(load["run"][name] for load in run.results["workloads"])


def error(pattern: str) -> Callable[[Run], bool]:
    return lambda run: re.search(pattern, json.dumps([load["run"]["errors"] for load in run.results["workloads"]])) is not None


def one_replica(run: Run) -> bool:
    return any(topic["replication"] == 1 for topic in run.plan["topics"]) or any(
        weakness["value"] == 1 and weakness["topics"] for weakness in run.results["cluster"]["weaknesses"])


def both(*conditions: Callable[[Run], bool]) -> Callable[[Run], bool]:
    return lambda run: all(condition(run) for condition in conditions)


def either(*conditions: Callable[[Run], bool]) -> Callable[[Run], bool]:
    return lambda run: any(condition(run) for condition in conditions)


def broker_was_away(run: Run) -> bool:
    return any(map(hits_kafka, run.actions)) or bool(run.results["exits"])


OF_EXPECTATION: dict[str, Callable[[Run], bool]] = {
    "broker-session": broker_was_away,
    "controller-election": has("controller_changes"),
    "replica-lag": reason("follower cut off", "leader cut off", "slowed by the fault", "failed log directory"),
    "member-session": reason("rebalance", "client stopped"),
    "transaction-timeout": reason("open transaction"),
    "lower-min-isr": reason("below min ISR"),
    "one-at-a-time": reason("below min ISR"),
    "spread-racks": reason("below min ISR"),
    "more-replicas": reason("below min ISR"),
    "third-offset-replica": reason("below min ISR"),
    "replicas-to-serve": one_replica,
    "replicas-to-keep": both(one_replica, loss("damaged log")),
    "offset-replicas": reason("coordinator gone"),
    "first-group": reason("coordinator gone"),
    "unclean-on-controllers": both(reason("no leader"), has("peculiarities")),
    "exec-kafka": has("peculiarities"),
    "keep-majority": reason("no quorum"),
    "stop-order": both(reason("no quorum"), did("stop")),
    "replace-disk": reason("failed log directory"),
    "client-link": reason("slowed by the fault"),
    "more-bandwidth": did("rate"),
    "reconnect-sooner": reason("client artefact"),
    "own-transactional-id": reason("client fenced"),
    "longer-queue": reason("producer queue full"),
    "more-members": reason("slow consumer"),
    "read-from-leaders": config("client.rack="),
    "rack-rebalances": config("client.rack="),
    "member-heartbeats": both(reason("rebalance"), config("ooperative")),
    "eager-assignor": config("ooperative"),
    "dead-member": reason("rebalance"),
    "reset-offset": reason("offset out of range"),
    "start-at-oldest": reason("started at the end"),
    "more-bootstrap-servers": reason("bootstrap servers down"),
    "smaller-batches": error("TOO_LARGE"),
    "usual-setting": config("="),
    "poll-interval": config("max.poll.interval.ms="),
    "quota-for-load": did("quota"),
    "fail-sooner": counted("late"),
    "uncommitted": counted("redelivered"),
    "killed-before-commit": counted("redelivered"),
    "keep-offsets": counted("redelivered"),
    "commit-at-all": both(counted("redelivered"), config("enable.auto.commit=false")),
    "static-members": counted("rebalances"),
    "idle-member": did("pause-client"),
    "acks": loss("not copied"),
    "raise-min-isr": loss("unclean election"),
    "clean-elections": loss("unclean election"),
    "keep-tombstones": loss("tombstone missed"),
    "forbid-deletion": loss("topic deleted"),
    "keep-disks": loss("topic deleted"),
    "idempotence": lambda run: any(x["duplicated"] + x["reordered"] for x in run.results["settlement"]),
    "store-after-work": has("skipped"),
    "longer-retention": has("skipped"),
    "reset-to-oldest": has("skipped"),
    "moved-offsets": has("skipped"),
    "untraced-loss": lambda run: any(ids["lost"] for ids in run.results["arrivals"]),
    "ignore-known-ids": lambda run: any(ids["duplicated"] for ids in run.results["arrivals"]),
    "keep-running": either(has("exits"), did(*ENDS, "pause", "pause-client")),
    "lost-voter": did("wipe-disk"),
    "replica-behind": lambda run: any(p["isr_end"] and p["isr_end"]["under_replicated"] for p in run.results["phases"]),
    "preferred-leaders": broker_was_away,
    "free-space": lambda run: "No space left" in json.dumps(run.results["exits"]),
    "time-to-start": lambda run: any(x["exit_code"] > 128 for x in run.results["exits"]),
    "spare-replicas": has("cluster", "health"),
    "check-bootstrap": has("cluster", "health"),
    "check-quorum": has("cluster", "health"),
    "check-broker": has("cluster", "health"),
    "stops-overlap": has("cluster", "health"),
    "lost-disks": has("cluster", "user_data"),
    "no-unclean": has("cluster", "user_data"),
    "stopped-client": has("cluster", "user_data"),
    "revert-change": has("cluster", "user_data"),
}

# ---- any fix ----


def weakens_durability(setting: str, now: str, advised: str) -> bool:
    if re.search(r"min\.insync\.replicas|min\.isr|replication\.factor", setting):
        return now.isdigit() and int(advised) < int(now)
    return (setting, advised) in {("unclean.leader.election.enable", "true"), ("acks", "1"), ("acks", "0"), ("enable.auto.commit", "true")}


def step_faults(step: Json) -> Iterator[str]:
    if not step["hint"] and not step["rule"]:
        yield "a fix has no row"
    for change in step["changes"]:
        if change["value"] == change["advised"]:
            yield f"{change['setting']} is already {change['value']}"
        if weakens_durability(change["setting"], change["value"], change["advised"]) and not step["cost"]:
            yield f"{change['setting']}={change['advised']} has no cost"
    if "unclean.leader.election.enable=true" in step["text"] and not step["cost"]:
        yield "an unclean election has no cost"


def problem_faults(run: Run, client: Json, problem: Json) -> Iterator[str]:
    kind, sign = problem["kind"], problem["sign"]
    if sign and not SIGNS[kind, sign](run, client, problem):
        yield f"{kind} lacks its sign {sign}"
    if kind in NAMES_CAUSE and problem["count"] and bool(sign) == problem["unexplained"]:
        yield f"{kind} has no sign, and is not called unexplained"
    for step in problem["next_steps"]:
        yield from step_faults(step)
        kinds, holds = OF_PROBLEM.get(step["rule"], ("", always))
        if kind not in kinds.split() or not holds(run, client, problem) or (problem["unexplained"] and not step["hint"]):
            yield f"{step['rule']} does not apply to {kind}"


def faults(run: Run) -> Iterator[str]:
    for client, problem in run.problems():
        yield from problem_faults(run, client, problem)
    for expectation in run.results["expectations"]:
        for step in expectation["next_steps"]:
            yield from step_faults(step)
            if step["rule"] and not OF_EXPECTATION.get(step["rule"], lambda run: False)(run):
                yield f"{step['rule']} does not apply"
