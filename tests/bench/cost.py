#!/usr/bin/env python3
"""What a scenario costs the machine: cost.py SCENARIO...

Runs each scenario once and asks the Docker engine for the CPU time and memory of its nodes meanwhile. CPU time does
not grow when other programs wait for the same processors, so the figures hold on a busy machine, too.
PROJECT names the cluster, KCHAOS the program, KEEP a folder for the run directories.
"""
import http.client
import json
import os
import socket
import subprocess
import sys
import tempfile
import time

KCHAOS = os.environ.get("KCHAOS", "build/release/kchaos")
PROJECT = os.environ.get("PROJECT", f"cost-{os.getpid()}")


class Engine(http.client.HTTPConnection):
    def connect(self):
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.connect("/var/run/docker.sock")


def ask(path):
    """None: a node that is just being removed has no figures."""
    engine = Engine("engine", timeout=20)
    try:
        engine.request("GET", path)
        reply = engine.getresponse()
        return json.loads(reply.read()) if reply.status == 200 else None
    except (ValueError, OSError, http.client.HTTPException):
        return None
    finally:
        engine.close()


def sample():
    """CPU seconds so far and MiB in use, of each running node."""
    label = json.dumps({"label": [f"com.docker.compose.project={PROJECT}"]})
    nodes = {}
    for c in ask("/containers/json?filters=" + label.replace(" ", "%20").replace('"', "%22")) or []:
        if "com.docker.compose.service" not in c["Labels"]:
            continue
        s = ask(f"/containers/{c['Id']}/stats?stream=false&one-shot=true")
        if s and s["memory_stats"].get("usage"):
            cache = s["memory_stats"]["stats"].get("inactive_file", s["memory_stats"]["stats"].get("total_inactive_file", 0))
            nodes[c["Id"]] = (s["cpu_stats"]["cpu_usage"]["total_usage"] / 1e9, (s["memory_stats"]["usage"] - cache) / 2**20)
    return nodes


def measure(scenario, into):
    run = subprocess.Popen([KCHAOS, "run", "-q", "--project", PROJECT, "-o", into, scenario])
    samples = []
    while run.poll() is None:
        samples.append((time.time(), sample()))
        time.sleep(0.3)
    return run.returncode, samples


def at(samples, when):
    return min(samples, key=lambda s: abs(s[0] - when))


def events(into, name):
    with open(os.path.join(into, name), encoding="utf-8") as lines:
        return [json.loads(line) for line in lines]


def row(scenario, into):
    code, samples = measure(scenario, into)
    name = os.path.basename(scenario).removesuffix(".yaml")
    with open(os.path.join(into, "run.json"), encoding="utf-8") as text:
        start = json.load(text)["wall_start_ns"] / 1e9
    told = events(into, "events.jsonl")
    wall = lambda e: start + e["t"] / 1e9
    ready = next((e for e in told if e["event"] == "run" and e.get("text") == "ready"), None)
    phases = [e for e in told if e["event"] == "phase"]
    if not ready or len(phases) < 2:
        return f"| {name} | exit code {code}: no phase |"
    up = at(samples, wall(ready))[1]
    (t0, a), (t1, b) = at(samples, wall(phases[0])), at(samples, wall(phases[1]))
    nodes = sum(b[c][0] - a[c][0] for c in b if c in a) / (t1 - t0)
    own = [e for e in events(into, "instrument.jsonl")
           if e["event"] == "instrument" and phases[0]["t"] <= e["t"] <= phases[1]["t"]]
    ours = (own[-1]["cpu_ns"] - own[0]["cpu_ns"]) / (own[-1]["t"] - own[0]["t"])
    most = max(sum(m for _, m in s.values()) for _, s in samples)
    return (f"| {name} | {sum(c for c, _ in up.values()):.1f} s | {100 * nodes:.0f} % | {100 * ours:.1f} % | {most:.0f} MiB |"
            f" exit code {code}")


print("| scenario | CPU time until ready | nodes, of a core | kchaos, of a core | memory of all nodes |")
print("| --- | --- | --- | --- | --- |")
with tempfile.TemporaryDirectory() as work:
    for scenario in sys.argv[1:]:
        print(row(scenario, os.path.join(os.environ.get("KEEP", work), os.path.basename(scenario).removesuffix(".yaml"))), flush=True)
