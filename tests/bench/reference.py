#!/usr/bin/env python3
"""Prints the CPU seconds that sort(1) needs now for a million lines: the unit of limits on CPU time.

Like the work that it is compared with, it reads text, branches, and misses the caches. It shares no code with kchaos.
"""

import os
import resource
import subprocess

LINES = 1_000_000


def children_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def sort_seconds() -> float:
    lines = subprocess.check_output(["shuf", f"--input-range=1-{LINES}"])
    before = children_seconds()
    subprocess.run(
        ["sort", "--parallel=1", "--buffer-size=100M"],
        input=lines, stdout=subprocess.DEVNULL, env=os.environ | {"LC_ALL": "C"}, check=True,
    )
    return children_seconds() - before


if __name__ == "__main__":
    print(f"{sort_seconds():.3f}")
