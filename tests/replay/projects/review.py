"""One-line changes of a sound cluster, in the spellings of three vendors and in both forms of `environment`.

A harmful change gets its rule at the changed line, and the line that the finding advises makes the cluster sound again.
A harmless change gets no finding.
"""

import json
import os
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from itertools import product
from pathlib import Path


@dataclass(frozen=True)
class Vendor:
    image: str
    prefix: str
    other_prefix: str
    cluster_id: str
    volume: str
    logs: str


VENDORS = [
    Vendor("apache/kafka:4.4.0", "KAFKA_", "KAFKA_CFG_", "CLUSTER_ID", "/var/lib/kafka/data", "/var/lib/kafka/data"),
    Vendor("confluentinc/cp-kafka:7.9.0", "KAFKA_", "KAFKA_CFG_", "CLUSTER_ID", "/var/lib/kafka/data", "/var/lib/kafka/data"),
    Vendor("bitnamilegacy/kafka:3.9.0", "KAFKA_CFG_", "KAFKA_", "KAFKA_KRAFT_CLUSTER_ID", "/bitnami/kafka", "/bitnami/kafka/data"),
]

# A change is of kafka2: a setting ("key=value"), a variable ("NAME=value") or a key of the service ("key: value").
HARMFUL = {
    "replication-factor": ["default.replication.factor=1", "offsets.topic.replication.factor=1", "transaction.state.log.replication.factor=1"],
    "min-isr-too-high": ["min.insync.replicas=3", "transaction.state.log.min.isr=3"],
    "min-isr-too-low": ["min.insync.replicas=1", "transaction.state.log.min.isr=1"],
    "unclean-election": ["unclean.leader.election.enable=true", "unclean.leader.election.enable=TRUE"],
    "short-retention": ["log.retention.ms=1000", "log.retention.minutes=5", "offsets.retention.minutes=1"],
    "advertised-address": [
        "advertised.listeners=INNER://kafka2:9093,APPS://kafka2:9095,HOST://localhost:29092",
        "advertised.listeners=INNER://kafak2:9092,APPS://kafka2:9095,HOST://localhost:29092",
        "advertised.listeners=INNER://kafka1:9092,APPS://kafka2:9095,HOST://localhost:29092",
        "advertised.listeners=INNER://kafka2:9092,APPS://kafka3:9095,HOST://localhost:29092",
        "advertised.listeners=INNER://kafka2:9092,APPS://localhost:9095,HOST://localhost:29092",
        "advertised.listeners=INNER://kafka2:9092,APPS://kafka2:9095,HOST://localhost:29091",
        "advertised.listeners=INNER://kafka2:9092,APPS://kafka2:9095,HOST://localhost:9094",
        "advertised.listeners=INNER://kafka2:9092,APPS://kafka2:9095,HOST://kafka2:29092",
        "advertised.listeners=INNER://kafka2:9092,APPS://kafka2:9095",
        "listeners=INNER://localhost:9092,QUORUM://:9093,HOST://:9094,APPS://:9095",
        "listeners=INNER://:9092,QUORUM://:9093,HOST://127.0.0.1:9094,APPS://:9095",
        "listeners=INNER://:9096,QUORUM://:9093,HOST://:9094,APPS://:9095",
        'ports: ["29099:9094"]',
        'ports: ["29092:9092"]',
        "networks: [other]",
    ],
    "invalid-listeners": [
        "advertised.listeners=INNER://0.0.0.0:9092,APPS://kafka2:9095,HOST://localhost:29092",
        "listeners=INNER://:9092,QUORUM://:9093,HOST://:9094,APPS://:9094",
        "listeners=INNER://:9092,QUORUM://:9093,HOST://:9094",
        "listeners=INNER://kafka1:9092,QUORUM://:9093,HOST://:9094,APPS://:9095",
        "inter.broker.listener.name=PLAINTEXT",
    ],
    "data-not-on-volume": ['volumes: ["data2:{above}"]', 'volumes: ["data2:/data"]', 'volumes: ["data2:{volume}s"]', "log.dirs=/tmp/logs"],
    "data-in-memory": ["volumes: [{{type: tmpfs, target: {volume}}}]"],
    "unusable-data": ['volumes: ["data1:{volume}"]', 'volumes: ["data3:{volume}"]', 'volumes: ["data2:{volume}:ro"]'],
    "noexec-tmp": ["tmpfs: /tmp", "tmpfs: [/run, /tmp:size=64m]"],
    "nodes-not-authorized": ["authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer"],
    "memory-limit": ["mem_limit: 256m", "deploy: {{resources: {{limits: {{memory: 512M}}}}}}"],
    "no-graceful-shutdown": ["controlled.shutdown.enable=false", "stop_signal: SIGKILL", "stop_grace_period: 1s"],
    "slow-failover": ["broker.session.timeout.ms=90000", "controller.quorum.fetch.timeout.ms=60000", "replica.lag.time.max.ms=600000"],
    "conflicting-timeouts": [
        "broker.heartbeat.interval.ms=10000",
        "broker.session.timeout.ms=1500",
        "replica.lag.time.max.ms=100",
        "group.max.session.timeout.ms=30000",
        "transaction.max.timeout.ms=10000",
    ],
    "nodes-differ": [
        "message.max.bytes=1000",
        "num.partitions=6",
        "log.retention.hours=24",
        "log.retention.ms=86400000",
        "listener.security.protocol.map=INNER:PLAINTEXT,QUORUM:PLAINTEXT,HOST:SSL,APPS:PLAINTEXT",
    ],
    "ignored-setting": [
        "{prefix}REPLICA_LAG_TIME_MAX=20000",
        "{prefix}NUM_REPLICA_FETCHER=2",
        "{prefix}SEGMENT_MS=600000",
        "{other_prefix}REPLICA_FETCH_MAX_BYTES=2000000",
        "REPLICA_FETCH_MAX_BYTES=2000000",
    ],
}

