#!/usr/bin/env python3
"""generate.py SEED FOLDER : writes a random scenario, and the Compose file of its cluster.

The same seed gives the same files. The limits of the expectations are random, too, so that runs
pass and fail. A run is short: sessions expire early, and the faults have one phase of 8 s.
Every action occurs, except those on the Docker daemons of several hosts.
"""

import json
import sys
import textwrap
from dataclasses import dataclass
from pathlib import Path
from random import Random
from typing import Any

Mapping = dict[str, Any]

TOPIC = "orders"
DATA = "/var/lib/kafka/data"
IMAGE = "${KAFKA_IMAGE:-apache/kafka:4.4.0}"
LEADER = f"leader of {TOPIC}/0"
DYNAMIC_COMPOSE = Path(__file__).resolve().parents[3] / "compose" / "dynamic-3.yaml"


@dataclass
class Cluster:
    """Names of the nodes by role, and what all of them have."""

    brokers: list[str]
    controllers: list[str]
    settings: Mapping
    has_small_disks: bool
    # The kernel has sch_netem.
    can_delay: bool
    is_dynamic: bool

    @property
    def has_two_disks(self) -> bool:
        return "," in self.settings["log.dirs"]

    @property
    def nodes(self) -> list[str]:
        return list(dict.fromkeys(self.brokers + self.controllers))

    def id_of(self, node: str) -> int:
        return self.nodes.index(node) + 1


def chance(dice: Random, share: float) -> bool:
    return dice.random() < share


def choose_cluster(dice: Random, can_delay: bool) -> Cluster:
    n_brokers, n_controllers = dice.choice([(3, 0)] * 6 + [(4, 0), (3, 1), (3, 1), (2, 1), (2, 3)])
    brokers = [f"kafka{n + 1}" for n in range(n_brokers)]
    controllers = [f"controller{n + 1}" for n in range(n_controllers)] or brokers
    replicas = min(n_brokers, 3)
    settings = {
        "broker.session.timeout.ms": dice.choice([3000, 3000, 4000, 6000]),
        "broker.heartbeat.interval.ms": 500,
        "replica.lag.time.max.ms": dice.choice([3000, 5000, 30000]),
        "replica.fetch.backoff.ms": dice.choice([200, 1000]),
        "min.insync.replicas": dice.choice([1, replicas - 1]),
        "default.replication.factor": dice.choice([1, replicas, replicas]),
        "offsets.topic.replication.factor": dice.choice([1, replicas, replicas, replicas]),
        "offsets.topic.num.partitions": 2,
        "transaction.state.log.replication.factor": replicas,
        "transaction.state.log.min.isr": dice.choice([replicas - 1, replicas - 1, replicas]),
        "transaction.state.log.num.partitions": 2,
        "group.initial.rebalance.delay.ms": 0,
        "group.min.session.timeout.ms": 2000,
        "auto.create.topics.enable": "false",
    }
    if settings["offsets.topic.replication.factor"] == 1:
        settings["min.insync.replicas"] = 1
    has_small_disks = chance(dice, 0.2)
    has_two_disks = not has_small_disks and chance(dice, 0.2)
    settings["log.dirs"] = f"{DATA}/a,{DATA}/b" if has_two_disks else DATA
    # A failed directory is noticed at the next checkpoint.
    settings["replica.high.watermark.checkpoint.interval.ms"] = 1000
    # Compaction and retention act within the run.
    settings["log.cleaner.backoff.ms"] = settings["log.retention.check.interval.ms"] = 1000
    settings["log.initial.task.delay.ms"] = 1000
    settings["log.cleaner.dedupe.buffer.size"] = 8 << 20
    is_dynamic = not n_controllers and chance(dice, 0.35)
    return Cluster(brokers, controllers, settings, has_small_disks, can_delay, is_dynamic)


