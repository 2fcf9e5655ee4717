const { randomUUID } = require("node:crypto");
const { appendFileSync } = require("node:fs");
const { createServer } = require("node:http");
const { text } = require("node:stream/consumers");
const { setTimeout: sleep } = require("node:timers/promises");
const { Kafka } = require("kafkajs");

const { NAME, BROKERS } = process.env;
const CURED = process.env.CURED === "1";
const TICKS = process.env.ROLE === "ticks";
const safe = CURED || TICKS;
const kafka = new Kafka({ brokers: BROKERS.split(","), retry: { maxRetryTime: 1000 } });
const producer = kafka.producer({ idempotent: safe });
const send = (value) => producer.send({ topic: NAME, acks: safe ? -1 : 1, messages: [{ key: value, value }] });

async function insist(attempt) {
	for (;;) {
		try {
			return await attempt();
		} catch (error) {
			console.error(error.message);
			await sleep(500);
		}
	}
}

let last = Promise.resolve();
const sendInOrder = (value) => (last = last.then(() => insist(() => send(value))));

async function take(request, response) {
	const value = await text(request);
	if (CURED) await sendInOrder(value);
	else send(value).catch(() => {});
	response.end();
}

async function work({ value, timestamp }) {
	await sleep(Math.max(0, Number(timestamp) + 2000 - Date.now()));
	appendFileSync(`/stored/${NAME}`, `${value}\n`);
}

async function eachMessage({ message }) {
	if (CURED) await work(message);
	else work(message);
}

async function main() {
	await insist(() => producer.connect());
	while (TICKS) {
		await (CURED ? sendInOrder : send)(randomUUID());
		await sleep(500);
	}
	createServer(take).listen(8080);
	const consumer = kafka.consumer({ groupId: NAME, sessionTimeout: 6000, heartbeatInterval: 1000, maxWaitTimeInMs: 500 });
	const start = async () => {
		await consumer.connect();
		await consumer.subscribe({ topic: NAME, fromBeginning: true });
		await consumer.run({ eachMessage });
	};
	consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || setTimeout(insist, 500, start));
	await insist(start);
}

main();
