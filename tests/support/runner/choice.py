"""Which parts a word of the command line stands for."""

import hashlib
import os
from dataclasses import replace
from pathlib import Path

import parts
from changes import git
from parts import Part

SOAK_TIMES = 5


def digest(text: str) -> int:
    return int(hashlib.sha256(text.encode()).hexdigest(), 16)


def seed_of_sources() -> str:
    return str(digest(git("rev-parse", "HEAD:src")) % 32768)


def slice_of(changes: list[list[str]], seed: str, seconds: int) -> list[Part]:
    """The seed chooses the first row, so each row has its turn, however long it is. Rows that cover a change follow, the
    newest change first, until three quarters of the time are taken. Others fill the rest. Each script is taken once.
    """
    slow = [row for row in parts.live() if row.target in ("all", "soak")]
    in_turn = slow[int(seed) % len(slow)]
    slow.sort(key=lambda row: digest(f"{seed} {row}"))
    covered = {row: tuple(row.covered()) for row in slow}
    covering = [row for files in changes for row in slow if any(file.startswith(covered[row]) for file in files)]
    chosen: dict[str, Part] = {}
    for candidates, limit in (([in_turn], seconds), (covering, seconds * 3 // 4), (slow, seconds)):
        for row in candidates:
            if row.script not in chosen and sum(part.seconds for part in (row, *chosen.values())) <= limit:
                chosen[row.script] = row
    return list(chosen.values())


def first_of(rows: list[Part], seconds: int) -> list[Part]:
    """As many as fit, in their order."""
    chosen: list[Part] = []
    for row in rows:
        if sum(part.seconds for part in (row, *chosen)) <= seconds:
            chosen.append(row)
    return chosen


def soaked(row: Part) -> Part:
    """Scripts that take TIMES repeat their scenario, and each run must pass."""
    if "${TIMES:-" not in Path(row.script).read_text():
        return row
    return replace(row, seconds=row.seconds * SOAK_TIMES, settings=(*row.settings, f"TIMES={SOAK_TIMES}"))


def one_script(path: str) -> Part:
    """It has the needs of its rows, and as much time as all of them."""
    path = os.path.relpath(path)
    if not os.access(path, os.X_OK):
        raise parts.Mistake(f"there is no script '{path}'")
    rows = [row for row in parts.live() if row.script == path]
    needs = tuple({need for row in rows for need in row.needs})
    return Part(path, "replay" if path.startswith("tests/replay/") else "all", sum(row.seconds for row in rows), needs)


def named(what: str) -> list[Part]:
    if what.endswith(".sh"):
        return [one_script(what)]
    rows = parts.live()

    def of(*targets: str) -> list[Part]:
        return [row for row in rows if row.target in targets]

    replay = parts.replay_scripts() + of("replay")
    sets = {
        "unit": [parts.UNIT],
        "replay": replay,
        "test": [parts.UNIT, *replay, *of("test")],
        "all": [parts.UNIT, *replay, *of("test", "all")],
        "soak": [soaked(row) for row in of("soak")],
    }
    found = sets.get(what) or [row for row in of("test", "all", "soak") if row.group == what]
    if not found:
        raise parts.Mistake(f"there are no tests '{what}'; see tests/run.sh --help")
    return found