def quorum_settings(cluster: Cluster) -> Mapping:
    voters = [f"{cluster.id_of(name)}@{name}:9093" for name in cluster.controllers]
    if not cluster.is_dynamic:
        return {"controller.quorum.voters": ",".join(voters)}
    return {
        "controller.quorum.bootstrap.servers": ",".join(voter.split("@")[1] for voter in voters),
        "initial.controllers": ",".join(f"{v}:kchaosAAQACAAAAAAAAA{v[0]}A" for v in voters),
    }


def dynamic_command() -> list[str]:
    """The start of a node in the shipped file."""
    script = DYNAMIC_COMPOSE.read_text(encoding="utf-8").split("- |\n")[1].split("\n\n")[0]
    return ["bash", "-c", textwrap.dedent(script)]


def service(cluster: Cluster, node: str) -> Mapping:
    n = cluster.id_of(node)
    roles, listeners, ports = [], [], []
    settings: Mapping = cluster.settings | {
        "node.id": n,
        **quorum_settings(cluster),
        "controller.listener.names": "CONTROLLER",
        "inter.broker.listener.name": "INSIDE",
        "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,INSIDE:PLAINTEXT,HOST:PLAINTEXT",
        "log.segment.bytes": 16 << 20,
        "log.index.size.max.bytes": 1 << 20,
        "metadata.log.segment.bytes": 16 << 20,
        "heap.opts": "-Xms256m -Xmx256m -Xmn20m",
        "jvm.performance.opts": "-XX:+UseSerialGC -XX:TieredStopAtLevel=1",
        "log4j.loggers": "state.change.logger=INFO",
    }
    if node in cluster.brokers:
        address = f"127.0.0.1:${{KAFKA{n}_PORT:-{29090 + n}}}"
        roles.append("broker")
        listeners += ["INSIDE://:19092", "HOST://:9092"]
        ports.append(f"{address}:9092")
        settings["advertised.listeners"] = f"INSIDE://{node}:19092,HOST://{address}"
    if node in cluster.controllers:
        roles.append("controller")
        listeners.append("CONTROLLER://:9093")
        ports.append(f"127.0.0.1:${{CONTROLLER{n}_PORT:-{29190 + n}}}:9093")
    if cluster.is_dynamic:
        settings["advertised.listeners"] += f",CONTROLLER://{node}:9093"
    settings |= {"process.roles": ",".join(roles), "listeners": ",".join(listeners)}
    variables = {"KAFKA_" + key.upper().replace(".", "_"): value for key, value in settings.items()}
    return {
        "image": IMAGE,
        **({"command": dynamic_command()} if cluster.is_dynamic else {}),
        "hostname": node,
        "stop_grace_period": "5s",
        "ports": ports,
        "environment": variables | {"CLUSTER_ID": "kchaosAAAAAAAAAAAAAAAA", "TZ": "UTC"},
    } | ({"volumes": [f"{node}:{DATA}"]} if cluster.has_small_disks else {})


def compose_file(cluster: Cluster) -> Mapping:
    disk = {
        "driver": "local",
        "driver_opts": {"type": "tmpfs", "device": "tmpfs", "o": "size=100m"},
    }
    volumes = {"volumes": dict.fromkeys(cluster.nodes, disk)} if cluster.has_small_disks else {}
    return {"services": {node: service(cluster, node) for node in cluster.nodes}} | volumes


def choose_topic(dice: Random, cluster: Cluster) -> Mapping:
    replicas = min(len(cluster.brokers), dice.choice([1, 2, 2, 3, 3, 3, 3]))
    config: Mapping = {"min.insync.replicas": min(replicas, dice.choice([1, 2, 2, 3]))}
    if chance(dice, 0.2):
        config["unclean.leader.election.enable"] = "true"
    if not cluster.has_small_disks and chance(dice, 0.15):
        config["flush.messages"] = 1
    compacted = {"cleanup.policy": "compact", "min.cleanable.dirty.ratio": 0.01}
    cleanups: list[Mapping] = [compacted, {"retention.ms": dice.choice([2000, 5000])}]
    if chance(dice, 0.25):
        config |= dice.choice(cleanups) | {"segment.ms": 1000}
    return {"partitions": dice.randint(1, 4), "replication": replicas, "config": config}


