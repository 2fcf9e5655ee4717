"""An order service and its worker, for ids.sh: ids_shop.py BOOTSTRAP PORT DB_CONTAINER FOLDER [broken]

POST /orders writes the order to the topic `orders`; the worker copies it to a file in the container. Both note
what they did in FOLDER: accepted, refused, in_topic, inserted.

With `broken`, the service answers without waiting for Kafka. After a lost connection the worker inserts its
last two orders again, and skips the next three.
"""
import contextlib
import json
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import confluent_kafka as kafka

bootstrap, port, container, folder = sys.argv[1:5]
is_broken = sys.argv[5:] == ["broken"]
common = {"bootstrap.servers": bootstrap, "reconnect.backoff.max.ms": 300, "log_level": 0}
producer = kafka.Producer({**common, "message.timeout.ms": 2000})
is_ready = threading.Event()


def note(name, order):
    with open(f"{folder}/{name}", "a") as file:
        file.write(order + "\n")


def send(order, body):
    outcome = []
    done = threading.Event()
    producer.produce("orders", key=order, value=body, headers={"order": order},
                     on_delivery=lambda error, _: (outcome.append(error), done.set()))
    return is_broken or (done.wait() and outcome[0] is None)


class Orders(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        order = json.loads(body)["order"]
        is_whole = self.headers["Idempotency-Key"] == order and self.path == "/orders/" + order
        is_accepted = is_ready.is_set() and is_whole and send(order, body)
        note("accepted" if is_accepted else "refused", order)
        self.send_response(201 if is_accepted else 503)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


def await_topic():
    while True:
        with contextlib.suppress(kafka.KafkaException):  # the broker is not up yet
            if producer.list_topics("orders", timeout=1).topics["orders"].partitions:
                return


def work():
    await_topic()
    errors, inserted, skips = [], [], None
    consumer = kafka.Consumer({**common, "group.id": "worker", "enable.auto.commit": False, "error_cb": errors.append})
    consumer.assign([kafka.TopicPartition("orders", 0, kafka.OFFSET_BEGINNING)])
    database = subprocess.Popen(["docker", "exec", "-i", container, "sh", "-c", "cat >>/tmp/rows"],
                                stdin=subprocess.PIPE, text=True, bufsize=1)

    def insert(order):
        database.stdin.write(order + "\n")
        inserted.append(order)
        note("inserted", order)

    is_ready.set()
    while True:
        record = consumer.poll(0.1)
        if is_broken and skips is None and inserted and any(e.code() == kafka.KafkaError._ALL_BROKERS_DOWN for e in errors):
            skips = 3
            for order in inserted[-2:]:
                insert(order)
        if record is None or record.error():
            continue
        order = record.key().decode()
        note("in_topic", order)
        if skips:
            skips -= 1
        elif is_broken or order not in inserted:
            insert(order)


def deliver():
    while True:
        producer.poll(0.1)


threading.Thread(target=work, daemon=True).start()
threading.Thread(target=deliver, daemon=True).start()
ThreadingHTTPServer(("127.0.0.1", int(port)), Orders).serve_forever()
