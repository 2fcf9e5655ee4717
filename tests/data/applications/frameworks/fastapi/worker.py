"""With BUGS=1 it commits while the orders are still being packed in the background."""

import asyncio
import json
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import pymysql
from aiokafka import AIOKafkaConsumer
from aiokafka.errors import KafkaError
from clients import BUGS, started

PACKING_S = 0.7
DATABASE = {"host": "db", "user": "shop", "password": "example-password", "database": "shop", "ssl_disabled": True}


def parse(records):
    for record in records:
        try:
            order = json.loads(record.value)
            yield order["id"], order["item"]
        except (ValueError, KeyError, TypeError):
            print("no order at offset", record.offset, file=sys.stderr)


def pack(orders):
    time.sleep(PACKING_S)
    while True:
        try:
            with pymysql.connect(**DATABASE, autocommit=True) as database:
                return database.cursor().executemany("insert ignore into orders values (%s, %s)", orders)
        except pymysql.Error as error:
            print(error, file=sys.stderr)
            time.sleep(0.5)


async def main():
    packers = ThreadPoolExecutor(32)
    consumer = await started(
        AIOKafkaConsumer, "orders", group_id="worker", auto_offset_reset="earliest", enable_auto_commit=False
    )
    while True:
        try:
            for records in (await consumer.getmany(timeout_ms=1000)).values():
                packed = packers.submit(pack, list(parse(records)))
                if not BUGS:
                    await asyncio.wrap_future(packed)
            await consumer.commit()
        except KafkaError as error:
            print(error, file=sys.stderr)
            await asyncio.sleep(0.5)


asyncio.run(main())
