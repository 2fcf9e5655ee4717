"""confluent-kafka: processes each order 3 s after it has read it. BUG=early-commit commits it when it is read.

Its journal is its database, too: an order that is in it is not processed again.
"""

import collections
import time

from confluent_kafka import Consumer
from journal import BROKERS, BUG, NAME, note

with open(f"/journal/{NAME}") as lines:
    done = {line.split()[2] for line in lines}
waiting = collections.deque()
consumer = Consumer(
    {
        "bootstrap.servers": BROKERS,
        "client.id": NAME,
        "group.id": NAME,
        "auto.offset.reset": "earliest",
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
        "reconnect.backoff.max.ms": 1000,
        "auto.commit.interval.ms": 500,
        "enable.auto.offset.store": BUG == "early-commit",
    }
)


def process(record):
    order = record.value().decode()
    if order not in done:
        done.add(order)
        note("processed", order)
    is_ours = any(p.partition == record.partition() for p in consumer.assignment())
    if BUG != "early-commit" and is_ours:
        consumer.store_offsets(record)


consumer.subscribe(["orders"])
while True:
    record = consumer.poll(0.1)
    if record is not None and not record.error():
        waiting.append((time.monotonic() + 3, record))
    while waiting and waiting[0][0] <= time.monotonic():
        process(waiting.popleft()[1])
