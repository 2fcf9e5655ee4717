"""archive_server.py FOLDER PEM LOG : serves a folder on 127.0.0.1, without and with TLS, and prints the two ports."""
import functools
import http.server
import ssl
import sys
import threading

FOLDER, PEM, LOG = sys.argv[1:]


class Handler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, format: str, *args: object) -> None:
        with open(LOG, "a", encoding="utf-8") as log:
            print(format % args, file=log)


def listen() -> http.server.HTTPServer:
    return http.server.HTTPServer(("127.0.0.1", 0), functools.partial(Handler, directory=FOLDER))


plain, secure = listen(), listen()
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(PEM)
secure.socket = context.wrap_socket(secure.socket, server_side=True)
print(plain.server_port, secure.server_port, flush=True)
threading.Thread(target=secure.serve_forever, daemon=True).start()
plain.serve_forever()
