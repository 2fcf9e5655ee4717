"""worker.py HABIT : copies topic orders to the topic HABIT, a second later. The habits differ in what SIGTERM does."""
import signal
import sys
import time
from collections import deque
from threading import Event

from confluent_kafka import Consumer, Producer

habit = sys.argv[1]
in_hand, stopping = deque(), Event()
producer = Producer({"bootstrap.servers": "kafka:9092", "enable.idempotence": True})
consumer = Consumer({"bootstrap.servers": "kafka:9092", "group.id": habit, "topic.metadata.refresh.interval.ms": 1000,
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False,
                     "auto.commit.interval.ms": 3000 if habit == "abrupt" else 500, **({"group.instance.id": "one"} if habit == "static" else {})})


def work(until):
    while in_hand and in_hand[0][0] <= until:
        record = in_hand.popleft()[1]
        if habit == "hasty" and stopping.is_set():
            print("dropped", record.value().decode(), flush=True)
        else:
            producer.produce(habit, record.value())
            producer.flush()
            print("copied", record.value().decode(), flush=True)
        consumer.store_offsets(record)


signal.signal(signal.SIGTERM, {"deaf": signal.SIG_IGN, "abrupt": signal.SIG_DFL}.get(habit, lambda *_: stopping.set()))
consumer.subscribe(["orders"], on_revoke=lambda *_: work(float("inf")))
while not stopping.is_set():
    fetched = consumer.poll(0.05)
    if fetched is not None and not fetched.error():
        in_hand.append((time.monotonic() + 1, fetched))
    work(time.monotonic())
work(float("inf"))
consumer.close()
