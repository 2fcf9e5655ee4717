"""api.py postgres|mariadb|mongo [read]: stores each request in an outbox, which a relay empties at once; or reads the topic."""

import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pg8000.dbapi
import pymongo
import pymysql
from confluent_kafka import Consumer, Producer

KAFKA = {"bootstrap.servers": "kafka1:19092"}
stored, lock = threading.Event(), threading.Lock()


def connect():
    if sys.argv[1] == "mariadb":
        return pymysql.connect(host="store", user="shop", password="example-password", database="shop", autocommit=True).cursor()
    connection = pg8000.dbapi.connect("postgres", host="store", password="example-password")
    connection.autocommit = True
    return connection.cursor()


class Table:
    def __init__(self):
        self.cursor = connect()
        self.cursor.execute("create table if not exists outbox (id varchar(64) primary key)")

    def add(self, order):
        self.cursor.execute("insert into outbox values (%s)", [order])

    def orders(self):
        self.cursor.execute("select id from outbox")
        return [row[0] for row in self.cursor.fetchall()]

    def remove(self, order):
        self.cursor.execute("delete from outbox where id = %s", [order])


class Collection:
    def __init__(self):
        self.outbox = pymongo.MongoClient("store", username="root", password="example-password").shop.outbox

    def add(self, order):
        self.outbox.insert_one({"_id": order})

    def orders(self):
        return [document["_id"] for document in self.outbox.find()]

    def remove(self, order):
        self.outbox.delete_one({"_id": order})


Outbox = Collection if sys.argv[1].startswith("mongo") else Table


def relay():
    own, producer = Outbox(), Producer(KAFKA)
    while stored.wait():
        stored.clear()
        for order in own.orders():
            producer.produce("orders", order)
            producer.flush()
            own.remove(order)


def read():
    consumer = Consumer({**KAFKA, "group.id": "billing", "auto.commit.interval.ms": 500, "topic.metadata.refresh.interval.ms": 1000})
    consumer.subscribe(["orders"])
    while True:
        consumer.poll(1)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        with lock:
            db.add(body)
        stored.set()
        self.send_response(201)
        self.end_headers()


if sys.argv[2:] == ["read"]:
    read()
db = Outbox()
threading.Thread(target=relay, daemon=True).start()
ThreadingHTTPServer(("", 8080), Handler).serve_forever()
