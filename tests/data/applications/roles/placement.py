"""placement.py RUN OFFSETS_PARTITIONS: where the roles were when the phase 'a write waits' began, by the observer's records.

Prints the coordinator's place after the controller (0, 1 or 2), and the number of nodes that were frozen then, and killed in the next phase.
"""

import json
import re
import sys
from pathlib import Path

run = Path(sys.argv[1])


def events(name):
    return [json.loads(line) for line in (run / name).read_text().splitlines()]


def offsets_partition(group):
    code = 0
    for letter in group:  # Java's String.hashCode()
        code = (31 * code + ord(letter)) % 2**32
    return min(code, 2**32 - code) % int(sys.argv[2])


phase = [p["name"] for p in json.loads((run / "run.json").read_text())["plan"]["phases"]].index("a write waits")
wanted = {("pause", "requested", phase), ("kill", "requested", phase + 1)}
faults = [e for e in events("events.jsonl") if (e.get("kind"), e.get("step"), e.get("phase")) in wanted]
before = [e for e in events("observer.jsonl") if e["t"] < faults[0]["t"]]
partition = offsets_partition(re.search(r"of group ([\w-]+)", faults[0]["text"])[1])
controller = max((e for e in before if e["event"] == "claim" and e["leads"]), key=lambda e: e["epoch"])["node"]
states = [e for e in before if (e["event"], e.get("topic"), e.get("partition")) == ("partition", "__consumer_offsets", partition)]
coordinator = max(states, key=lambda e: e["epoch"])["leader"]
print((coordinator - controller) % 3, *(len(fault["nodes"]) for fault in faults))
