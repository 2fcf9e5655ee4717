"""api.py PORT : writes each request to topic orders, and waits for the result."""
import os
import queue
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"], "enable.idempotence": True})


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        result = queue.Queue()
        producer.produce("orders", self.rfile.read(int(self.headers["Content-Length"])), on_delivery=lambda e, _: result.put(e))
        self.send_response_only(503 if result.get() else 201)
        self.end_headers()


Thread(target=ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever, daemon=True).start()
while True:
    producer.poll(0.05)