def choose_producer(dice: Random, may_go_unanswered: bool) -> Mapping:
    kinds: list[Mapping] = [
        {"acks": "all"},
        {"acks": "all", "config": {"message.timeout.ms": 3000}},
        {"acks": "all", "config": {"retries": 0}},
        {"acks": "all", "idempotent": True},
        {"acks": 1},
        {"acks": 1, "config": {"request.timeout.ms": 1000, "message.timeout.ms": 4000}},
        {"transactional": {"commit_every": dice.choice(["200ms", "500ms"])}},
        {"transactional": {"commit_every": "200ms", "abort_every": dice.choice([2, 5])}},
    ]
    kind = dice.choice(kinds + [{"acks": 0}] * may_go_unanswered)
    rate, late = dice.choice([40, 60, 100]), dice.choice(["500ms", "1s"])
    return {"produce": TOPIC, "rate": f"{rate}/s", "late_after": late} | kind


def choose_keys(dice: Random, producer: Mapping) -> Mapping:
    deletes = "transactional" not in producer and chance(dice, 0.6)
    keys: Mapping = {"keys": dice.choice([20, 200])}
    return keys | ({"tombstones": "10%"} if deletes else {})


def choose_workloads(dice: Random, of_topic: Mapping) -> Mapping:
    workloads = {"writer": choose_producer(dice, may_go_unanswered=False)}
    if chance(dice, 0.5):
        workloads["second"] = choose_producer(dice, may_go_unanswered=True)
    if "cleanup.policy" in of_topic["config"] or chance(dice, 0.15):
        workloads = {name: keys | choose_keys(dice, keys) for name, keys in workloads.items()}
    if chance(dice, 0.2):
        workloads["writer"]["bootstrap"] = "kafka1"
    if chance(dice, 0.8):
        session = {"session.timeout.ms": 4000, "heartbeat.interval.ms": 500}
        session["max.poll.interval.ms"] = dice.choice([4000, 300000])
        members = min(dice.randint(1, 2), of_topic["partitions"])
        group = {"group": "readers", "members": members, "config": session}
        ways: list[Mapping] = [group, group, {}, {"isolation": "read_uncommitted"}]
        workloads["reader"] = {"consume": TOPIC, "late_after": "1500ms"} | dice.choice(ways)
        if chance(dice, 0.2):
            workloads["reader"]["each_record"] = dice.choice(["2ms", "10ms", "30ms"])
    if chance(dice, 0.6):
        ask = dice.choice(["metadata", "describe", "admin", "group", "new-client"])
        topic = {} if ask in ("describe", "admin") else {"topic": TOPIC}
        workloads["asker"] = {"ask": ask, "every": "500ms", "late_after": "1s"} | topic
    return workloads


def choose_nodes(dice: Random, cluster: Cluster) -> str:
    selectors = [LEADER] * 3 + ["controller"] * 2 + ["majority", "random 2"]
    return dice.choice(selectors + cluster.brokers)


def node_faults(dice: Random, cluster: Cluster, node: str) -> list[tuple[str, Mapping]]:
    """What can be done to `node`; a fault that is listed twice is twice as likely."""
    side = dice.choice(
        [{}, {}, {"from": "clients"}, {"direction": "in"}, {"listener": "replication"}]
    )
    if node not in cluster.brokers and not node.startswith("leader") and "listener" in side:
        side = {}
    delay = ("delay", {"time": dice.choice(["100ms", "400ms", "900ms"])})
    faults: list[tuple[str, Mapping]] = [
        *[("stop", {}), ("kill", {}), ("kill", {}), ("pause", {})] * 2,
        *[("partition", side)] * 3,
        ("disconnect", {}),
        delay if cluster.can_delay else ("rate", {"per_second": "4KiB"}),
        ("loss", {"percent": dice.choice(["10%", "40%"])}),
        ("rate", {"per_second": dice.choice(["8KiB", "32KiB"])}),
        ("cpu", {"limit": dice.choice([0.02, 0.1])}),
    ]
    if cluster.can_delay:
        damage = dice.choice(["reorder-packets", "duplicate-packets", "corrupt-packets"])
        faults.append((damage, {"percent": "20%"}))
    return (
        faults + [("fill-disk", {"leave": "0B"}), ("read-only", {})] * 5 * cluster.has_small_disks
    )


