"""Writes each id of its input to the topic that the set-up has named."""
import os
import sys

from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"], "enable.idempotence": True})
for line in sys.stdin:
    producer.produce(os.environ["TOPIC"], line.strip(),
                     on_delivery=lambda error, record: print(record.value().decode(), "failed" if error else "ok", flush=True))
    producer.flush()
