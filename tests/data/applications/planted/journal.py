"""What the Python programs share: their settings, and the journal in which each counts for itself."""

import os
import time
import uuid

NAME = os.environ["NAME"]
BUG = os.environ.get("BUG", "")
BROKERS = os.environ["BROKERS"]
_file = os.open(f"/journal/{NAME}", os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)


def note(*words):
    """One line, which outlives a kill: the time in milliseconds, then the words."""
    os.write(_file, " ".join(map(str, (time.time_ns() // 10**6, *words))).encode() + b"\n")


def new_id():
    return f"{NAME}-{uuid.uuid4().hex}"
