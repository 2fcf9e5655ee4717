/* What the JavaScript programs share: their client, and the journal in which each counts for itself. */
const fs = require("node:fs");
const { Kafka, logLevel } = require("kafkajs");

const { NAME, BUG, BROKERS } = process.env;

exports.NAME = NAME;
exports.BUG = BUG;
exports.note = (...words) => fs.appendFileSync(`/journal/${NAME}`, `${[Date.now(), ...words].join(" ")}\n`);
exports.connect = (retries) =>
	new Kafka({
		clientId: NAME,
		brokers: BROKERS.split(","),
		logLevel: logLevel.ERROR,
		retry: { retries, maxRetryTime: 1000 },
	});
