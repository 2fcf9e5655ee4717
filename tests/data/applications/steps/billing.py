"""Writes an invoice for each order, and commits every 5 s."""
import time

import pg8000.native
from confluent_kafka import Consumer

consumer = Consumer({"bootstrap.servers": "kafka:9092", "group.id": "billing", "auto.offset.reset": "earliest",
                     "enable.auto.offset.store": False, "allow.auto.create.topics": True, "reconnect.backoff.max.ms": 1000})
consumer.subscribe(["orders"])
db = None
while True:
    record = consumer.poll(1)
    while record is not None and not record.error():
        try:
            db = db or pg8000.native.Connection("postgres", host="db", password="example-password")
            db.run("insert into invoices values (:id) on conflict do nothing", id=repr(record.value()))
        except (pg8000.native.Error, OSError):
            db = None
            time.sleep(0.3)
        else:
            consumer.store_offsets(record)
            break