HARMLESS = [
    "broker.session.timeout.ms=18000",
    "broker.heartbeat.interval.ms=500",
    "broker.rack=b",
    "num.io.threads=4",
    "num.partitions=1",
    "log.retention.hours=168",
    "log.retention.minutes=10080",
    "log.segment.bytes=10000000",
    "replica.lag.time.max.ms=10000",
    "group.initial.rebalance.delay.ms=0",
    "unclean.leader.election.enable=false",
    "confluent.support.metrics.enable=false",
    "listeners=INNER://kafka2:9092,QUORUM://kafka2:9093,HOST://0.0.0.0:9094,APPS://0.0.0.0:9095",
    "advertised.listeners=INNER://kafka2:9092,APPS://KAFKA2:9095,HOST://127.0.0.1:29092",
    "advertised.listeners=INNER://kafka2:9092,APPS://proxy:19095,HOST://localhost:29099",
    "advertised.listeners=INNER://kafka2:9092,APPS://kafka2:9095,HOST://192.0.2.7:29092",
    "{other_prefix}MIN_INSYNC_REPLICAS=2",
    "KAFKA_JMX_PORT=9101",
    "KAFKA_JMX_HOSTNAME=localhost",
    "KAFKA_LOG4J_ROOT_LOGLEVEL=WARN",
    "KAFKA_ENABLE_KRAFT=yes",
    "ALLOW_PLAINTEXT_LISTENER=yes",
    "container_name: broker-2",
    "mem_limit: 2g",
    "restart: unless-stopped",
    "stop_grace_period: 5s",
    "tmpfs: /tmp:exec",
    'ports: ["127.0.0.1:29092:9094", "9101:9101"]',
    'volumes: ["./data2:{volume}"]',
    'volumes: ["data2:{volume}", "./secrets:/etc/kafka/secrets", "data:/opt/kafka/logs"]',
]


def variable(vendor, key):
    return vendor.prefix + key.upper().replace(".", "_") if key.islower() else key


def sound_node(vendor, n):
    settings = {
        "node.id": n,
        "process.roles": "broker,controller",
        "controller.quorum.voters": "1@kafka1:9093,2@kafka2:9093,3@kafka3:9093",
        "controller.listener.names": "QUORUM",
        "inter.broker.listener.name": "INNER",
        "listener.security.protocol.map": "INNER:PLAINTEXT,QUORUM:PLAINTEXT,HOST:PLAINTEXT,APPS:PLAINTEXT",
        "listeners": "INNER://:9092,QUORUM://:9093,HOST://:9094,APPS://:9095",
        "advertised.listeners": f"INNER://kafka{n}:9092,APPS://kafka{n}:9095,HOST://localhost:2909{n}",
        "log.dirs": vendor.logs,
        "default.replication.factor": 3,
        "min.insync.replicas": 2,
        "offsets.topic.replication.factor": 3,
        "transaction.state.log.replication.factor": 3,
        "transaction.state.log.min.isr": 2,
        vendor.cluster_id: "reviewAAAAAAAAAAAAAAAA",
        "KAFKA_HEAP_OPTS": "-Xmx512m",
    }
    keys = {"image": vendor.image, "ports": f'["2909{n}:9094"]', "volumes": f'["data{n}:{vendor.volume}"]'}
    return keys, {variable(vendor, key): value for key, value in settings.items()}


