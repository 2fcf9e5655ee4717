/* kafkajs: reads invoices. With BUG=never-back its consumer stops when its tries are used up, and the process lives on. */
const { NAME, BUG, note, connect } = require("./journal.cjs");

let hasWorked = false;

async function send({ message }) {
	hasWorked = true;
	note("processed", message.value);
}

async function consume() {
	const consumer = connect(5).consumer({
		groupId: NAME,
		sessionTimeout: 6000,
		heartbeatInterval: 1000,
		maxWaitTimeInMs: 500,
		retry: { retries: 5, maxRetryTime: 1000, restartOnFailure: async () => false },
	});
	const crash = new Promise((resolve) => consumer.on(consumer.events.CRASH, resolve));
	try {
		await consumer.connect();
		await consumer.subscribe({ topic: "invoices", fromBeginning: true });
		await consumer.run({ eachMessage: send });
		await crash;
	} catch (error) {
		console.error(error.message);
	}
	await consumer.disconnect();
}

async function main() {
	setInterval(() => {}, 60000); // as a web server would keep it alive
	do await consume();
	while (BUG !== "never-back" || !hasWorked); // it always gets through the cluster's start
	note("stopped");
}

main();
