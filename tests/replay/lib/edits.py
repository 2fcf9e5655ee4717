"""A copy of a kept run, and small edits of what it has recorded. Times are seconds on the clock of the run."""
import json
import re
import struct
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

Event = dict[str, Any]

PRODUCE, FETCH, JOIN_GROUP = 0, 1, 11
# Stages beyond the path, as in model/run/ledger.h.
BESIDE, UNCOMMITTED, MARKED_FAILED = 100, 200, 210
ARRIVED = struct.Struct("<IIHH")
LEDGER_HEADER = 16
NOTES = "capture/notes.jsonl"


def ns(seconds: float) -> int:
    return round(seconds * 1e9)


class Edited:
    """Each edit is written at once. The recorded lengths of the files go, or an edit would count as a cut."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.header = json.loads((folder / "run.json").read_bytes())
        self.write("events.jsonl", re.sub(rb',"files":\[.*?\]', b"", (folder / "events.jsonl").read_bytes()))

    def write(self, name: str, data: bytes) -> None:
        """The copy may consist of links."""
        (self.folder / name).unlink(missing_ok=True)
        (self.folder / name).write_bytes(data)

    def lines(self, name: str) -> list[Event]:
        return [json.loads(line) for line in (self.folder / name).read_bytes().splitlines()]

    def write_lines(self, name: str, lines: Iterable[Event]) -> None:
        self.write(name, "".join(json.dumps(line) + "\n" for line in lines).encode())

    def add(self, name: str, *events: Event) -> None:
        self.write_lines(name, sorted([*self.lines(name), *events], key=lambda event: event.get("t", 0)))

    def change(self, name: str, fits: Callable[[Event], bool], **members: Any) -> None:
        self.write_lines(name, [line | members if fits(line) else line for line in self.lines(name)])

    def remove(self, name: str, fits: Callable[[Event], bool]) -> None:
        self.write_lines(name, [line for line in self.lines(name) if not fits(line)])

    def change_header(self, part: Event, **members: Any) -> None:
        """`part` is an object in `header`."""
        part.update(members)
        self.write("run.json", json.dumps(self.header).encode())

    # ---- processes ----

    def service(self, name: str) -> int:
        """Its id. A service that the run does not have is added."""
        topology = self.header["topology"]
        known = {service["name"]: service["id"] for service in topology["companions"]}
        if name not in known:
            known[name] = min(known.values()) - 1
            self.change_header(topology, companions=[*topology["companions"], topology["companions"][0] | {"name": name, "id": known[name]}])
            self.add_engine_event(name, "start", 10)
        return known[name]

    def add_engine_event(self, service: str, what: str, at: float, exit_code: int = -1, **members: Any) -> None:
        self.add("engine.jsonl", {"t": ns(at), "event": "engine", "node": self.service(service), "what": what, "exit_code": exit_code, **members})

    def set_log(self, service: str, at: float, line: str) -> None:
        self.write(f"logs/{service}.log", f"+{at:.9f} err {line}\n".encode())

    def add_exit(self, service: str, at: float, code: int = 1, restarts: bool = False) -> None:
        self.add_engine_event(service, "die", at, code)
        self.set_log(service, at - 0.1, "good bye")
        if restarts:
            self.add_engine_event(service, "start", at + 1)

    def add_action(self, kind: str, node: int, phase: int, at: float, action: int = 99) -> None:
        self.add("events.jsonl", *({"t": ns(at) + i, "event": "action", "phase": phase, "action": action, "kind": kind, "step": step,
                                    "node": node if step == "effective" else -1, "nodes": [node], "text": ""}
                                   for i, step in enumerate(("requested", "effective", "done"))))

    # ---- captured clients ----

    def add_notes(self, *notes: Event) -> None:
        self.write_lines(NOTES, [*self.lines(NOTES), *notes])

    def add_client(self, service: str, name: str, request: int, *served: tuple[float, float], node: int = 2, asks_until: float = 0) -> int:
        """A client with one connection, whose number it returns. Its requests succeed in the times `served`."""
        self.service(service)
        own = {"connection": 1 + max(note.get("connection", 0) for note in self.lines(NOTES)), "at_ns": ns(served[0][0] if served else 15)}
        last = ns(asks_until or served[-1][1])
        self.add_notes(own | {"kind": "connection", "node": node, "value": 1, "service": service, "name": name},
                       own | {"kind": "version", "request": request, "value": 11},
                       *(own | {"kind": "served", "request": request, "at_ns": ns(a), "until_ns": ns(b), "count": 1} for a, b in served),
                       own | {"kind": "closed", "at_ns": last, "until_ns": last})
        return own["connection"]

    def add_writer(self, service: str, name: str, *served: tuple[float, float], **more: Any) -> int:
        return self.add_client(service, name, PRODUCE, *served, **more)

    def add_reader(self, service: str, name: str, *served: tuple[float, float], topic: str = "orders", group: str = "", **more: Any) -> int:
        own = {"connection": self.add_client(service, name, FETCH, *served, **more), "at_ns": ns(served[0][0])}
        topics = {note["name"]: note["topic"] for note in self.lines(NOTES) if note["kind"] == "topic"}
        number = topics.get(topic, max(topics.values()) + 1)
        self.add_notes({"kind": "topic", "topic": number, "name": topic}, own | {"kind": "reads", "topic": number})
        if group:
            self.add_notes(own | {"kind": "join", "request": JOIN_GROUP, "value": 6000, "other": 300000, "name": group})
        return own["connection"]

    # ---- the ids of the first workload ----

    @property
    def workload(self) -> Event:
        return self.header["plan"]["workloads"][0]

    def change_stage(self, stage: int, **members: Any) -> None:
        self.change_header(self.workload["arrives"][stage], **members)

    def change_reading(self, stage: int, **members: Any) -> None:
        """What the last reading of a stage has found."""
        self.change("events.jsonl", lambda event: event["event"] == "arrival" and event["stage"] == stage, **members)

    def add_topic_beside(self, topic: str, **members: Any) -> None:
        last = [event for event in self.lines("events.jsonl") if event["event"] == "arrival"][-1]
        self.add("events.jsonl", last | {"stage": BESIDE, "topic": topic, "read": 1, **members})

    def id_rows(self) -> list[tuple[int, ...]]:
        return list(ARRIVED.iter_unpack((self.folder / "settle/arrived").read_bytes()[LEDGER_HEADER:]))

    def write_id_rows(self, rows: Iterable[tuple[int, ...]]) -> None:
        head = (self.folder / "settle/arrived").read_bytes()[:LEDGER_HEADER]
        self.write("settle/arrived", head + b"".join(ARRIVED.pack(*row) for row in rows))

    def ids(self, stage: int) -> list[int]:
        return sorted(seq for seq, count, workload, at in self.id_rows() if count and (workload, at) == (0, stage))

    def drop_ids(self, ids: Iterable[int], *stages: int) -> None:
        gone = set(ids)
        self.write_id_rows([(seq, 0 if seq in gone and not workload and at in stages else count, workload, at)
                            for seq, count, workload, at in self.id_rows()])

    def add_ids(self, ids: Iterable[int], stage: int) -> None:
        self.write_id_rows([*self.id_rows(), *((seq, 1, 0, stage) for seq in ids)])
