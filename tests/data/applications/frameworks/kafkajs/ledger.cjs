/* PUT /ID books an order, once. */
const { mkdirSync, writeFileSync } = require("node:fs");
const { createServer } = require("node:http");
const { basename } = require("node:path");

mkdirSync("/tmp/booked", { recursive: true });
createServer((request, response) => {
	writeFileSync(`/tmp/booked/${basename(request.url)}`, "");
	response.end();
}).listen(8080);
process.on("SIGTERM", () => process.exit(0));
