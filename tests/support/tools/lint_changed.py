#!/usr/bin/env python3
"""Runs a static analyzer on C files. Exit code 1: it has found something.

It leaves out a file if that file, its headers and the analyzer's settings are as when it last passed in this build tree.
"""

import argparse
import functools
import hashlib
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

INCLUDE = re.compile(r'^#\s*include "([^"]+)"', re.MULTILINE)
CHANGES = Path(__file__).parents[1] / "runner" / "changes.py"
SEARCHED = (Path("src"), Path("tests/support/kit"))
# Nearly every source includes the tables of sentences and of message codes, and a new row changes nothing for them.
TABLE = re.compile(r"^#define (\w*PHRASES|CODES)\(X\)", re.MULTILINE)


@functools.cache
def text_of(path: Path) -> str:
    return path.read_text(encoding="utf-8")


@functools.cache
def included_by(path: Path) -> list[Path]:
    places = (folder / name for name in INCLUDE.findall(text_of(path)) for folder in (path.parent, *SEARCHED))
    return [Path(os.path.normpath(place)) for place in places if place.is_file()]


@functools.cache
def is_table(path: Path) -> bool:
    return bool(TABLE.search(text_of(path)))


def inputs_of(source: Path) -> list[Path]:
    """A table counts only for the sources of its own folder."""
    found, unread = {source}, [source]
    while unread:
        new = set(included_by(unread.pop())) - found
        found |= new
        unread += new
    settings = [path for folder in source.parents if (path := folder / ".clang-tidy").exists()]
    return sorted(path for path in found if path.parent == source.parent or not is_table(path)) + settings


def changed_first(sources: list[Path]) -> list[Path]:
    """A changed header is read with one source that includes it. Without a history, each source counts as changed."""
    lines = subprocess.run([sys.executable, CHANGES], stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()
    if not lines:
        return sources
    reader_of = {header: source for source in reversed(sources) for header in included_by(source)} | {source: source for source in sources}
    return list(dict.fromkeys(reader_of[path] for path in map(Path, lines) if path in reader_of))


def newest(changed: list[Path], most: int, name: str) -> list[Path]:
    if len(changed) > most:
        print(f"lint: {name} reads the newest {most} of {len(changed)} changed sources; NEWEST={len(changed)} takes them all", flush=True)
    return changed[:most]


def analyse(command: str, stamps: Path, source: Path) -> bool:
    digest = hashlib.sha256("\0".join((command, *map(text_of, inputs_of(source)))).encode()).hexdigest()
    stamp = stamps / source.with_suffix(".ok")
    if stamp.exists() and stamp.read_text() == digest:
        return True
    done = subprocess.run(["env", *shlex.split(command), source], capture_output=True, text=True, check=False)
    if done.returncode:
        print(done.stdout, done.stderr, sep="", end="", flush=True)
        return False
    stamp.parent.mkdir(parents=True, exist_ok=True)
    stamp.write_text(digest)
    return True


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--run", required=True, metavar="COMMAND", help="gets a file as its last argument")
    parser.add_argument("--stamps", required=True, type=Path, metavar="FOLDER", help="remembers the files that have passed")
    parser.add_argument("--changed", action="store_true", help="take only the sources that the last commits have changed")
    parser.add_argument("--newest", type=int, metavar="N", help="and of these only the newest N")
    parser.add_argument("sources", nargs="*", type=Path)
    arguments = parser.parse_args()
    sources = arguments.sources
    if arguments.changed:
        sources = changed_first(sources)
    if arguments.newest is not None:
        sources = newest(sources, arguments.newest, arguments.stamps.name)
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(functools.partial(analyse, arguments.run, arguments.stamps), sources))
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())
