import os
import sys
from concurrent.futures import Future

from common import BROKERS, CURED, NAME, insist, later, serve, work
from confluent_kafka import Consumer, KafkaException, Producer

shared = {"bootstrap.servers": BROKERS, "reconnect.backoff.max.ms": 1000}
producer = Producer(shared | ({"acks": "all", "enable.idempotence": True} if CURED else {"acks": 1}))
group = {"group.id": NAME, "auto.offset.reset": "earliest", "session.timeout.ms": 6000, "heartbeat.interval.ms": 1000}
consumer = Consumer(shared | group | {"enable.auto.commit": not CURED, "auto.commit.interval.ms": 300})


def send(value):
    if not CURED:
        producer.produce(NAME, value, value)
        return
    failure = Future()
    producer.produce(NAME, value, value, on_delivery=lambda error, _: failure.set_result(error))
    try:
        while not failure.done():
            producer.flush(0.1)
    except KafkaException as error:  # After a fatal error, librdkafka's manual says to terminate.
        print(error, file=sys.stderr)
        os._exit(1)
    if failure.result():
        raise KafkaException(failure.result())


def read():
    while True:
        message = consumer.poll()
        if message.error():
            raise KafkaException(message.error())
        done = later(work, message.value(), message.timestamp()[1])
        if CURED:
            done.result()
            consumer.commit(message)


serve(send, KafkaException)
consumer.subscribe([NAME])
insist(read, KafkaException)
