/* PUT /ID books an order, once. */
const { mkdirSync, writeFileSync } = require("node:fs");
const { createServer } = require("node:http");
const { basename } = require("node:path");

mkdirSync("/tmp/booked", { recursive: true });
const server = createServer((request, response) => {
	writeFileSync(`/tmp/booked/${basename(request.url)}`, "");
	response.end();
}).listen(8080);
/* Like a database, it refuses connections while it shuts down. Once its container is gone, TCP may wait for its return. */
process.on("SIGTERM", () => {
	server.close();
	server.closeAllConnections();
	setTimeout(process.exit, 1000, 0);
});
