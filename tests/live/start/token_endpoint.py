#!/usr/bin/env python3
"""token_endpoint.py serve PEM : an OIDC token endpoint with TLS on 127.0.0.1; prints its port, then a line for each token.
token_endpoint.py SECONDS : prints a token that is valid for so long.

The tokens are unsigned, for the user "restarts". The client is "ops" with the secret "client-secret".
"""
import base64
import json
import ssl
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer


def token(seconds):
    now = int(time.time())
    parts = ({"alg": "none"}, {"sub": "restarts", "iat": now - 1000, "exp": now + seconds})
    return "".join(base64.urlsafe_b64encode(json.dumps(p).encode()).decode().rstrip("=") + "." for p in parts)


class Endpoint(BaseHTTPRequestHandler):
    def do_POST(self):
        form = self.rfile.read(int(self.headers["Content-Length"]))
        login = "Basic " + base64.b64encode(b"ops:client-secret").decode()
        known = self.headers["Authorization"] == login and form == b"grant_type=client_credentials"
        body = json.dumps({"access_token": token(600), "expires_in": 600} if known else {"error": "invalid_client"}).encode()
        if known:
            print("token", flush=True)
        self.send_response(200 if known else 401)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


if sys.argv[1] == "serve":
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(sys.argv[2])
    server = HTTPServer(("127.0.0.1", 0), Endpoint)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    print(server.server_address[1], flush=True)
    server.serve_forever()
else:
    print(token(int(sys.argv[1])))
