"""Writes a payment for each id of its input, in Confluent's wire format. The set-up has named the registry."""
import json
import os
import struct
import sys
from functools import partial
from http.client import HTTPConnection
from io import BytesIO
from pathlib import Path
from threading import Thread

import avro.io
import avro.schema
from confluent_kafka import Producer

schema = Path("payment.avsc").read_text()
registry = HTTPConnection(os.environ["REGISTRY"])
registry.request("POST", "/subjects/payments-value/versions", json.dumps({"schema": schema}))
prefix = struct.pack(">bI", 0, json.load(registry.getresponse())["id"])
writer = avro.io.DatumWriter(avro.schema.parse(schema))
producer = Producer({"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"], "enable.idempotence": True, "reconnect.backoff.max.ms": 1000})


def answer(payment, error, _):
    print(payment, "failed" if error else "ok", flush=True)


def poll():
    while True:
        producer.poll(1)


Thread(target=poll, daemon=True).start()
for count, line in enumerate(sys.stdin):
    value = BytesIO()
    # Avro has no delimiters: some of these amounts put a digit or a letter right behind the id.
    writer.write({"id": line.strip(), "cents": count % 64, "note": None}, avro.io.BinaryEncoder(value))
    producer.produce("payments", prefix + value.getvalue(), on_delivery=partial(answer, line.strip()))
