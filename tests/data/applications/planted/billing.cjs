/* kafkajs: writes 5 invoices a second, and tries until each is stored. BUG=no-idempotence does so without idempotence. */
const { randomUUID } = require("node:crypto");
const { setTimeout: sleep } = require("node:timers/promises");
const { Partitioners } = require("kafkajs");
const { NAME, BUG, note, connect } = require("./journal.cjs");

/* kafkajs asks for a producer id only six times, whatever `retry` says. */
async function connectPatiently(producer) {
	for (;;) {
		try {
			return await producer.connect();
		} catch (error) {
			console.error(error.message);
			await sleep(500);
		}
	}
}

async function main() {
	const retry = { retries: Number.MAX_SAFE_INTEGER, maxRetryTime: 1000 };
	const producer = connect(retry.retries).producer({
		idempotent: BUG !== "no-idempotence",
		maxInFlightRequests: 1,
		createPartitioner: Partitioners.DefaultPartitioner,
		retry,
	});
	await connectPatiently(producer);
	for (let count = 0; ; count++) {
		const value = `${NAME}-${randomUUID()}`;
		note("sent", value);
		/* Without a key or a partition, kafkajs tries again in another partition, where idempotence does not help. */
		const [at] = await producer.send({ topic: "invoices", messages: [{ value, partition: count % 3 }] });
		note("acked", value, at.partition, at.baseOffset);
		await sleep(200);
	}
}

main();