def choose_disk_fault(dice: Random, cluster: Cluster, topic: Mapping) -> Mapping | None:
    """One that only this cluster or this topic allows."""
    leader = {"node": LEADER}
    if cluster.has_two_disks and chance(dice, 0.6):
        return {"fail-log-dir": leader | {"holding": f"{TOPIC}/0"}}
    if "flush.messages" in topic["config"] and chance(dice, 0.6):
        return {"slow-disk": leader | {"per_second": dice.choice(["64KiB", "256KiB"]), "for": "4s"}}
    return None


def choose_fault(
    dice: Random, cluster: Cluster, workloads: Mapping, node: str
) -> tuple[str, Mapping]:
    if chance(dice, 0.12):
        name = dice.choice([name for name in workloads if name != "asker"])
        return dice.choice(["stop-client", "kill-client", "pause-client"]), {"workload": name}
    if chance(dice, 0.05):
        return "configure", {"topic": TOPIC, "config": {"min.insync.replicas": 4}}
    kind, keys = dice.choice(node_faults(dice, cluster, node))
    return kind, {"node": node} | keys


def choose_actions(dice: Random, cluster: Cluster, workloads: Mapping) -> list[Mapping]:
    """One fault, or two that overlap. Without `for`, it lasts until `heal` or the end."""
    actions = []
    for n in range(dice.choice([1, 1, 2])):
        node = "random 1" if n else choose_nodes(dice, cluster)
        kind, keys = choose_fault(dice, cluster, workloads, node)
        if n:
            keys["at"] = f"{dice.randint(1, 3)}s"
        if chance(dice, 0.5):
            keys["for"] = f"{dice.randint(2, 4)}s"
        actions.append({kind: keys})
    return actions


def node_procedures(dice: Random) -> list[list[Mapping]]:
    """Lists of actions that belong together."""
    first, again = {"node": LEADER, "as": "first"}, "same as first"
    down, up = dice.choice([("kill", "start"), ("pause", "unpause"), ("disconnect", "connect")])
    damage = {"node": again, "what": f"{TOPIC}/0", "how": dice.choice(["garble", "truncate"])}
    pause = {"pause": {"node": "random 1", "for": "1s"}}
    cut = {"partition": {"node": "random 1", "for": "1s"}}
    return [
        [{down: first}, {"wait": "3s"}, {up: again}, {"note": "back"}],
        [{"restart": {"node": LEADER, "new_address": chance(dice, 0.3)}}],
        [{"rolling-restart": {"node": "random 2 of brokers", "wait": "no"}}],
        [{"crash-loop": {"node": LEADER, "for": "4s"}}],
        [{"power-cut": {"node": LEADER, "unflushed": "1s", "for": "2s"}}],
        [{"wipe-disk": LEADER}],
        [{"kill": first}, {"corrupt": damage}, {"start": again}],
        [{"memory": {"node": LEADER, "limit": "150MiB", "restart": True, "for": "4s"}}],
        [{"lose-responses": {"node": LEADER, "for": "3s"}}],
        [{"repeat": {"every": "3s", "times": 2, "do": [pause]}}],
        [{"storm": {"for": "6s", "every": "2s", "of": [pause, cut]}}],
    ]


def voter_procedures(dice: Random) -> list[list[Mapping]]:
    first = {"node": dice.choice(["minority", "controller"]), "as": "first"}
    again = "same as first"
    return [
        [{"remove-voter": first}, {"wait": "2s"}, {"add-voter": again}],
        [{"remove-voter": first}, {"kill": {"node": "random 1 of voters", "for": "3s"}}],
        [{"wipe-disk": first}, {"remove-voter": again}, {"add-voter": again}],
        [{"wipe-disk": first}],
    ]


