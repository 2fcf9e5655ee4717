"""desktop.py FOLDER COMMAND... : runs COMMAND as Docker Desktop would meet it. Needs root.

COMMAND runs as the user nobody in a network namespace that has only 127.0.0.1, so no container's address can be reached.
It gets a Docker socket in FOLDER, which leads to this machine's daemon, with Desktop's habits:

- The daemon calls itself Docker Desktop.
- A container without a stop timeout gets one of 1 s.
- Published ports are forwarded from that 127.0.0.1, and containers see these connections come from 192.168.65.1.
"""
import asyncio
import contextlib
import ctypes
import json
import os
import re
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

DAEMON = "/var/run/docker.sock"
HOST_ADDRESS = "192.168.65.1"
NOBODY = 65534
CLONE_NEWNET = 0x40000000


def leave_network():
    """A namespace belongs to a thread, and to the sockets and processes that the thread makes."""
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), "cannot make a network namespace")
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)


laptop = ThreadPoolExecutor(1, initializer=leave_network)
tasks = set()
forwards = {}


async def ask_daemon(path):
    reader, writer = await asyncio.open_unix_connection(DAEMON)
    writer.write(f"GET {path} HTTP/1.0\r\n\r\n".encode())
    await reader.readuntil(b"\r\n\r\n")
    return reader, writer


def kept(coroutine):
    """The event loop holds its tasks only weakly."""
    task = asyncio.create_task(coroutine)
    tasks.add(task)
    task.add_done_callback(tasks.discard)
    return task


async def copy(reader, writer, change=None):
    with contextlib.suppress(OSError):
        while data := await reader.read(65536):
            writer.write(await change(data) if change else data)
            await writer.drain()
        writer.write_eof()


async def forward(port, reader, writer):
    with contextlib.suppress(OSError, KeyError), contextlib.closing(writer):
        inner_reader, inner = await asyncio.open_connection(*forwards[port][1], local_addr=(HOST_ADDRESS, 0))
        with contextlib.closing(inner):
            sending = kept(copy(reader, inner))
            await copy(inner_reader, writer)
            sending.cancel()


def published(containers):
    for container in containers:
        addresses = [n["IPAddress"] for n in container["NetworkSettings"]["Networks"].values() if n["IPAddress"]]
        for port in container["Ports"] or []:
            if addresses and "PublicPort" in port:
                yield port["PublicPort"], (addresses[0], port["PrivatePort"])


async def follow_ports(lock):
    async with lock:
        reader, writer = await ask_daemon("/containers/json")
        with contextlib.closing(writer):
            wanted = dict(published(json.loads(await reader.read())))
        for port in forwards.keys() - wanted.keys():
            forwards.pop(port)[0].close()
        for port, target in wanted.items():
            if port not in forwards:
                listener = laptop.submit(socket.create_server, ("127.0.0.1", port)).result()
                forwards[port] = [await asyncio.start_server(lambda *ends, port=port: kept(forward(port, *ends)), sock=listener), None]
            forwards[port][1] = target


async def follow_events(lock):
    reader, writer = await ask_daemon("/events")
    with contextlib.closing(writer):
        while line := await reader.readline():
            if json.loads(line)["Action"] in ("start", "die", "connect", "disconnect"):
                await follow_ports(lock)


def with_short_stop(head, body):
    container = json.loads(body)
    if container.get("StopTimeout") is None:
        container["StopTimeout"] = 1
    body = json.dumps(container).encode()
    return re.sub(rb"(?i)content-length: *\d+", b"Content-Length: %d" % len(body), head), body


async def pass_requests(reader, daemon, asked):
    """After a request without a length, such as an upgrade, the bytes pass unread."""
    with contextlib.suppress(asyncio.IncompleteReadError, OSError):
        while True:
            head = await reader.readuntil(b"\r\n\r\n")
            asked[0] = head.split(b" ")[1].split(b"?")[0]
            length = re.search(rb"(?i)content-length: *(\d+)", head)
            body = await reader.readexactly(int(length[1])) if length else b""
            if asked[0].endswith(b"/containers/create"):
                head, body = with_short_stop(head, body)
            daemon.write(head + body)
            if re.search(rb"(?i)\n(upgrade|transfer-encoding):", head):
                break
    await copy(reader, daemon)


async def serve_docker(lock, reader, writer):
    asked = [b""]

    async def change(data):
        if re.search(rb"/containers/[^/]+/(re)?start$", asked[0]):
            await follow_ports(lock)
        if asked[0].endswith(b"/info"):
            return re.sub(rb'(?<="OperatingSystem":)"[^"]{14,}"', lambda old: b'"Docker Desktop"'.ljust(len(old[0])), data)
        return data

    daemon_reader, daemon = await asyncio.open_unix_connection(DAEMON)
    with contextlib.closing(writer), contextlib.closing(daemon):
        requests = kept(pass_requests(reader, daemon, asked))
        await copy(daemon_reader, writer, change)
        requests.cancel()


async def main(folder, *command):
    lock, path = asyncio.Lock(), f"{folder}/docker.sock"
    server = await asyncio.start_unix_server(lambda *ends: kept(serve_docker(lock, *ends)), path)
    os.chown(path, NOBODY, NOBODY)
    events = asyncio.create_task(follow_events(lock))
    environment = {**os.environ, "DOCKER_HOST": f"unix://{path}", "HOME": folder, "USER": "nobody"}
    process = laptop.submit(subprocess.Popen, command, env=environment, user=NOBODY, group=NOBODY, extra_groups=[]).result()
    code = await asyncio.to_thread(process.wait)
    events.cancel()
    server.close()
    return code


subprocess.run(["ip", "address", "add", f"{HOST_ADDRESS}/32", "dev", "lo"], check=True)
try:
    sys.exit(asyncio.run(main(*sys.argv[1:])))
finally:
    subprocess.run(["ip", "address", "del", f"{HOST_ADDRESS}/32", "dev", "lo"], check=True)
