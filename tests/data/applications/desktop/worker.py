"""Loses nothing. It dies of a record that is no text, which kchaos reports as a warning."""
import os

from confluent_kafka import Consumer, Producer

servers = {"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"]}
producer = Producer({**servers, "enable.idempotence": True})
consumer = Consumer({**servers, "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False})
consumer.subscribe(["orders"])


def send(text):
    errors = [True]
    while errors[-1]:
        producer.produce("invoices", text, on_delivery=lambda error, _: errors.append(error))
        producer.flush()


while True:
    record = consumer.poll(0.1)
    if record and not record.error():
        send(record.value().decode())
        consumer.commit(record, asynchronous=False)
