"""confluent-kafka: writes 5 readings a second. BUG=acks-1 waits only for the leader, and never tries again."""

import itertools
import time

from confluent_kafka import Producer
from journal import BROKERS, BUG, NAME, new_id, note

safety = {"acks": 1, "retries": 0} if BUG == "acks-1" else {"enable.idempotence": True}
producer = Producer({"bootstrap.servers": BROKERS, "client.id": NAME, "reconnect.backoff.max.ms": 1000, **safety})


def delivered(error, record):
    if error:
        note("failed", record.value().decode())
    else:
        note("acked", record.value().decode(), record.partition(), record.offset())


for count in itertools.count():
    reading = new_id()
    note("sent", reading)
    producer.produce("readings", reading, partition=count % 3, on_delivery=delivered)
    until = time.monotonic() + 0.2
    while (left := until - time.monotonic()) > 0:
        producer.poll(left)
