"""kafka-python: takes orders by HTTP. BUG=unchecked-send answers 201 without waiting for Kafka."""

from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from journal import BROKERS, BUG, NAME, note
from kafka import KafkaProducer
from kafka.errors import KafkaError

producer = KafkaProducer(
    bootstrap_servers=BROKERS.split(","),
    client_id=NAME,
    acks="all",
    enable_idempotence=False,
    retries=0,
    request_timeout_ms=3000,
    delivery_timeout_ms=4000,
    max_block_ms=4000,
    reconnect_backoff_max_ms=1000,
)


def take(order):
    note("sent", order)
    try:
        future = producer.send("orders", order.encode())
        future.add_callback(lambda at: note("acked", order, at.partition, at.offset))
        if BUG != "unchecked-send":
            future.get()
    except KafkaError:
        note("refused", order)
        return 503
    note("accepted", order)
    return 201


class Orders(BaseHTTPRequestHandler):
    def do_POST(self):
        self.send_response(take(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("", 8080), Orders).serve_forever()
