"""For outside.sh: a server that notes each connection."""

import socket
from pathlib import Path

with socket.create_server(("127.0.0.1", 0)) as server:
    print(server.getsockname()[1], flush=True)
    while True:
        server.accept()[0].close()
        Path("reached").touch()
