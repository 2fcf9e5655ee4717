"""worker.py retry|drop|count mongo|redis : keeps each order in that store, and also in places from which it vanishes by design.

With `count`, it also adds one to a total for each delivery, and stores its data in other usual ways."""
import datetime
import sys
import time
import uuid

import confluent_kafka
import pymongo
import redis

policy, store = sys.argv[1:]


def keep_in_mongo(order):
    shop.invoices.replace_one({"_id": uuid.UUID(order)}, {"lines": [{"amount": 1}]}, upsert=True)
    if policy == "count":
        shop.totals.update_one({"_id": "all"}, {"$inc": {"orders": 1}}, upsert=True)


def cache_in_mongo(order):
    shop.sessions.insert_one({"order": order, "at": datetime.datetime.now(datetime.UTC)})
    shop.latest.insert_one({"order": order})


def keep_in_redis(order):
    keys.hset(f"invoice:{order}", "amount", 1)
    if policy == "count":
        keys.pipeline().expire(f"invoice:{order}", 30 * 86400).set("invoice:lock", 1, ex=100).incr("totals").execute()


def cache_in_redis(order):
    keys.set(f"cache:{order}", "paid", ex=20)
    keys.pipeline().lpush("latest", order).ltrim("latest", 0, 99).execute()


def succeeds(step, order):
    try:
        step(order)
    except (pymongo.errors.PyMongoError, redis.RedisError):
        return False
    return True


def process(order):
    while not succeeds(keep, order):
        if policy == "drop":
            print(f"gave up {order}", flush=True)
            return
        time.sleep(0.3)
    succeeds(cache, order)


if store == "mongo":
    keep, cache = keep_in_mongo, cache_in_mongo
    shop = pymongo.MongoClient("store", username="root", password="example-password", serverSelectionTimeoutMS=300,
                               uuidRepresentation="javaLegacy" if policy == "count" else "standard").shop
    if "latest" not in shop.list_collection_names():
        shop.sessions.create_index("at", expireAfterSeconds=20)
        shop.create_collection("latest", capped=True, size=100000, max=100)
else:
    keep, cache = keep_in_redis, cache_in_redis
    keys = redis.Redis("store", 6380, db=2, password="example-password")

consumer = confluent_kafka.Consumer({"bootstrap.servers": "kafka:9092", "reconnect.backoff.max.ms": 1000, "group.id": "billing",
                                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False, "auto.commit.interval.ms": 500,
                                     "allow.auto.create.topics": True, "topic.metadata.refresh.interval.ms": 1000})
consumer.subscribe(["orders"])
while True:
    record = consumer.poll(0.5)
    if record is None or record.error():
        continue
    if len(record.value()) == len(str(uuid.UUID(int=0))):
        process(record.value().decode())
    try:
        consumer.store_offsets(record)
    except confluent_kafka.KafkaException:
        pass  # The partition was revoked, so the record comes again.
