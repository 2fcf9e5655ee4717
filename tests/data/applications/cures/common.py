"""What the Python programs share; project.py describes them."""

import os
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

NAME, BROKERS = os.environ["NAME"], os.environ["BROKERS"]
CURED, TICKS = os.environ["CURED"] == "1", os.environ["ROLE"] == "ticks"
later = ThreadPoolExecutor(1).submit


def work(value, timestamp_ms):
    time.sleep(max(0, timestamp_ms / 1000 + 2 - time.time()))
    with open(f"/stored/{NAME}", "ab") as stored:
        stored.write(value + b"\n")


def insist(attempt, errors):
    while True:
        try:
            return attempt()
        except errors as error:
            print(repr(error), file=sys.stderr)
            time.sleep(0.5)


def serve(send, errors):
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            try:
                send(self.rfile.read(int(self.headers["Content-Length"])))
                self.send_response_only(204)
            except errors as error:
                print(repr(error), file=sys.stderr)
                self.send_response_only(503)
            self.end_headers()

    threading.Thread(target=ThreadingHTTPServer(("", 8080), Handler).serve_forever, daemon=True).start()
