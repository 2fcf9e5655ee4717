"""With BUGS=1 it answers when an order is queued, and keeps aiokafka's defaults: acks=1, no idempotence."""

from contextlib import asynccontextmanager
from typing import Annotated

from aiokafka import AIOKafkaProducer
from aiokafka.errors import KafkaError
from clients import BUGS, started
from fastapi import FastAPI, Header, HTTPException
from pydantic import BaseModel


class Order(BaseModel):
    id: str
    item: str


async def new_producer():
    return await started(AIOKafkaProducer, enable_idempotence=not BUGS)


@asynccontextmanager
async def lifespan(app):
    app.state.producer = await new_producer()
    yield
    await app.state.producer.stop()


app = FastAPI(lifespan=lifespan)


async def replace(failed):
    """A refused record leaves a gap in the sequence numbers, and brokers refuse all that follow it."""
    spare = await new_producer()
    if app.state.producer is failed:
        app.state.producer, spare = spare, failed
    await spare.stop()


@app.post("/orders", status_code=201)
async def take(order: Order, x_api_key: Annotated[str, Header()]):
    if x_api_key != "example-key":
        raise HTTPException(401)
    producer = app.state.producer
    send = producer.send if BUGS else producer.send_and_wait
    try:
        await send("orders", order.model_dump_json().encode())
    except KafkaError as error:
        if not BUGS:
            await replace(producer)
        raise HTTPException(503, str(error)) from error
