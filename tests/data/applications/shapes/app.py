"""An application that knows one address. Twice a second a new producer, which must find the cluster anew, writes a
round of records: one to each of the four partitions that the set-up has made. A consumer group reads them.

It appends to JOURNAL when each round that has come back whole began.
"""

import collections
import os
import threading
import time

from confluent_kafka import Consumer, Producer

PARTITIONS = 4
settings = {"bootstrap.servers": os.environ["BROKER"], "client.id": "app", "log_level": 2}


def write():
    while True:
        began = str(time.time())
        producer = Producer({**settings, "message.timeout.ms": 3000})
        for partition in range(PARTITIONS):
            producer.produce("visits", began, partition=partition)
        producer.flush()
        time.sleep(0.5)


threading.Thread(target=write, daemon=True).start()
source = os.environ.get("READ_FROM", os.environ["BROKER"])
consumer = Consumer({**settings, "bootstrap.servers": source, "group.id": "app", "auto.offset.reset": "earliest"})
consumer.subscribe(["visits"])
rounds = collections.defaultdict(set)
while True:
    record = consumer.poll(1)
    if record is None or record.error():
        continue
    rounds[record.value()].add(record.partition())
    if len(rounds[record.value()]) == PARTITIONS:
        with open(os.environ["JOURNAL"], "ab") as journal:
            journal.write(record.value() + b"\n")
