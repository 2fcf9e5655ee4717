"""Has no bug: notes what the topics really hold, from their beginning, for counts that do not come from kchaos."""

from confluent_kafka import OFFSET_BEGINNING, Consumer, TopicPartition
from journal import BROKERS, NAME, note

TOPICS = ("orders", "readings", "prices", "invoices", "stock")
consumer = Consumer(
    {
        "bootstrap.servers": BROKERS,
        "client.id": NAME,
        "group.id": NAME,
        "enable.auto.commit": False,
        "reconnect.backoff.max.ms": 1000,
    }
)
consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING) for topic in TOPICS for partition in range(3)])
while True:
    record = consumer.poll(1)
    if record is not None and not record.error():
        note("stored", record.value().decode(), record.partition(), record.offset(), record.topic())
