"""Decodes each payment by the registry's schema, and stores it. With BUG, it drops one that the database refuses."""
import json
import os
import time
from functools import cache
from http.client import HTTPConnection
from io import BytesIO

import avro.io
import avro.schema
import pg8000.native
from confluent_kafka import Consumer


@cache
def reader_of(schema_id):
    registry = HTTPConnection("registry:8081")
    registry.request("GET", f"/schemas/ids/{schema_id}")
    return avro.io.DatumReader(avro.schema.parse(json.load(registry.getresponse())["schema"]))


consumer = Consumer({"bootstrap.servers": "kafka:9092", "group.id": "ledger", "auto.offset.reset": "earliest",
                     "enable.auto.offset.store": False, "allow.auto.create.topics": True, "reconnect.backoff.max.ms": 1000})
consumer.subscribe(["payments"])
db = None
while True:
    record = consumer.poll(1)
    if record is None or record.error():
        continue
    value = record.value()
    payment = reader_of(int.from_bytes(value[1:5], "big")).read(avro.io.BinaryDecoder(BytesIO(value[5:])))
    while True:
        try:
            db = db or pg8000.native.Connection("postgres", host="db", password="example-password")
            db.run("insert into entries values (:id) on conflict do nothing", id=payment["id"])
            break
        except (pg8000.native.Error, OSError):
            db = None
            if os.environ.get("BUG"):
                print("dropped a payment", flush=True)
                break
            time.sleep(0.3)
    consumer.store_offsets(record)
