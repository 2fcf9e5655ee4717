"""For fence.sh.

`mock LOG PORT`: a server that notes each line that it gets by TCP or UDP. `api`: a service that passes each request on to
$SEND, and first says "download" to $DOWNLOAD. `install`: a download that begins late.
"""

import contextlib
import os
import socket
import socketserver
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def mock(log, port):
    def note(line):
        with open(log, "ab") as file:
            file.write(line)

    class Lines(socketserver.StreamRequestHandler):
        def handle(self):
            with contextlib.suppress(OSError):
                for line in self.rfile:
                    note(line)
                    self.wfile.write(b"ok\n")

    class Datagrams(socketserver.BaseRequestHandler):
        def handle(self):
            note(self.request[0])

    socketserver.ThreadingTCPServer.daemon_threads = socketserver.ThreadingTCPServer.allow_reuse_address = True
    threading.Thread(target=socketserver.UDPServer(("", port), Datagrams).serve_forever, daemon=True).start()
    socketserver.ThreadingTCPServer(("", port), Lines).serve_forever()


def address(text):
    host, port = text.rsplit(":", 1)
    return host, int(port)


def say(to, line):
    with socket.create_connection(address(to), 20) as connection:
        connection.sendall(line)
        assert connection.recv(3) == b"ok\n"


def api():
    if os.environ.get("DOWNLOAD"):
        say(os.environ["DOWNLOAD"], b"download\n")
    how, to = os.environ["HOW"], os.environ["SEND"]
    pool = socket.create_connection(address(to)) if how == "pool" else None

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            try:
                if how == "udp":
                    with socket.socket(type=socket.SOCK_DGRAM) as datagram:
                        datagram.sendto(b"request\n", address(to))
                elif how == "pool":
                    pool.sendall(b"request\n")
                elif how == "impatient":
                    socket.create_connection(address(to), 0.05).sendall(b"request\n")
                else:
                    say(to, b"request\n")
            except OSError:
                if how == "impatient":
                    os._exit(1)
            self.send_response_only(200)
            self.end_headers()

    ThreadingHTTPServer(("", 8080), Handler).serve_forever()


def install():
    while not os.path.exists("/signals/go"):
        time.sleep(0.1)
    say(os.environ["DOWNLOAD"], b"package\n")


if __name__ == "__main__":
    if sys.argv[1] == "mock":
        mock(sys.argv[2], int(sys.argv[3]))
    else:
        {"api": api, "install": install}[sys.argv[1]]()
