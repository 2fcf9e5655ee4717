"""Producers and consumers of confluent-kafka and kafka-python. Each producer lists what was acknowledged in /journal.

With the argument "read", prints "TOPIC VALUE" for each record that the topics have.
"""

import itertools
import os
import sys
import threading
import time
from collections.abc import Iterator
from pathlib import Path

import confluent_kafka
import kafka

BROKERS = os.environ["BROKERS"]
JOURNAL = Path("/journal")
TOPICS = {"shared": 3, "stamped": 1, "booked": 1}


def values(name: str) -> Iterator[str]:
    for n in itertools.count():
        if (JOURNAL / "stop").exists():
            return
        yield f"{name}:{n}:{'lorem' * 30}"
        time.sleep(0.05)


def record(name: str, acknowledged: list[str]) -> None:
    (JOURNAL / f"{name}.acknowledged").write_text("".join(f"{value}\n" for value in acknowledged))


def write(name: str, topic: str, settings: dict[str, object], constant: str | None = None) -> None:
    producer = confluent_kafka.Producer({"bootstrap.servers": BROKERS, "client.id": name, "linger.ms": 100, **settings})
    acknowledged: list[str] = []
    for value in values(name):
        key = None if constant else value[:20]
        producer.produce(topic, constant or value, key, on_delivery=lambda e, _, v=value: e or acknowledged.append(v))
        producer.poll(0)
    producer.flush()
    record(name, acknowledged)


def write_transactions(name: str) -> None:
    producer = confluent_kafka.Producer({"bootstrap.servers": BROKERS, "client.id": name, "transactional.id": name})
    producer.init_transactions()
    acknowledged: list[str] = []
    for n, value in enumerate(values(name)):
        producer.begin_transaction()
        producer.produce("booked", value)
        producer.flush()
        if n % 3:
            producer.commit_transaction()
            acknowledged.append(value)
        else:
            producer.abort_transaction()
        time.sleep(0.4)
    record(name, acknowledged)


def write_with_kafka_python(name: str) -> None:
    producer = kafka.KafkaProducer(bootstrap_servers=BROKERS.split(","), client_id=name, compression_type="gzip", linger_ms=100)
    sent = [(value, producer.send("shared", value.encode())) for value in values(name)]
    producer.flush()
    record(name, [value for value, future in sent if future.succeeded()])


def consume(name: str) -> None:
    consumer = confluent_kafka.Consumer({"bootstrap.servers": BROKERS, "client.id": name, "group.id": name, "group.protocol": "consumer"})
    consumer.subscribe(["shared"])
    while True:
        consumer.poll(1)


def read_all() -> None:
    consumer = confluent_kafka.Consumer({"bootstrap.servers": BROKERS, "group.id": "truth", "enable.partition.eof": True})
    consumer.assign([confluent_kafka.TopicPartition(t, p, 0) for t, n in TOPICS.items() for p in range(n)])
    ends = 0
    while ends < sum(TOPICS.values()):
        message = consumer.poll(60)
        if message.error():
            ends += message.error().code() == confluent_kafka.KafkaError._PARTITION_EOF
        else:
            print(message.topic(), ascii(message.value()[:200].decode("latin-1"))[1:-1])


def main() -> None:
    while not (JOURNAL / "go").exists():
        time.sleep(0.2)
    for function, *arguments in [
        (write, "plain", "shared", {"compression.type": "lz4"}),
        (write, "safe", "shared", {"compression.type": "zstd", "enable.idempotence": True}),
        (write, "hasty", "shared", {"compression.type": "snappy", "acks": 1}),
        (write, "stamped", "stamped", {}),
        (write, "ping", "shared", {}, "ping:"),
        (write_transactions, "booked"),
        (write_with_kafka_python, "python"),
        (consume, "reader"),
    ]:
        threading.Thread(target=function, args=arguments).start()


if sys.argv[1:] == ["read"]:
    read_all()
else:
    main()
    threading.Event().wait()
