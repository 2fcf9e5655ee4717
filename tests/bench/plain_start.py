#!/usr/bin/env python3
"""plain_start.py IMAGE [NAME=VALUE...]: prints the seconds in which Docker alone starts the nodes of combined-3.yaml.

The time ends when each node has logged its start, which it does once it is unfenced. Then the nodes are removed.
NAME=VALUE replaces a variable in their environment.
"""

import os
import re
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import yaml  # type: ignore[import-untyped]

COMPOSE = Path(__file__).resolve().parents[2] / "compose/combined-3.yaml"
NETWORK = f"bench-{os.getpid()}"
LABEL = "--label=io.kchaos.test=bench"
PATIENCE_S = 300


def docker(*arguments: str, check: bool = True) -> None:
    subprocess.run(["docker", *arguments], stdout=subprocess.DEVNULL, check=check)


def read_nodes(changes: dict[str, str]) -> dict[str, list[str]]:
    """The options of `docker run` for each container. Variables have their defaults, and Docker chooses the ports."""
    services = yaml.safe_load(re.sub(r"\$\{\w+:-([^}]*)\}", r"\1", COMPOSE.read_text()))["services"]
    return {
        f"{NETWORK}-{name}": [
            f"--hostname={name}",
            f"--network-alias={name}",
            *(f"--publish=127.0.0.1::{port.split(':')[-1]}" for port in service["ports"]),
            *(f"--env={key}={value}" for key, value in (service["environment"] | changes).items()),
        ]
        for name, service in services.items()
    }


def await_start(container: str) -> None:
    follow = ["timeout", str(PATIENCE_S), "docker", "logs", "--follow", container]
    with subprocess.Popen(follow, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as logs:
        try:
            if not any(b"Kafka Server started" in line for line in logs.stdout or ()):
                sys.exit(f"plain_start.py: {container} did not start")
        finally:
            logs.terminate()


def start_seconds(image: str, nodes: dict[str, list[str]]) -> float:
    def run(container: str) -> None:
        docker("run", "--detach", LABEL, f"--name={container}", f"--network={NETWORK}", *nodes[container], image)

    began = time.monotonic()
    docker("network", "create", LABEL, NETWORK)
    try:
        with ThreadPoolExecutor() as pool:
            list(pool.map(run, nodes))
        for container in nodes:
            await_start(container)
        return time.monotonic() - began
    finally:
        docker("rm", "--force", "--volumes", *nodes, check=False)
        docker("network", "rm", NETWORK)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    variables = dict(argument.split("=", 1) for argument in sys.argv[2:])
    print(f"{start_seconds(sys.argv[1], read_nodes(variables)):.2f}")
