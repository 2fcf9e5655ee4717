"""Which rows of the table have passed, and on which sources.

There are two lists. That of the build tree lets a long target go on where it was interrupted; it holds only for exactly
the same sources. That of the project is committed, and holds for a row until a file that the row covers changes.
"""

import datetime
import functools
import hashlib
import os
from collections.abc import Iterator
from pathlib import Path

from parts import BUILD, Part

PROJECT_LIST = Path("tests/live/passed.txt")
HEADING = "# When each row of parts.txt passed last, and a sum of the files that it covers. tests/run.sh writes this list.\n"
SOURCES = ("Makefile", "compose/", "scenarios/", "src/", "tests/bench/", "tests/data/applications/", "tests/live/", "tests/support/kit/")
LEFT_OUT = {".git", "__pycache__", "node_modules", "./build", "./runs", f"./{PROJECT_LIST}", "./tests/live/parts.txt"}
# With these, a script does something else than its row says.
OTHER_INPUT = ("KAFKA_IMAGE", "REPLAY")


def files_below(folder: str) -> Iterator[str]:
    for entry in os.scandir(folder):
        if entry.name in LEFT_OUT or entry.path in LEFT_OUT:
            continue
        if entry.is_dir(follow_symlinks=False):
            yield from files_below(entry.path)
        elif entry.is_file():
            yield entry.path.removeprefix("./")


@functools.cache
def all_files() -> list[str]:
    return sorted(files_below("."))


@functools.cache
def sum_of_file(path: str) -> bytes:
    return hashlib.sha256(path.encode() + Path(path).read_bytes()).digest()


@functools.cache
def sum_of(*beginnings: str) -> str:
    """Of the files as they were at the first call, so an edit during a test does not count as tested."""
    return hashlib.sha256(b"".join(sum_of_file(path) for path in all_files() if path.startswith(beginnings))).hexdigest()[:12]


def read(path: Path) -> dict[str, tuple[str, str]]:
    """The day and the sum, by row."""
    lines = path.read_text().splitlines() if path.exists() else []
    fields = (line.split(" ", 2) for line in lines if not line.startswith("#"))
    return {words[2]: (words[0], words[1]) for words in fields if len(words) == 3}


def write(path: Path, entries: dict[str, tuple[str, str]], heading: str = "") -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    new = path.with_suffix(".tmp")
    new.write_text(heading + "".join(f"{day} {digest} {row}\n" for row, (day, digest) in sorted(entries.items())))
    new.replace(path)


def name_of(part: Part) -> str:
    """A row is the same however often it repeats its scenario."""
    return " ".join(word for word in str(part).split() if not word.startswith("TIMES="))


class Passes:
    def __init__(self, rows: list[Part]) -> None:
        self.rows = {name_of(row): row for row in rows if row.target != "replay"}
        self.own_list = BUILD / "passed.txt"
        self.is_usual = not any(os.environ.get(name) for name in OTHER_INPUT)

    @functools.cached_property
    def covered(self) -> dict[str, str]:
        return {name: sum_of(*row.covered()) for name, row in self.rows.items()}

    @functools.cached_property
    def sources(self) -> str:
        return sum_of(*SOURCES)

    def read_sources(self) -> None:
        """Before the first test whose pass is noted."""
        _ = self.covered, self.sources

    def has_passed_here(self, part: Part) -> bool:
        return self.is_usual and read(self.own_list).get(str(part), ("", ""))[1] == self.sources

    def days(self) -> dict[Part, str]:
        """When each row passed last; empty if never."""
        entries = read(PROJECT_LIST)
        return {row: entries.get(name, ("", ""))[0] for name, row in self.rows.items()}

    def due(self) -> list[Part]:
        """The rows that have not passed since what they cover changed, the oldest first."""
        entries = read(PROJECT_LIST)
        names = [name for name in self.rows if entries.get(name, ("", ""))[1] != self.covered[name]]
        return [self.rows[name] for name in sorted(names, key=lambda name: entries.get(name, ("", ""))[0])]

    def note(self, part: Part, has_passed: bool) -> None:
        """A failure takes back an earlier pass."""
        if not self.is_usual or name_of(part) not in self.rows:
            return
        today = datetime.datetime.now(datetime.UTC).date().isoformat()
        own = {row: entry for row, entry in read(self.own_list).items() if row != str(part)}
        project = {row: entry for row, entry in read(PROJECT_LIST).items() if row in self.rows and row != name_of(part)}
        if has_passed:
            own[str(part)] = (today, self.sources)
            project[name_of(part)] = (today, self.covered[name_of(part)])
        write(self.own_list, own)
        write(PROJECT_LIST, project, HEADING)
