"""copier.py create|copy FROM TO : creates the topic `visits` in both clusters, or copies it.

Creating fails if the two are one cluster.
"""

import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

source, target = ({"bootstrap.servers": address, "log_level": 2} for address in sys.argv[2:])
if sys.argv[1] == "create":
    for cluster in source, target:
        admin = AdminClient(cluster)
        admin.create_topics([NewTopic("visits", 4)])["visits"].result()
    sys.exit()

producer = Producer(target)
consumer = Consumer({**source, "group.id": "copier", "enable.auto.commit": False})
consumer.assign([TopicPartition("visits", partition, OFFSET_BEGINNING) for partition in range(4)])
while True:
    record = consumer.poll(1)
    if record is not None and not record.error():
        producer.produce("visits", record.value(), partition=record.partition())
    producer.poll(0)
