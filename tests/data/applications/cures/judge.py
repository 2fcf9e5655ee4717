"""judge.py bugs|cured RESULTS LIBRARY... : TAP lines on whether each problem has its advice, or is gone."""

import json
import pathlib
import sys

KINDS = ("acks-1", "no-idempotence", "unchecked-send", "early-commit", "one-bootstrap", "crash")
# For each of the kinds, words of the advice that CURED=1 follows.
WORDS = {
    "java": "acks=all | enable.idempotence=true | .get() | commitSync() | bootstrap.servers | ExecutionException",
    "spring": "producer.acks=all | properties.enable.idempotence=true | .get() | ack-mode=manual | bootstrap-servers",
    "confluent-kafka": "acks=all | enable.idempotence=true | on_delivery | commit(message) | bootstrap.servers",
    "kafka-python": "acks='all' | enable_idempotence=True | .get() | consumer.commit() | bootstrap_servers | KafkaError",
    "aiokafka": "acks='all' | enable_idempotence=True | send_and_wait | consumer.commit() | bootstrap_servers | KafkaError",
    "kafkajs": "acks: -1 | idempotent: true | await producer.send | await work() | Kafka({brokers}) | catch",
    "sarama": "WaitForAll | Idempotent = true | SendMessage() | MarkMessage() | NewClient",
    "franz-go": "AllISRAcks() | DisableIdempotentWrite() | ProduceSync | CommitRecords | SeedBrokers",
    "kafka-go": "RequireAll | has no idempotent producer | Async = false | CommitMessages() | kafka.TCP",
}

variant, path, *libraries = sys.argv[1:]
results = json.loads(pathlib.Path(path).read_text())
failures = []


def check(text, holds, problems):
    print(f"{'ok' if holds else 'not ok'} - {variant}: {text}")
    if not holds:
        failures.append(text)
        for problem in problems:
            print(f"# {problem['text']}; change: {problem.get('change')}")


for library in libraries:
    names = {c["name"] for c in results["capture"]["clients"] if c["service"] in (library, f"{library}-ticks")}
    problems = [p for c in results["application"]["clients"] if c["name"] in names for p in c["problems"]]
    if variant == "cured":
        left = [p for p in problems if (library, p["kind"], p["risk"]) != ("kafka-go", "no-idempotence", True)]
        check(f"{library}: its problems are gone", names and not left, left)
        continue
    for kind, words in zip(KINDS, WORDS[library].split(" | ")):
        found = [p for p in problems if p["kind"] == kind]
        check(f"{library}: {kind}, with {words}", any(words in p["change"] for p in found), found)
sys.exit(bool(failures))