def topic_procedures(dice: Random, cluster: Cluster, topic: Mapping) -> list[list[Mapping]]:
    has_spare = topic["replication"] < len(cluster.brokers)
    others = f"brokers except {'replicas' if has_spare else 'leader'} of {TOPIC}/0"
    move = {"partition": f"{TOPIC}/0", "to": f"same as target, {LEADER}", "wait": False}
    hold = {"pause": {"node": others, "as": "target", "for": "3s"}}
    grow = {"add-partitions": {"topic": TOPIC, "to": topic["partitions"] + dice.randint(1, 2)}}
    swap = {"partition": f"{TOPIC}/0", "to": f"followers of {TOPIC}/0, {LEADER}"}
    procedures: list[list[Mapping]] = [
        [grow],
        [grow, {"kill": {"node": f"leader of {TOPIC}/{topic['partitions']}", "at": "3s"}}],
        [hold, {"move": move}, {"wait": {"reassignments": "done", "timeout": "20s"}}],
        [{"stop": {"node": others, "as": "target"}}, {"move": move}],
    ]
    if topic["replication"] > 1:
        procedures.append([{"move": swap}, {"elect": {"type": "preferred", "topic": TOPIC}}])
    return procedures


def by_tool(tool: str, options: str, plan: Mapping | None = None) -> Mapping:
    """One of Kafka's tools in a broker; the last option takes the file with `plan`."""
    run = f"/opt/kafka/bin/kafka-{tool}.sh --bootstrap-server kafka1:19092 {options}"
    if plan:
        text = json.dumps({"version": 1, "partitions": [{"topic": TOPIC, "partition": 0} | plan]})
        run = f"echo '{text}' >/tmp/plan.json && {run} /tmp/plan.json"
    return {"command": {"run": run, "on": "kafka1"}}


def tool_procedures(dice: Random, cluster: Cluster, topic: Mapping) -> list[list[Mapping]]:
    """Changes that kchaos knows only from the cluster, some with a fault after them."""
    brokers = dice.sample(cluster.brokers, dice.randint(1, len(cluster.brokers)))
    replicas = {"replicas": [cluster.id_of(name) for name in brokers]}
    setting = dice.choice(
        ["min.insync.replicas=1", "min.insync.replicas=3", "retention.ms=1000,segment.ms=1000"]
    )
    changes = [
        by_tool("topics", f"--alter --topic {TOPIC} --partitions {topic['partitions'] + 2}"),
        by_tool("reassign-partitions", "--execute --reassignment-json-file", replicas),
        by_tool(
            "configs", f"--alter --entity-type topics --entity-name {TOPIC} --add-config {setting}"
        ),
    ]
    if "cleanup.policy" not in topic["config"]:
        changes.append(by_tool("delete-records", "--offset-json-file", {"offset": -1}))
    fault: list[Mapping] = [{"kill": {"node": LEADER, "for": "3s"}}] * chance(dice, 0.4)
    return [[change, *fault] for change in changes]


def client_procedures(dice: Random, topic: Mapping, workloads: Mapping) -> list[list[Mapping]]:
    name = "reader" if "reader" in workloads else "writer"
    members = workloads[name].get("members", 0)
    slow = {"workload": name, "each_record": dice.choice(["50ms", "300ms", "6s"])}
    procedures: list[list[Mapping]] = [
        [{"burst": {"workload": "writer", "rate": "500/s", "for": "3s"}}],
        [{"stop-client": name}, {"wait": "6s"}, {"start-client": name}],
    ]
    if name == "reader":
        procedures += [[{"slow-client": slow}], [{"slow-client": slow | {"for": "5s"}}]] * 2
    if members and topic["partitions"] > 1:
        procedures.append([{"scale-group": {"workload": name, "members": 3 - members}}])
    if not any("transactional" in keys for keys in workloads.values()):
        procedures.append([{"refuse-writes": {"topic": TOPIC}}])
    return procedures


