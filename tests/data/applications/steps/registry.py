"""Two calls of Confluent's Schema Registry: POST /subjects/NAME/versions and GET /schemas/ids/N."""
import json
from http.server import BaseHTTPRequestHandler, HTTPServer

schemas = []


class Handler(BaseHTTPRequestHandler):
    def answer(self, **fields):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(fields).encode())

    def do_GET(self):
        self.answer(schema=schemas[int(self.path.rpartition("/")[2]) - 1])

    def do_POST(self):
        schemas.append(json.loads(self.rfile.read(int(self.headers["Content-Length"])))["schema"])
        self.answer(id=len(schemas))


HTTPServer(("", 8081), Handler).serve_forever()
