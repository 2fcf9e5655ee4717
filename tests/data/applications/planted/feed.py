"""kafka-python: writes 2 prices a second. BUG=crash lets the first error end the program."""

import time

from journal import BROKERS, BUG, NAME, new_id, note
from kafka import KafkaProducer
from kafka.errors import KafkaError

producer = KafkaProducer(bootstrap_servers=BROKERS.split(","), client_id=NAME, reconnect_backoff_max_ms=1000)


def wait_for(future):
    while True:
        try:
            return future.get(timeout=8)
        except KafkaError:
            if BUG == "crash":
                note("crashed")
                raise
            if future.failed():
                return None


while True:
    price = new_id()
    note("sent", price)
    if at := wait_for(producer.send("prices", price.encode())):
        note("acked", price, at.partition, at.offset)
    else:
        note("failed", price)
    time.sleep(0.5)
