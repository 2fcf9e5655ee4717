/* app.cjs api|billing : the careful application with KafkaJS. */
const { once } = require("node:events");
const { createServer } = require("node:http");
const { buffer } = require("node:stream/consumers");
const { setTimeout: sleep } = require("node:timers/promises");
const { Kafka, Partitioners } = require("kafkajs");
const { Pool } = require("pg");

const role = process.argv[2];
const kafka = new Kafka({ clientId: role, brokers: process.env.BROKERS.split(",") });
/* It waits for all replicas by default. The manual calls `idempotent` experimental, so the table drops the duplicates. */
const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
const send = (topic, key, value) => producer.send({ topic, messages: [{ key, value }] });

let isStopping = false;
const stopped = once(process, "SIGTERM").then(() => (isStopping = true));

function end(error) {
	console.error("the client cannot go on:", error);
	process.exit(1);
}

/* Tries until it succeeds, or throws at the shutdown. */
async function insist(attempt, meanwhile) {
	for (;;) {
		try {
			return await attempt();
		} catch (error) {
			if (isStopping) throw error;
			console.warn(`trying again: ${error.message}`);
		}
		await sleep(1000);
		await meanwhile?.();
	}
}

/* null if it is no order. */
function idOf(order) {
	try {
		return JSON.parse(order).id.match(/^[ -~]{1,200}$/)[0];
	} catch {
		return null;
	}
}

async function take(request) {
	try {
		const order = await buffer(request);
		const id = idOf(order);
		if (!id) return 400;
		await send("orders", id, order);
		return 201;
	} catch (error) {
		console.warn(`order refused: ${error.message}`);
		return 503;
	}
}

async function api() {
	const server = createServer(async (request, response) => {
		const status = await take(request);
		response.writeHead(status, isStopping ? { Connection: "close" } : {}).end();
	}).listen(8080);
	await stopped;
	server.close();
	server.closeIdleConnections();
	await once(server, "close");
}

async function billing() {
	const database = new Pool();
	database.on("error", (error) => console.warn(`idle connection lost: ${error.message}`));

	function handle({ key, value }) {
		const id = idOf(value);
		return id ? database.query("insert into invoices values ($1) on conflict do nothing", [id]) : send("orders.dlq", key, value);
	}

	const consumer = kafka.consumer({ groupId: "billing" });
	/* KafkaJS restarts the consumer after a retriable error, and leaves the others to the application. */
	consumer.on(consumer.events.CRASH, ({ payload }) => {
		if (!payload.restart && !isStopping) end(payload.error);
	});
	await insist(() => consumer.connect());
	await insist(() => consumer.subscribe({ topics: ["orders"], fromBeginning: true }));
	/* An offset is committed only after eachMessage has returned. */
	await consumer.run({ eachMessage: ({ message, heartbeat }) => insist(() => handle(message), heartbeat) });
	await stopped;
	await consumer.disconnect();
	await database.end();
}

async function main() {
	await insist(() => producer.connect());
	await { api, billing }[role]();
	await producer.disconnect();
	process.exit(0);
}

main().catch(end);
