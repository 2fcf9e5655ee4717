#!/usr/bin/env python3
"""run.py PROGRAM FOLDER [--seed N] [--runs N] [--keep] : runs and checks generated scenarios.

The seeds are N, N + 1, ...; without --seed the first one is random. Any verdict is fine if the
recording supports it. A run that is not fine stays in FOLDER; with --keep all do.
Exit code 1: a run is not fine.
"""

import argparse
import json
import os
import secrets
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

import generate
from check import report, summary
from verdicts import EXIT_CODES


def output(*command: str) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False).stdout


def can_delay(program: str) -> bool:
    lines = output(program, "doctor").splitlines()
    return any(line.startswith("ok") and "sch_netem" in line for line in lines)


def left_behind(project: str) -> list[str]:
    listings = (["ps", "--all"], ["volume", "ls"], ["network", "ls"])
    by_name = ["--quiet", "--filter", f"name={project}"]
    return [name for listing in listings for name in output("docker", *listing, *by_name).split()]


def run_one(program: str, seed: int, folder: Path) -> Counter[str]:
    """Of the scenario in `folder`."""
    project = f"kchaos-random-{os.getpid()}-{seed}"
    run = folder / f"random-{seed}"
    command = [program, "run", "--project", project, "-o", str(run), str(folder / "scenario.yaml")]
    with (folder / "screen.txt").open("w", encoding="utf-8") as screen:
        code = subprocess.run(command, stdout=screen, stderr=screen, check=False).returncode
    if left := left_behind(project):
        print(f"not ok - {run.name} left {', '.join(left)} behind: kchaos down -p {project}")
    elif code not in EXIT_CODES.values():
        print(f"not ok - {run.name} ended with exit code {code}")
    else:
        return report(run, json.loads((run / "results.json").read_bytes()), code)
    return Counter(runs=1, wrong=1)


def main() -> int:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("program")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--seed", type=int, default=secrets.randbelow(10**9))
    parser.add_argument("--runs", type=int, default=10)
    parser.add_argument("--keep", action="store_true")
    arguments = parser.parse_args()
    arguments.folder.mkdir(parents=True, exist_ok=True)
    has_netem = can_delay(arguments.program)
    if not has_netem:
        print("# the kernel has no sch_netem: `rate` takes the place of `delay`")
    total: Counter[str] = Counter()
    for seed in range(arguments.seed, arguments.seed + arguments.runs):
        folder = Path(tempfile.mkdtemp(prefix=f"{seed}-", dir=arguments.folder))
        generate.write(seed, folder, has_netem)
        counts = run_one(arguments.program, seed, folder)
        total += counts
        if counts["wrong"]:
            print(f"#   kept in {folder}; again with: make test-random SEED={seed} RUNS=1")
        elif not arguments.keep:
            shutil.rmtree(folder)
        sys.stdout.flush()
    print(summary(total))
    return int(total["wrong"] > 0)


if __name__ == "__main__":
    sys.exit(main())
