"""meter.py ROLE : a writer of readings that no request causes, and a slow, idempotent reader of their topic."""

import itertools
import sys
import threading
import time

import confluent_kafka
import kafka
import pg8000.native


def beat() -> None:
    """Equal events that are no duplicates."""
    producer = kafka.KafkaProducer(bootstrap_servers="kafka:9092", client_id="beats")
    while True:
        producer.send("beats", b"alive")
        time.sleep(1)


def write() -> None:
    """A send that has timed out stays in the producer, so each further one leaves a duplicate."""
    threading.Thread(target=beat, daemon=True).start()
    producer = kafka.KafkaProducer(bootstrap_servers="kafka:9092", client_id="readings")
    producer.send("readings", b"first").get()
    for n in itertools.count():
        while True:
            try:
                producer.send("readings", f"reading-{n}".encode()).get(timeout=3)
                break
            except kafka.errors.KafkaTimeoutError:
                print("timed out:", n, flush=True)
        time.sleep(0.3)


def read() -> None:
    database = pg8000.native.Connection("postgres", host="postgres", password="example-password")
    consumer = confluent_kafka.Consumer(
        {
            "bootstrap.servers": "kafka:9092",
            "group.id": "archive",
            "auto.offset.reset": "earliest",
            "enable.auto.offset.store": False,
            "topic.metadata.refresh.interval.ms": 1000,
            "reconnect.backoff.max.ms": 1000,
        }
    )
    consumer.subscribe(["readings"])
    while True:
        record = consumer.poll(1)
        if not record or record.error():
            continue
        value = record.value().decode(errors="replace")
        time.sleep(0.15)
        database.run("insert into archive values (:value) on conflict do nothing", value=value)
        print(f"got {value} at {record.partition()}/{record.offset()}", flush=True)
        consumer.store_offsets(record)


{"write": write, "read": read}[sys.argv[1]]()
