"""app.py api|billing : the careful application with confluent-kafka."""

import json
import logging
import os
import re
import signal
import sys
import threading
from concurrent.futures import Future
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pg8000.native
from confluent_kafka import Consumer, KafkaError, KafkaException, Producer

KAFKA = {"bootstrap.servers": os.environ["BROKERS"]}
DATABASE_ERRORS = (pg8000.native.Error, OSError)

logging.basicConfig(level=logging.INFO, format="%(levelname)s %(message)s")
log = logging.getLogger("app")
stopping, finished = threading.Event(), threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
producer = Producer(KAFKA | {"enable.idempotence": True})


def end(error):
    """After a fatal error, librdkafka's manual says to terminate."""
    log.error("the client cannot go on: %s", error)
    os._exit(1)


def serve_deliveries():
    try:
        while not finished.is_set():
            producer.poll(0.1)
    except (KafkaException, SystemError) as error:  # SystemError: a delivery report was served while it was being raised
        end(error.__cause__ or error)


def send(topic, key, value):
    """Returns once Kafka has acknowledged the record."""
    failure = Future()
    producer.produce(topic, value, key, on_delivery=lambda error, _: failure.set_result(error))
    if failure.result():
        raise KafkaException(failure.result())


def id_of(order):
    """None if it is no order."""
    with suppress(ValueError, KeyError, TypeError):
        return re.fullmatch(r"[ -~]{1,200}", json.loads(order)["id"])[0]
    return None


def take(order):
    if not (key := id_of(order)):
        return 400
    try:
        send("orders", key, order)
    except (KafkaException, BufferError) as error:
        log.warning("order refused: %s", error)
        return 503
    return 201


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        status = take(self.rfile.read(int(self.headers.get("Content-Length", 0))))
        with suppress(ConnectionError):
            self.send_response_only(status)
            self.send_header("Content-Length", "0")
            self.end_headers()


class Server(ThreadingHTTPServer):
    request_queue_size = 128
    daemon_threads = False  # so that closing waits for open requests


def api():
    with Server(("", 8080), Handler) as server:
        threading.Thread(target=server.serve_forever).start()
        stopping.wait()
        server.shutdown()


class Invoices:
    connection = None

    def add(self, order_id):
        self.connection = self.connection or pg8000.native.Connection(
            os.environ["PGUSER"], host=os.environ["PGHOST"], password=os.environ["PGPASSWORD"]
        )
        try:
            self.connection.run("insert into invoices values (:id) on conflict do nothing", id=order_id)
        except DATABASE_ERRORS:
            broken, self.connection = self.connection, None
            with suppress(*DATABASE_ERRORS):
                broken.close()
            raise


def process(record, invoices):
    """Tries until the record is stored or set aside. False: the shutdown came first."""
    while True:
        try:
            if order_id := id_of(record.value()):
                invoices.add(order_id)
            else:
                send("orders.dlq", record.key(), record.value())
            return True
        except (*DATABASE_ERRORS, KafkaException, BufferError) as error:
            log.warning("trying the record again: %r", error)
        if stopping.wait(1):
            return False


def billing():
    group = {"group.id": "billing", "enable.auto.commit": False, "auto.offset.reset": "earliest"}
    consumer = Consumer(KAFKA | group | {"allow.auto.create.topics": True})
    consumer.subscribe(["orders"])
    invoices = Invoices()
    while not stopping.is_set():
        try:
            record = consumer.poll(1)
            if record is None:
                continue
            if record.error():
                raise KafkaException(record.error())
            if process(record, invoices):
                consumer.commit(record, asynchronous=False)
        except KafkaException as error:
            if error.args[0].fatal() or error.args[0].code() == KafkaError._FATAL:
                end(error)
            log.warning("consumer: %s", error)
    consumer.close()


deliveries = threading.Thread(target=serve_deliveries, daemon=True)
deliveries.start()
{"api": api, "billing": billing}[sys.argv[1]]()
# Each send was awaited, so there is nothing to flush.
finished.set()
deliveries.join()
