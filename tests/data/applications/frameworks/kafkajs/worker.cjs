/* An error of the ledger ends the consumer, and KafkaJS does not restart it. With BUGS=1 the process then ends, too. */
const { BUGS, kafka, insist } = require("./client.cjs");

async function book({ message }) {
	let id;
	try {
		id = JSON.parse(message.value).id;
	} catch {
		return console.error(`no order at offset ${message.offset}`);
	}
	await (await fetch(`http://ledger:8080/${id}`, { method: "PUT" })).text();
}

const consumer = kafka.consumer({ groupId: "worker" });

async function start() {
	await consumer.connect();
	await consumer.subscribe({ topic: "orders", fromBeginning: true });
	await consumer.run({ eachMessage: book });
}

consumer.on(consumer.events.CRASH, ({ payload }) => {
	if (payload.restart) return;
	if (BUGS) process.exit(1);
	setTimeout(insist, 500, start);
});
insist(start);
