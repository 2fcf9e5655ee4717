/* With BUGS=1 it answers before send() has ended, and has no idempotence. */
const { createServer } = require("node:http");
const { json } = require("node:stream/consumers");
const { BUGS, kafka, insist } = require("./client.cjs");

const producer = kafka.producer(BUGS ? {} : { idempotent: true });
const send = (order) => producer.send({ topic: "orders", messages: [{ key: order.id, value: JSON.stringify(order) }] });

/* KafkaJS gives the sequence number of a failed request to the next one. If that has another record, a broker may
 * take it for a repetition, and drop it. So no record is sent before the last one is stored. */
let last = Promise.resolve();
const sendInOrder = (order) => (last = last.then(() => insist(() => send(order))));

async function take(request, response) {
	const order = await json(request).catch(() => null);
	if (!order) return response.writeHead(400).end();
	if (BUGS) send(order).catch((error) => console.error(error.message));
	else await sendInOrder(order);
	response.writeHead(201).end();
}

insist(() => producer.connect()).then(() => createServer(take).listen(8080));
