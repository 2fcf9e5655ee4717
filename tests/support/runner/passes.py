"""Which rows have passed in this build tree on the present sources, so that a long target goes on where it was interrupted."""

import hashlib
import os
from collections.abc import Iterator
from pathlib import Path

from parts import BUILD, TABLE, Part

LIST = BUILD / "passed.txt"
SOURCES = ("Makefile", "compose", "scenarios", "src", "tests/bench", "tests/data/applications", "tests/live", "tests/support/kit")
# With these, a script does something else than its row says.
OTHER_INPUT = ("KAFKA_IMAGE", "REPLAY")


def files_in(path: Path) -> Iterator[Path]:
    if path.is_file() and path != TABLE:
        yield path
    elif path.is_dir() and not path.is_symlink() and path.name not in ("__pycache__", "node_modules"):
        for entry in sorted(path.iterdir()):
            yield from files_in(entry)


def sum_of_sources() -> str:
    total = hashlib.sha256()
    for source in SOURCES:
        for file in files_in(Path(source)):
            total.update(bytes(file) + file.read_bytes())
    return total.hexdigest()


class Passes:
    """The list begins with the sum of the sources. It is taken before the first test, so a later edit does not count as tested."""

    def __init__(self) -> None:
        self.is_usual = not any(os.environ.get(name) for name in OTHER_INPUT)
        self.sources = sum_of_sources()

    def read(self) -> set[str]:
        if not self.is_usual or not LIST.exists():
            return set()
        lines = LIST.read_text().splitlines()
        return set(lines[1:]) if lines[:1] == [self.sources] else set()

    def note(self, part: Part, has_passed: bool) -> None:
        """A failure takes back an earlier pass."""
        if not self.is_usual or part.group in ("unit", "replay"):
            return
        rows = self.read() - {str(part)}
        if has_passed:
            rows.add(str(part))
        LIST.parent.mkdir(parents=True, exist_ok=True)
        LIST.write_text("\n".join((self.sources, *sorted(rows), "")))
