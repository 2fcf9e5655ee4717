"""api.py careful|twice|late : writes each request to topic orders.

`twice` sends two copies with acks=1, and waits for neither. `late` keeps each request until three more have come.
"""
import json
import os
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from queue import Queue
from threading import Thread

from confluent_kafka import Producer

is_careful = sys.argv[1] != "twice"
held = Queue()
producer = Producer({"bootstrap.servers": "kafka:9092", "reconnect.backoff.max.ms": 1000, **json.loads(os.environ.get("KAFKA", "{}")),
                     **({"enable.idempotence": True} if is_careful else {"acks": 1})})


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        body, errors = self.rfile.read(int(self.headers["Content-Length"])), Queue()
        if sys.argv[1] == "late":
            held.put(body)
            if held.qsize() <= 3:
                self.send_response_only(201)
                return self.end_headers()
            body = held.get()
        for _ in range(1 if is_careful else 2):
            producer.produce("orders", body, key=body, on_delivery=lambda error, _: errors.put(error))
        self.send_response_only(503 if is_careful and errors.get() else 201)
        return self.end_headers()


Thread(target=ThreadingHTTPServer(("", 8080), Handler).serve_forever, daemon=True).start()
while True:
    producer.poll(1)