def render(vendor, is_list, changes):
    """The file, and the line of the first change."""
    lines, changed = ["services:"], None
    for n in (1, 2, 3):
        keys, environment = sound_node(vendor, n)
        first = None
        for change in changes if n == 2 else []:
            name, mark, value = re.fullmatch(r"([\w.]+)(=|: )(.*)", change).groups()
            is_key = mark == ": " and name.islower()
            name = name if is_key else variable(vendor, name)
            (keys if is_key else environment)[name] = value
            first = first or name
        lines.append(f"  kafka{n}:")
        for name, value in [*keys.items(), ("environment", ""), *environment.items()]:
            if name in environment:
                lines.append(f"      - {name}={value}" if is_list else f"      {name}: {value}")
            else:
                lines.append(f"    {name}: {value}")
            changed = len(lines) if name == first else changed
    lines += ['  proxy: {image: proxy, ports: ["29099:9000"]}'] if "proxy" in "".join(changes) else []
    lines += ["volumes: {data: {}, data1: {}, data2: {}, data3: {}}", "networks: {other: {}}"]
    return "\n".join(lines) + "\n", changed


def review(folder, vendor, is_list, changes):
    """The findings as (line, text), each also with the line of its note; and the changed line."""
    text, changed = render(vendor, is_list, changes)
    (folder / "compose.yaml").write_text(text)
    command = [os.environ["KCHAOS"], "validate", "--json", "node-failures", "--compose", "compose.yaml"]
    found = []
    for row in json.loads(subprocess.run(command, cwd=folder, capture_output=True, check=False).stdout)[0]["diagnostics"]:
        if row["code"] == "K321" or row["severity"] == "error":
            found.append((row["line"], row["text"]))
        elif row["text"].startswith("or this line"):
            found.append((row["line"], found[-1][1]))
    return found, changed


def problem(job):
    rule, number, template, vendor = job
    is_list = number % 2 == 1
    folder = Path(sys.argv[1], f"{rule}{number}")
    folder.mkdir()
    change = template.format(above=vendor.volume.rpartition("/")[0], **vars(vendor))
    found, changed = review(folder, vendor, is_list, [change] if change else [])
    if not rule:
        return f"{vendor.image}: {change}: {found}" if found else None
    own = [text for line, text in found if line == changed and text.endswith(f"({rule})")]
    if not own:
        return f"{vendor.image}: {change}: no {rule} at line {changed}: {found}"
    advised = re.search(r": write (KAFKA\w+[=:].*|stop_.*) \(", own[0])
    if not advised or rule in ("ignored-setting", "nodes-not-authorized"):
        return None
    if advised[1].startswith("KAFKA") and not re.match(vendor.prefix + (r"\w+=" if is_list else r"\w+: "), advised[1]):
        return f"{vendor.image}: {change}: not in its spelling: {advised[1]}"
    left, _ = review(folder, vendor, is_list, [change, advised[1]])
    return f"{vendor.image}: {change}: after '{advised[1]}': {left}" if left else None


def main():
    is_sound = True
    for rule, changes in [*HARMFUL.items(), ("", ["", *HARMLESS])]:
        jobs = [(rule, i, change, vendor) for i, (change, vendor) in enumerate(product(changes, VENDORS))]
        with ThreadPoolExecutor(2) as pool:
            problems = [text for text in pool.map(problem, jobs) if text]
        print("not ok" if problems else "ok", f"- {len(jobs)} files:", f"{rule} at its line" if rule else "no finding")
        print("".join(f"# {text}\n" for text in dict.fromkeys(problems)), end="")
        is_sound &= not problems
    return 0 if is_sound else 1


sys.exit(main())
