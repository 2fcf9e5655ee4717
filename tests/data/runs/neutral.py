#!/usr/bin/env python3
"""neutral.py RUN CHECKOUT... : takes the path of the checkout out of the files of a run.

In run.json the paths become relative. A run has recorded the lengths of its other files, so there the path becomes one of
the same length, such as /xxxx/xxxxxx. A file that changes loses its checksum.
"""
import re
import sys
from pathlib import Path


def neutral(content: bytes, checkout: bytes, may_shrink: bool) -> bytes:
    path = rb"(?<![\w.-])" + re.escape(checkout)
    if may_shrink:
        content = re.sub(path + b"/", b"", content)
    return re.sub(path + rb"(?![\w-])", re.sub(rb"[^/]", b"x", checkout), content)


def forget_checksum(run: Path, file: Path) -> None:
    events = run / "events.jsonl"
    entry = rb'("file":"' + re.escape(bytes(file.relative_to(run))) + rb'","length":\d+),"crc32c":"\w+"'
    if events.exists():
        events.write_bytes(re.sub(entry, rb"\1", events.read_bytes()))


if __name__ == "__main__":
    run, *checkouts = sys.argv[1:]
    for file in (path for path in Path(run).rglob("*") if path.is_file()):
        data = recorded = file.read_bytes()
        for folder in checkouts:
            data = neutral(data, folder.encode(), file.name == "run.json")
        if data != recorded:
            file.write_bytes(data)
            forget_checksum(Path(run), file)
