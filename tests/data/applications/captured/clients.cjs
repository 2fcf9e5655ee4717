/* A producer and a consumer of kafkajs with one client id. Its retries have new timestamps and other partitions. */
const fs = require("node:fs");
const { setTimeout: sleep } = require("node:timers/promises");
const { CompressionTypes, Kafka, logLevel } = require("kafkajs");

async function main() {
	while (!fs.existsSync("/journal/go")) await sleep(200);
	const retry = { retries: 1000, maxRetryTime: 1000 };
	const kafka = new Kafka({ clientId: "node", brokers: process.env.BROKERS.split(","), retry, logLevel: logLevel.NOTHING });
	const consumer = kafka.consumer({ groupId: "node", sessionTimeout: 12000 });
	const producer = kafka.producer();
	const acknowledged = [];
	await Promise.all([producer.connect(), consumer.connect()]);
	await consumer.subscribe({ topic: "stamped" });
	consumer.run({ eachMessage: async () => {} });
	// One record in each call: with several, kafkajs itself may leave one out when it tries again.
	for (let n = 0; !fs.existsSync("/journal/stop"); n++) {
		const value = `node:${n}`;
		await producer.send({ topic: "shared", compression: CompressionTypes.GZIP, messages: [{ value }] });
		acknowledged.push(value);
		await sleep(100);
	}
	fs.writeFileSync("/journal/node.acknowledged", `${acknowledged.join("\n")}\n`);
}

main();
