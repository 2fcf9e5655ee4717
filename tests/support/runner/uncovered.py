"""Prints the sources that act on a cluster, but that no row of tests/live/parts.txt covers. Exit code 1: there are some."""

import os
import sys
from pathlib import Path

import parts

# These compute, read files or print. Unit tests and replays execute them. Any other source needs a row.
WITHOUT_CLUSTER = (
    *(f"src/{module}/" for module in ("base", "cli/arguments", "cli/help", "cli/output", "compose", "model", "runner/advice", "runner/scenario")),
    *(f"src/{product}/{part}/" for product in ("runner", "application", "external") for part in ("analyse", "expect", "report")),
    *(f"src/predict/{part}" for part in ("check/", "cli/cmd_plan.c", "cli/schemas.c", "input/", "report/", "simulation/", "what_if/")),
    *(f"src/cli/commands/cmd_{name}.c" for name in ("analyse", "compare", "completion", "explain", "init", "manual", "report",
                                                    "schema", "validate")),
    "src/cli/commands/help.c", "src/cli/commands/init_fit.c", "src/cli/open/latest_runs.c",
)


def uncovered() -> list[str]:
    covered = {path for row in parts.live() if row.target != "replay" for path in row.covered()}
    return [path for path in sorted(map(str, Path("src").rglob("*.c"))) if not path.startswith((*WITHOUT_CLUSTER, *covered))]


if __name__ == "__main__":
    os.chdir(parts.TOP)
    sources = uncovered()
    for source in sources:
        print(f"# {source}: no live test covers it; add it to the line '# Covers:' of a script that executes it")
    sys.exit(bool(sources))
