import asyncio
import threading
import time
import uuid

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from aiokafka.errors import KafkaError
from common import BROKERS, CURED, NAME, TICKS, insist, later, serve, work

safe = CURED or TICKS
settings = {"acks": "all", "enable_idempotence": True} if safe else {}
loop = asyncio.new_event_loop()
threading.Thread(target=loop.run_forever, daemon=True).start()


def run(coroutine):
    return asyncio.run_coroutine_threadsafe(coroutine, loop).result()


async def started(kind, *topics, **settings):
    while True:
        client = kind(*topics, bootstrap_servers=BROKERS, request_timeout_ms=10000, **settings)
        try:
            await client.start()
            return client
        except KafkaError:
            await client.stop()
            await asyncio.sleep(0.5)


async def send(value):
    global producer
    used = producer
    try:
        await (used.send_and_wait if safe else used.send)(NAME, value, value)
    except KafkaError:
        if CURED:
            spare = await started(AIOKafkaProducer, **settings)
            if producer is used:
                producer, spare = spare, used
            await spare.stop()
        raise


async def read():
    async for record in consumer:
        done = later(work, record.value, record.timestamp)
        if CURED:
            await asyncio.wrap_future(done)
            await consumer.commit()


producer = run(started(AIOKafkaProducer, **settings))
while TICKS:
    insist(lambda: run(send(uuid.uuid4().bytes)), KafkaError if CURED else ())
    time.sleep(0.5)
serve(lambda value: run(send(value)), KafkaError)
group = {"group_id": NAME, "auto_offset_reset": "earliest", "session_timeout_ms": 6000, "heartbeat_interval_ms": 1000}
consumer = run(started(AIOKafkaConsumer, NAME, **group, enable_auto_commit=not CURED, auto_commit_interval_ms=300))
insist(lambda: run(read()), KafkaError)
