"""app.py ROLE : a reader of topic orders, in a group of that name, which keeps no order id.

api       also takes the requests, and prints each order when it sends it and when it reads it
noisy     prints each order twice, at the end of long lines
buffered  prints into a buffer
early     commits a second before it prints
inbox     keeps the event id of the header in PostgreSQL
keys      keeps it in Redis, and deletes a lock
"""
import os
import socket
import sys
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from queue import Queue
from threading import Thread, Timer

import confluent_kafka
import pg8000.native

KAFKA = {"bootstrap.servers": "kafka:9092", "reconnect.backoff.max.ms": 1000}
role = sys.argv[1]
connections = []


def say(line):
    sys.stdout.write(line + "\n")
    if role != "buffered":
        sys.stdout.flush()


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        body, errors = self.rfile.read(int(self.headers["Content-Length"])), Queue()
        say(f"sending {body.decode()}")
        producer.produce("orders", body, headers={"event": f"event-{uuid.uuid4()}", "tenant": "tenant-0123456789"},
                         on_delivery=lambda error, _: errors.put(error))
        self.send_response_only(503 if errors.get() else 201)
        self.end_headers()


def deliver():
    try:
        while True:
            producer.poll(1)
    except confluent_kafka.KafkaException as error:  # After a fatal error, librdkafka's manual says to terminate.
        print(error, file=sys.stderr)
        os._exit(1)


def keep_in_postgres(event):
    if not connections:
        connections.append(pg8000.native.Connection("postgres", host="postgres", password="example-password"))
        connections[0].run("create table if not exists inbox (event text primary key, tenant text default 'tenant-0123456789')")
    connections[0].run("insert into inbox values (:event) on conflict do nothing", event=event)


def keep_in_redis(event):
    if not connections:
        connections.append(socket.create_connection(("redis", 6379)))
    for command in f"set seen:{event} 1", "del lock":
        connections[0].sendall(command.encode() + b"\r\n")
        connections[0].recv(100)


def keep(event):
    while True:
        try:
            return (keep_in_postgres if role == "inbox" else keep_in_redis)(event)
        except (OSError, pg8000.native.Error):
            connections.clear()
            time.sleep(0.3)


def process(order, event):
    if role in ("inbox", "keys"):
        keep(event)
    elif role == "early":
        Timer(1, say, [f"got {order}"]).start()
    elif role == "noisy":
        say(f"{'.' * 3000} got {order}\n{'.' * 3000} done {order}")
    else:
        say(f"consumed {order:200}")


if role == "api":
    producer = confluent_kafka.Producer({**KAFKA, "enable.idempotence": True})
    Thread(target=deliver, daemon=True).start()
    Thread(target=ThreadingHTTPServer(("", 8080), Handler).serve_forever, daemon=True).start()
consumer = confluent_kafka.Consumer({**KAFKA, "group.id": role, "auto.offset.reset": "earliest", "enable.auto.offset.store": False,
                                     "auto.commit.interval.ms": 300, "allow.auto.create.topics": True,
                                     "topic.metadata.refresh.interval.ms": 1000})
consumer.subscribe(["orders"])
while True:
    record = consumer.poll(0.5)
    if record is None or record.error():
        continue
    if event_id := dict(record.headers() or []).get("event"):
        process(record.value().decode(errors="replace"), event_id.decode())
    try:
        consumer.store_offsets(record)
    except confluent_kafka.KafkaException:
        pass  # The partition was revoked, so the record comes again.