def application_procedures() -> list[list[Mapping]]:
    """add_subjects() adds what they act on."""
    return [
        [{"fail-database": "store"}],
        [{"restart-application": {"hang": "2s"}}, {"deploy": {"second_instance": False}}],
        [by_tool("topics", "--create --topic mail"), {"wait": "3s"}, {"poison": "mail"}],
    ]


def choose_procedure(
    dice: Random, cluster: Cluster, topic: Mapping, workloads: Mapping
) -> list[Mapping]:
    """Empty: the phase has plain faults."""
    if cluster.is_dynamic and chance(dice, 0.6):
        return dice.choice(voter_procedures(dice))
    families = [
        node_procedures(dice),
        topic_procedures(dice, cluster, topic),
        tool_procedures(dice, cluster, topic),
        client_procedures(dice, topic, workloads),
        application_procedures(),
    ]
    family = dice.choices(families, weights=[4, 4, 4, 4, 1])[0]
    return dice.choice(family) if chance(dice, 0.55) else []


def add_subjects(dice: Random, scenario: Mapping, compose: Mapping) -> None:
    """What the chosen actions need beside the cluster and the load."""
    actions = json.dumps(scenario["phases"][1]["do"])
    if ("add-partitions" in actions or "--partitions" in actions) and chance(dice, 0.8):
        for keys in (keys for keys in scenario["workloads"].values() if "ask" not in keys):
            keys.setdefault("config", {})["topic.metadata.refresh.interval.ms"] = 2000
    if "fail-database" in actions:
        store = {"image": IMAGE, "entrypoint": ["sleep", "600"], "stop_grace_period": "1s"}
        compose["services"]["store"] = store
    if "restart-application" in actions:
        scenario["workloads"]["idler"] = {"program": "sleep 600"}
    if "poison" in actions:
        scenario["watch"] = "all"


def bound(dice: Random, most: list[Any], least: list[Any]) -> Mapping:
    return (
        {"at_most": dice.choice(most)} if chance(dice, 0.75) else {"at_least": dice.choice(least)}
    )


def service_expectations(dice: Random, workloads: Mapping) -> list[Mapping]:
    """Those that a phase and the whole run can have."""
    name = dice.choice([name for name, keys in workloads.items() if keys.get("acks") != 0])
    rate = int(workloads["writer"]["rate"].removesuffix("/s")) * dice.choice([0.2, 0.5, 0.9])
    share = {dice.choice(["at_least", "at_least", "at_most"]): f"{dice.choice([10, 50, 80, 99])}%"}
    latency = {dice.choice(["p50", "p99", "max"]): dice.choice(["300ms", "3s", "20s"])}
    expectations: list[Mapping] = [
        {"available": {"workload": name} | share},
        {"outage": {"workload": name} | bound(dice, ["2s", "5s", "20s"], ["1s", "3s"])},
        {"outage": {"operation": "produce", "at_most": dice.choice(["3s", "8s", "20s"])}},
        {"latency": {"workload": "writer"} | latency},
        {"throughput": {"workload": "writer", "at_least": f"{rate:.0f}/s"}},
        {"controller_changes": bound(dice, [0, 1, 3], [1])},
        {"rejected": dice.choice([0, 100])},
    ]
    if "reader" in workloads:
        expectations.append(
            {"redelivered": {"workload": "reader", "at_most": dice.choice([0, 100])}}
        )
        expectations.append({"lag": {"workload": "reader", "records": dice.choice([100, 1000])}})
    return expectations


def state_expectations(dice: Random) -> list[Mapping]:
    within: Mapping = dice.choice([{}, {"within": "5s"}])
    sizes: list[Mapping] = [{"at_least": 1}, {"full": True}]
    return [
        {"quorum": {"leader": dice.choice(["present", "present", "absent"])} | within},
        {"isr": {"topic": TOPIC} | dice.choice(sizes) | within},
        {"leaders": {"topic": TOPIC, "are": dice.choice(["present", "preferred"])} | within},
    ]


