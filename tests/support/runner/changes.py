#!/usr/bin/env python3
"""Prints the files that have changed: first those that are not committed, then those of the last commits, the newest first.

A file that has only moved, or only follows the move of another, has not changed. In a shallow clone, the oldest commit
changes every file. Outside a clone nothing is printed.
"""

import re
import subprocess

RECENT_COMMITS = 100
# Git matches a line with its line break, so "^$" would match every line.
LINES_THAT_FOLLOW_A_MOVE = ("^#include ", "^#(ifndef|define) [A-Z0-9_]+_H$", "^# Covers: ", "^\n")
COMPARE = ("--numstat", "-z", "--find-renames", "-l0", *(f"-I{pattern}" for pattern in LINES_THAT_FOLLOW_A_MOVE))
ENTRY = re.compile(r"(?P<added>[\d-]+)\t(?P<deleted>[\d-]+)\t(?:\0(?P<old>[^\0]+)\0)?(?P<name>[^\0]+)\0")


def git(*arguments: str) -> str:
    """Nothing outside a clone."""
    try:
        return subprocess.run(["git", *arguments], capture_output=True, text=True, check=False).stdout
    except FileNotFoundError:
        return ""


def files_of(comparisons: list[str]) -> list[list[str]]:
    """The comparisons come newest first. Each file gets the name that it has in the newest."""
    names: dict[str, str] = {}
    found = []
    for comparison in comparisons:
        entries = [(entry, names.get(entry["name"], entry["name"])) for entry in ENTRY.finditer(comparison)]
        found.append([name for entry, name in entries if (entry["added"], entry["deleted"]) != ("0", "0")])
        names.update({entry["old"]: name for entry, name in entries if entry["old"]})
    return found


def last_commits() -> list[str]:
    return git("log", f"-{RECENT_COMMITS}", "--no-merges", "--format=%x01", *COMPARE).split("\1")


def committed() -> list[list[str]]:
    """The files of each of the last commits, the newest first."""
    return files_of(last_commits())


if __name__ == "__main__":
    untracked = git("ls-files", "--others", "--exclude-standard").splitlines()
    for files in (untracked, *files_of([git("diff", *COMPARE, "HEAD"), *last_commits()])):
        for file in files:
            print(file)
