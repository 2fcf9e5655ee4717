import threading
import time
import uuid

from common import BROKERS, CURED, NAME, TICKS, insist, later, serve, work
from kafka import KafkaConsumer, KafkaProducer
from kafka.errors import KafkaError

shared = {"bootstrap_servers": BROKERS.split(","), "reconnect_backoff_max_ms": 1000}
safe = CURED or TICKS
replacing = threading.Lock()


def new_producer():
    return insist(lambda: KafkaProducer(**shared, acks="all" if safe else 1, enable_idempotence=safe), KafkaError)


def send(value):
    global producer
    with replacing:
        used = producer
    try:
        sent = used.send(NAME, value, value)
        if safe:
            sent.get()
    except KafkaError:
        with replacing:
            if CURED and producer is used:
                producer = new_producer()
                used.close(timeout=1)
        raise


def read():
    while True:
        done = [later(work, r.value, r.timestamp) for records in consumer.poll(300).values() for r in records]
        if CURED and done:
            done[-1].result()
            consumer.commit()


producer = new_producer()
while TICKS:
    insist(lambda: send(uuid.uuid4().bytes), KafkaError if CURED else ())
    time.sleep(0.5)
serve(send, KafkaError)
group = {"group_id": NAME, "auto_offset_reset": "earliest", "session_timeout_ms": 6000, "heartbeat_interval_ms": 1000}
commits = {"enable_auto_commit": not CURED, "auto_commit_interval_ms": 300}
consumer = insist(lambda: KafkaConsumer(NAME, **shared, **group, **commits), KafkaError)
# A member that joins before it knows the partitions joins again, and 3.0.13 stops for good if poll() times out then.
insist(lambda: consumer.partitions_for_topic(NAME), KafkaError)
insist(read, KafkaError)
