"""app.py RUN PLACE: a correct producer and consumer, whose group has its coordinator in a given place.

PLACE 0 is the active controller of the run in the folder RUN, and 1 and 2 are the nodes after it. The topic is led by a node
that has neither role, so the death of its leader moves neither.
"""

import itertools
import json
import os
import sys
import time
import uuid

from confluent_kafka import Consumer, KafkaException, Producer
from confluent_kafka.admin import AdminClient, NewTopic

COMMON = {"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"], "reconnect.backoff.max.ms": 1000}
NODES = [1, 2, 3]


def active_controller(run):
    while True:
        with open(f"{run}/observer.jsonl") as lines:
            claims = [json.loads(line) for line in lines if '"leads":true' in line and line.endswith("\n")]
        if claims:
            return claims[-1]["node"]
        time.sleep(0.2)


def group_coordinated_by(admin, node):
    for group in (f"readers-{i}" for i in itertools.count()):
        try:
            if admin.describe_consumer_groups([group])[group].result().coordinator.id == node:
                return group
        except KafkaException:  # the topic of the offsets is being created
            time.sleep(0.2)


def place_roles(run, place):
    controller = active_controller(run)
    coordinator = NODES[(NODES.index(controller) + place) % len(NODES)]
    replicas = sorted(NODES, key=lambda node: node in (controller, coordinator))
    admin = AdminClient(COMMON)
    admin.create_topics([NewTopic("readings", 1, replica_assignment=[replicas])])["readings"].result()
    return group_coordinated_by(admin, coordinator)


group = place_roles(sys.argv[1], int(sys.argv[2]))
producer = Producer({**COMMON, "enable.idempotence": True})
consumer = Consumer({**COMMON, "group.id": group, "auto.offset.reset": "earliest", "auto.commit.interval.ms": 500})
consumer.subscribe(["readings"])
while True:
    producer.produce("readings", uuid.uuid4().hex)
    producer.poll(0)
    consumer.consume(1000, 0.1)
