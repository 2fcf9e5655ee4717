"""project.py bugs|cured FOLDER LIBRARIES LIBRARY... : writes compose.yaml and cures.yaml into FOLDER.

Each program takes ids by HTTP, writes them to the topic NAME, reads them, and stores them 2 s after their timestamp. It
has one bootstrap server, acks=1 and no idempotence, ignores the result of a send, and commits before the work. With
ROLE=ticks it only writes, and dies of the first error. CURED=1 follows the advice on each of these.
"""

import json
import pathlib
import sys

KAFKA_IMAGE = "${KAFKA_IMAGE:-apache/kafka:4.4.0}"
JAVA = "java -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xverify:none -cp"
COMMANDS = {
    "java": f"{JAVA} .:/libraries/java/* WithJava",
    "spring": f"{JAVA} .:/libraries/spring/* WithSpring",
    "confluent-kafka": "python3 with_confluent_kafka.py",
    "kafka-python": "python3 with_kafka_python.py",
    "aiokafka": "env PYTHONPATH=/libraries/fastapi python3 with_aiokafka.py",
    "kafkajs": "node with_kafkajs.cjs",
    "sarama": "./cures",
    "franz-go": "./cures",
    "kafka-go": "./cures",
}
TICKING = ("java", "kafka-python", "aiokafka", "kafkajs")
NODES = (1, 2, 3)

variant, folder, libraries, *chosen = sys.argv[1:]
cured = variant == "cured"


def broker(number):
    port = 28620 + number
    settings = {
        "NODE_ID": number,
        "PROCESS_ROLES": "broker,controller",
        "CONTROLLER_QUORUM_VOTERS": ",".join(f"{n}@kafka{n}:9093" for n in NODES),
        "CONTROLLER_LISTENER_NAMES": "CONTROLLER",
        "INTER_BROKER_LISTENER_NAME": "PLAINTEXT",
        "LISTENER_SECURITY_PROTOCOL_MAP": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT",
        "LISTENERS": "PLAINTEXT://:9092,CONTROLLER://:9093,HOST://:9094",
        "ADVERTISED_LISTENERS": f"PLAINTEXT://kafka{number}:9092,HOST://127.0.0.1:{port}",
        "MIN_INSYNC_REPLICAS": 2,
        "OFFSETS_TOPIC_NUM_PARTITIONS": 3,
        "GROUP_INITIAL_REBALANCE_DELAY_MS": 0,
        "HEAP_OPTS": "-Xms256m -Xmx256m",
        "JVM_PERFORMANCE_OPTS": "-XX:+UseSerialGC -XX:TieredStopAtLevel=1",
        "LOG_CLEANER_DEDUPE_BUFFER_SIZE": 8388608,
    }
    environment = {f"KAFKA_{key}": value for key, value in settings.items()} | {"CLUSTER_ID": "curesAAAAAAAAAAAAAAAAA"}
    return {"image": KAFKA_IMAGE, "ports": [f"127.0.0.1:{port}:9094"], "environment": environment}


def service(command, **more):
    return more | {
        "image": KAFKA_IMAGE if command.startswith(JAVA) else "kchaos/test-programs:1",
        "entrypoint": command.split(),
        "init": True,
        "working_dir": "/programs",
        "volumes": [".:/programs:ro", "./stored:/stored", f"{libraries}:/libraries:ro"],
    }


def program(library, name, role):
    brokers = ",".join(f"kafka{n}:9092" for n in (NODES if cured or role == "ticks" else NODES[:1]))
    return service(
        COMMANDS[library],
        environment={"NAME": name, "ROLE": role, "CURED": int(cured), "BROKERS": brokers},
        depends_on={"topics": {"condition": "service_completed_successfully"}},
    )


def workload(name):
    request = {"ask": "http", "url": f"http://{name}:8080/", "method": "POST", "body": "{id}"}
    times = {"every": "200ms", "timeout": "5s", "late_after": "2s", "drain_quiet": "8s"}
    return request | times | {"arrives": [{"topic": name}, {"command": f"sort -u '{folder}/stored/{name}'"}]}


programs = {name: program(name, name, "orders") for name in chosen}
programs |= {f"{name}-ticks": program(name, f"{name}-ticks", "ticks") for name in chosen if name in TICKING}
services = {f"kafka{n}": broker(n) for n in NODES}
services["topics"] = service(f"python3 topics.py {' '.join(programs)}", depends_on=list(services))
pathlib.Path(folder, "compose.yaml").write_text(json.dumps({"services": services | programs}, indent=2))
phases = pathlib.Path(__file__).with_name("phases.yaml").read_text()
workloads = "".join(f"  to-{name}: {json.dumps(workload(name))}\n" for name in chosen)
pathlib.Path(folder, "cures.yaml").write_text(f"{phases}workloads:\n{workloads}")
