"""Waits for three brokers, and creates the topics."""

import os
import time

from confluent_kafka import KafkaError, KafkaException
from confluent_kafka.admin import AdminClient, NewTopic

admin = AdminClient({"bootstrap.servers": os.environ["BROKERS"], "client.id": "topics", "log_level": 0})
while len(admin.list_topics().brokers) < 3:
    time.sleep(0.5)
wanted = [NewTopic(name, 3, 3) for name in ("orders", "readings", "prices", "invoices", "stock")]
for future in admin.create_topics(wanted).values():
    try:
        future.result()
    except KafkaException as problem:
        if problem.args[0].code() != KafkaError.TOPIC_ALREADY_EXISTS:
            raise
