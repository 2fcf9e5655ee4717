"""topics.py NAME... : waits for three brokers, and creates the topics, with a leader on each."""

import sys
import time

from confluent_kafka.admin import AdminClient, NewTopic

admin = AdminClient({"bootstrap.servers": "kafka1:9092", "reconnect.backoff.max.ms": 500, "log_level": 0})
while len((cluster := admin.list_topics()).brokers) < 3:
    time.sleep(0.5)
replicas = [[1, 2, 3], [2, 3, 1], [3, 1, 2]]
wanted = [NewTopic(name, 3, replica_assignment=replicas) for name in sys.argv[1:] if name not in cluster.topics]
for future in admin.create_topics(wanted).values() if wanted else ():
    future.result()
