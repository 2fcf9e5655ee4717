"""api.py PORT : writes each request to topic orders, and waits for the result."""
import os
import queue
import sys
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

from confluent_kafka import KafkaException, Producer

settings = {"bootstrap.servers": os.environ["KCHAOS_BOOTSTRAP"], "enable.idempotence": True}
producer = Producer(settings)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        result = queue.Queue()
        status = 503
        with suppress(KafkaException, queue.Empty):
            producer.produce("orders", self.rfile.read(int(self.headers["Content-Length"])), on_delivery=lambda e, _: result.put(e))
            status = 503 if result.get(timeout=60) else 201
        self.send_response_only(status)
        self.end_headers()


Thread(target=ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever, daemon=True).start()
while True:
    try:
        producer.poll(0.05)
    except KafkaException:  # A fatal error, such as a gap in its sequence numbers, ends an idempotent producer.
        producer = Producer(settings)
