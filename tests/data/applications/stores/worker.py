"""worker.py GROUP ON-ERROR STEP... : does these steps with each order. ON-ERROR is retry, drop or set-aside.

commit-low and hang retry, too. The first commits one offset too few, and the second reads no more once a commit is refused.
So do commit-first and commit-last, which wait for the commit of each record before or after its steps.
"""
import json
import os
import sys
import time
import uuid

import confluent_kafka
import pg8000.native
import pymysql

KAFKA = {"bootstrap.servers": "kafka:9092", "reconnect.backoff.max.ms": 1000, **json.loads(os.environ.get("KAFKA", "{}"))}
connections = {}
orders = []


def postgres(statement, order):
    if "postgres" not in connections:
        connections["postgres"] = pg8000.native.Connection("postgres", host="postgres", port=5433, password="example-password")
    connections["postgres"].run(statement, id=str(order))


def mariadb(statement, value):
    if "mariadb" not in connections:
        connections["mariadb"] = pymysql.connect(host="mariadb", user="shop", password="example-password", database="shop",
                                                 autocommit=True, ssl_disabled=True, connect_timeout=2)
    connections["mariadb"].cursor().execute(statement, [value])


def clean_up(order):
    """Deletes every tenth invoice, a hundred orders later."""
    orders.append(order)
    if len(orders) > 100 and len(orders) % 10 == 5:
        postgres("delete from invoices where id = :id", orders[-100])


def parcel(order):
    producer.produce("parcels", str(order))
    producer.flush()


STEPS = {
    "clean-up": clean_up,
    "invoices": lambda order: postgres("insert into invoices values (:id) on conflict do nothing", order),
    "documents": lambda order: postgres("insert into documents values (lo_from_bytea(0, convert_to(:id, 'UTF8')))", order),
    "events": lambda order: postgres("insert into events values (jsonb_build_object('order', upper(:id)))", order),
    "totals": lambda order: postgres("update totals set n = n + 1", order),
    "отправки": lambda order: mariadb("insert ignore into отправки (id) values (%s)", order.bytes),
    "letters": lambda order: mariadb("insert into letters values (%s)", f"Order {order} is on its way."),
    "parcels": parcel,
    "nothing": lambda order: None,
}


def succeeds(step, order):
    try:
        STEPS[step](order)
    except (OSError, pg8000.native.Error, pymysql.Error):
        connections.clear()
        return False
    return True


def process(step, order, on_error):
    while not succeeds(step, order):
        if on_error not in ("drop", "set-aside"):
            time.sleep(0.3)
            continue
        print(f"gave up {step} {order}", flush=True)
        if on_error == "set-aside":
            producer.produce("orders-failed", str(order))
            producer.flush()
        return


group, policy, *steps = sys.argv[1:]
producer = confluent_kafka.Producer({**KAFKA, "enable.idempotence": True}) if policy == "set-aside" or "parcels" in steps else None
for name in steps:
    process(name, uuid.UUID(int=0), "retry")
consumer = confluent_kafka.Consumer({**KAFKA, "group.id": group, "auto.offset.reset": "earliest", "enable.auto.offset.store": False,
                                     "auto.commit.interval.ms": 500, "allow.auto.create.topics": True, "topic.metadata.refresh.interval.ms": 1000})
consumer.subscribe(["orders-failed" if group == "alerts" else "orders"])
while True:
    record = consumer.poll(0.5)
    if record is None or record.error():
        continue
    if policy == "commit-first":
        consumer.commit(record, asynchronous=False)
    if len(record.value()) == len(str(uuid.UUID(int=0))):
        for name in steps:
            process(name, uuid.UUID(record.value().decode()), policy)
    elif policy == "set-aside":
        producer.produce("orders-failed", record.value())
        producer.flush()
    try:
        if policy == "commit-low":
            consumer.store_offsets(offsets=[confluent_kafka.TopicPartition(record.topic(), record.partition(), record.offset())])
        else:
            consumer.store_offsets(record)
        if policy in ("hang", "commit-last"):
            consumer.commit(record, asynchronous=False)
    except confluent_kafka.KafkaException as error:  # The partition was revoked, so the record comes again.
        if policy == "hang":
            print("ERROR the commit failed:", error, flush=True)
            time.sleep(3600)
