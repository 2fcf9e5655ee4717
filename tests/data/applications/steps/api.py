"""Takes orders with a token. It ends at once without its table, and opens its port late. With BUG, it ignores failed writes."""
import os
import secrets
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from queue import Queue
from threading import Thread

import pg8000.native
from confluent_kafka import Producer

with pg8000.native.Connection("postgres", host="db", password="example-password") as db:
    db.run("select from invoices")
time.sleep(1)
token = "token-of-test-" + secrets.token_hex(8)
producer = Producer({"bootstrap.servers": "kafka:9092", "reconnect.backoff.max.ms": 1000, "enable.idempotence": True})


class Handler(BaseHTTPRequestHandler):
    def answer(self, status, text=""):
        self.send_response_only(status)
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        print("issued", token, flush=True)
        self.answer(200, token)

    def do_POST(self):
        body, errors = self.rfile.read(int(self.headers["Content-Length"])), Queue()
        if not self.headers.get("Authorization", "").startswith("Bearer token-of-test-"):
            self.answer(401)
            return
        producer.produce("orders", body, key=body, on_delivery=lambda error, _: errors.put(error))
        error = errors.get()
        if error:
            print("could not write an order", flush=True)
        self.answer(503 if error and not os.environ.get("BUG") else 201)


Thread(target=ThreadingHTTPServer(("", 8080), Handler).serve_forever, daemon=True).start()
while True:
    producer.poll(1)
