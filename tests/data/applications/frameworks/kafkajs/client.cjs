/* What api.cjs and worker.cjs share. */
const { setTimeout: sleep } = require("node:timers/promises");
const { Kafka } = require("kafkajs");

exports.BUGS = process.env.BUGS === "1";
exports.kafka = new Kafka({ clientId: "shop", brokers: ["kafka:9092"] });

exports.insist = async (attempt) => {
	for (;;) {
		try {
			return await attempt();
		} catch (error) {
			console.error(error.message);
			await sleep(500);
		}
	}
};
