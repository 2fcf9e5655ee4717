"""What api.py and worker.py share."""

import asyncio
import os
import sys

from aiokafka.errors import KafkaError

BUGS = os.environ.get("BUGS") == "1"


async def started(kind, *topics, **settings):
    while True:
        client = kind(*topics, bootstrap_servers="kafka:9092", **settings)
        try:
            await client.start()
            return client
        except KafkaError as error:
            print(error, file=sys.stderr)
            await client.stop()
            await asyncio.sleep(1)
