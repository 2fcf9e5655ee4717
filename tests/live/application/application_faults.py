"""Clients that write down what happens to them: application_faults.py NAME FOLDER."""

import os
import socket
import struct
import sys
import threading
import time

from confluent_kafka import Consumer, Producer

NAME, FOLDER = sys.argv[1:]
BROKERS = os.environ["KCHAOS_BOOTSTRAP"]
COMMON = {"bootstrap.servers": BROKERS, "client.id": NAME}
GROUPS = {
    "classic": {"heartbeat.interval.ms": 500},
    "static": {"group.instance.id": NAME},
    "newer": {"group.protocol": "consumer"},
}


def note(subject, word):
    with open(f"{FOLDER}/{NAME}.{subject}", "a") as file:
        print(word, file=file)


def produce():
    producer = Producer(COMMON)
    while True:
        for topic in "abcde":
            producer.produce(
                topic,
                "x",
                on_delivery=lambda error, m: note(
                    m.topic(), "refused" if error else "ok"
                ),
            )
        producer.flush()
        time.sleep(0.2)


def consume(group):
    consumer = Consumer({**COMMON, "group.id": group, "auto.commit.interval.ms": 500, **GROUPS[group]})
    consumer.subscribe(
        ["a"],
        on_assign=lambda *_: note(f"{group}.{STARTS}", "assigned"),
        on_lost=lambda *_: note("life", "lost"),
    )
    while True:
        consumer.poll(1)


def ask():
    """Sends nothing while it waits for a response."""
    host, port = BROKERS.split(",")[0].split(":")
    with socket.create_connection((host, int(port))) as connection:
        while True:
            start = time.monotonic()
            connection.sendall(struct.pack(">ihhih", 10, 18, 0, 1, 0))
            try:
                response = connection.recv(65536)
            except ConnectionResetError:
                response = b""
            if not response:
                return note("waiting", "reset")
            if time.monotonic() - start > 1.5:
                return note("waiting", "late")
            time.sleep(0.1)


while not os.path.exists(f"{FOLDER}/go"):
    time.sleep(0.1)
note("life", "started")
with open(f"{FOLDER}/{NAME}.life") as life:
    STARTS = life.read().count("started")
if not os.path.exists(f"{FOLDER}/{NAME}.waiting"):
    threading.Thread(target=ask).start()
for name in GROUPS if NAME == "app" else ["classic"]:
    threading.Thread(target=consume, args=[name]).start()
if NAME == "app" and STARTS == 1:
    produce()