def record_expectations(dice: Random, workloads: Mapping) -> list[Mapping]:
    kinds = ["lost", "duplicated", "reordered", "unaccounted", "skipped", "isr_changes"]
    if any("transactional" in keys for keys in workloads.values()):
        kinds += ["torn_transactions", "aborted_visible"]
    return [{kind: 0} for kind in dice.sample(kinds, 3)]


def cluster_expectations(dice: Random, cluster: Cluster) -> list[Mapping]:
    within = dice.choice(["2s", "7s", "15s"])
    partitions = {dice.choice(["offline", "refusing"]): dice.choice([0, 0, 2]), "within": within}
    expectations: list[Mapping] = [{"partitions": partitions}, {"exited": 0}]
    if len(cluster.controllers) >= 3:  # with fewer voters it ends the run before its load
        expectations.append({"survives": "any-node"})
    return dice.sample(expectations, dice.randint(0, 2))


def choose_phases(
    dice: Random, cluster: Cluster, topic: Mapping, workloads: Mapping
) -> list[Mapping]:
    disk_fault = choose_disk_fault(dice, cluster, topic)
    actions = choose_procedure(dice, cluster, topic, workloads) or (
        [disk_fault] if disk_fault else choose_actions(dice, cluster, workloads)
    )
    expect = dice.sample(service_expectations(dice, workloads) + state_expectations(dice), 2)
    phases: list[Mapping] = [
        {"name": "steady", "for": "2s"},
        {"name": "fault", "do": actions, "settle": False, "for": "8s", "expect": expect},
    ]
    is_lasting = any("for" not in keys for action in actions for keys in action.values())
    if chance(dice, 0.6):
        served: Mapping = {"until": {"served": "all", "timeout": "20s"}}
        length: Mapping = dice.choice([{"for": "4s"}, served])
        phases.append({"name": "recovery"} | ({"do": ["heal"]} if is_lasting else {}) | length)
    return phases


def files(seed: int, can_delay: bool) -> dict[str, Mapping]:
    """The content of each file, by its name."""
    dice = Random(seed)
    cluster = choose_cluster(dice, can_delay)
    topic = choose_topic(dice, cluster)
    workloads = choose_workloads(dice, topic)
    scenario: Mapping = {
        "name": f"random-{seed}",
        "seed": seed,
        "cluster": {"compose": "compose.yaml"},
        "topics": {TOPIC: topic},
        "workloads": workloads,
        "phases": choose_phases(dice, cluster, topic, workloads),
        "expect": record_expectations(dice, workloads)
        + dice.sample(service_expectations(dice, workloads), 1),
    }
    scenario["expect"] += cluster_expectations(dice, cluster)
    compose = compose_file(cluster)
    add_subjects(dice, scenario, compose)
    return {"scenario.yaml": scenario, "compose.yaml": compose}


def as_yaml(value: object, indent: str = "") -> str:
    """What follows a key or a dash: on the same line if it is short, else as a block."""
    flow = json.dumps(value)
    if len(indent + flow) <= 90 or not isinstance(value, (dict, list)):
        return f" {flow}\n"
    heads = [f"{key}:" for key in value] if isinstance(value, dict) else ["-"] * len(value)
    items = value.values() if isinstance(value, dict) else value
    return "\n" + "".join(
        indent + h + as_yaml(item, indent + "  ") for h, item in zip(heads, items)
    )


def write(seed: int, folder: Path, can_delay: bool) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    for name, content in files(seed, can_delay).items():
        (folder / name).write_text(as_yaml(content).lstrip(), encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) != 3 or not sys.argv[1].isdigit():
        sys.exit(__doc__)
    write(int(sys.argv[1]), Path(sys.argv[2]), can_delay=True)
