"""slow_reader.py SECONDS : a correct reader that takes so long for each record, and commits after each batch."""
import os
import sys
import time

from confluent_kafka import Consumer, KafkaException

consumer = Consumer({"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"], "group.id": "slow",
                     "auto.offset.reset": "earliest", "enable.auto.commit": False})
consumer.subscribe(["orders"])
while True:
    batch = [r for r in consumer.consume(300, 0.5) if not r.error()]
    for record in batch:
        time.sleep(float(sys.argv[1]))
        print("done", record.offset(), flush=True)
    try:
        if batch:
            consumer.commit(asynchronous=False)
    except KafkaException as error:
        print(error, flush=True)
