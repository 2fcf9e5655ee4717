"""bank.py ROLE [VARIANT] : one part of a bank. A payment of 10 cents is {"id": ..., "account": ...}."""
import json
import random
import sys
import threading
import time
import zlib
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer

import confluent_kafka
import pg8000.native

KAFKA = {"bootstrap.servers": "kafka:9092", "reconnect.backoff.max.ms": 1000}
ERRORS = (OSError, pg8000.native.Error)
CHARGE = "insert into balances select :account, 10, now() {} on conflict (account) do update set cents = balances.cents + 10, updated_at = now()"
NOTE = "insert into payments values (:id) on conflict do nothing"
local = threading.local()


def attempt(statement, **values):
    try:
        local.connection = getattr(local, "connection", None) or pg8000.native.Connection("postgres", host="postgres", password="example-password")
        return local.connection.run(statement, **values)
    except ERRORS:
        local.connection = None
        raise


def sql(statement, **values):
    while True:
        try:
            return attempt(statement, **values)
        except ERRORS:
            time.sleep(0.2)


def sender():
    producer = confluent_kafka.Producer({**KAFKA, "enable.idempotence": True})

    def send(topic, key, value):
        errors = []
        producer.produce(topic, value, key=str(key), on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        return not errors[0]
    return send


def api():
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers["Content-Length"])).decode()
            try:
                attempt("insert into outbox (account, body) values (:account, :body)", account=json.loads(body)["account"], body=body)
                self.send_response_only(201)
            except ERRORS:
                self.send_response_only(503)
            self.end_headers()
    HTTPServer(("", 8080), Handler).serve_forever()


def relay(variant):
    """`postpones` goes on with the next row after an error. `slow` sends five rows a second."""
    send = sender()
    while True:
        for n, account, body in sql("select n, account, body from outbox where not is_sent and due <= now() order by n limit 50"):
            time.sleep(0.2 if variant == "slow" else 0)
            if send("payments", account, json.dumps({**json.loads(body), "n": n})):
                sql("update outbox set is_sent = true where n = :n", n=n)
            elif variant == "postpones":
                sql("update outbox set due = now() + interval '3 s' where n = :n", n=n)
            else:
                break
        time.sleep(0.1)


def reader(group):
    consumer = confluent_kafka.Consumer({**KAFKA, "group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False,
                                         "allow.auto.create.topics": True, "topic.metadata.refresh.interval.ms": 1000})
    consumer.subscribe(["payments"])
    return consumer


def records_of(consumer, seconds=0.1):
    return [record for record in consumer.consume(100, seconds) if not record.error()]


def payments_in(records):
    return [json.loads(record.value()) for record in records if record.value().startswith(b"{")]


def commit(consumer):
    try:
        consumer.commit(asynchronous=False)
    except confluent_kafka.KafkaException as error:
        print(error, flush=True)


def serve(group, work):
    consumer = reader(group)
    while True:
        if records := records_of(consumer):
            work(payments_in(records))
            commit(consumer)


def billing(variant):
    """`once` also keeps an audit log, and rejects every tenth payment."""
    send = sender() if variant == "once" else None

    def work(payments):
        for p in payments:
            if variant == "each":
                sql(f"with noted as ({NOTE}) " + CHARGE.format(""), id=p["id"], account=p["account"])
            elif zlib.crc32(p["id"].encode()) % 10 == 0:
                while not send("declined", p["id"], p["id"]):
                    time.sleep(0.2)
            else:
                sql(f"with noted as ({NOTE} returning id), logged as (insert into audit_log (payment) values (:id)) "
                    + CHARGE.format("from noted"), id=p["id"], account=p["account"])
    serve("billing", work)


def projection():
    def work(payments):
        for p in payments:
            sql("insert into last_payments values (:account, :n, now()) on conflict (account) do update set n = :n, updated_at = now()",
                account=p["account"], n=p["n"])
    serve("projection", work)


def file_away(table, payment):
    time.sleep(random.choice([0.01, 0.05, 0.4]))
    sql(f"insert into {table} values (:id) on conflict do nothing", id=payment["id"])


def pool(variant):
    """Eight workers. With `each`, a record is committed when its worker has finished. With `batch`, the reader commits when all have finished."""
    workers = ThreadPoolExecutor(8)
    if variant == "batch":
        serve("statements", lambda payments: list(workers.map(lambda p: file_away("statements", p), payments)))
    consumer, finished = reader("receipts"), deque()

    def work(record):
        for payment in payments_in([record]):
            file_away("receipts", payment)
        finished.append(record)
    while True:
        for one in records_of(consumer, 0.005):
            workers.submit(work, one)
        while finished:
            consumer.commit(finished.popleft())


{"api": api, "relay": relay, "billing": billing, "projection": projection, "pool": pool}[sys.argv[1]](*sys.argv[2:])
