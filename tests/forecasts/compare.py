#!/usr/bin/env python3
"""Holds forecasts that were written before their runs against what the runs show.

    compare.py KCHAOS DIR...

DIR is a run directory out-NAME, with the forecast NAME.plan beside it; run.sh makes both.
A case is a phase with a workload. It is right if the longest outage of a partition is within the range of the
forecast, with a tolerance of 0.5 s, or if both last to the end of the phase.
"""

import re
import subprocess
import sys
from pathlib import Path

TOLERANCE = 0.5
TO_END = float("inf")


def expected_range(text: str) -> tuple[float, float] | None:
    """Of "8-12 s 4/8", "up to 3 s", "11 s-out", "out", "may be out", "served"; None: no claim."""
    text = re.sub(r"\s+\S+/\d+$", "", text.strip())
    if text in ("-", "no claim"):
        return None
    if text == "served":
        return 0, 0
    if text == "out":
        return TO_END, TO_END
    if text == "may be out":
        return 0, TO_END
    numbers = [float(n) for n in re.findall(r"[\d.]+", text)]
    if text.endswith("-out"):
        return numbers[0], TO_END
    return (0 if text.startswith("up to") else numbers[0]), numbers[-1]


def forecast(file: Path) -> dict[tuple[str, str], str]:
    """The cells of the table of `kchaos plan SCENARIO`, by phase and workload."""
    lines = file.read_text().splitlines()
    first = next(i for i, line in enumerate(lines) if line.startswith("phase "))
    columns = [m.start() for m in re.finditer(r"(?<=  )\S|^\S", lines[first])]
    names = [lines[first][a:b].split("(")[0].strip() for a, b in zip(columns, columns[1:] + [None], strict=True)]
    cells = {}
    for line in lines[first + 1 :]:
        if not line:
            break
        for a, b, workload in zip(columns[2:], columns[3:], names[2:], strict=False):
            cells[line[: columns[1]].strip(), workload] = line[a:b].strip()
    return cells


def observed(kchaos: str, run: str) -> dict[tuple[str, str], str]:
    """The same from `kchaos plan RUN`."""
    text = subprocess.run([kchaos, "plan", run], check=True, capture_output=True, text=True).stdout
    lines = text.split("\n\n")[0].splitlines()
    columns = [lines[0].index(word) for word in ("phase", "workload", "predicted", "observed")]
    cells = {}
    phase = ""
    for line in lines[1:]:
        phase = line[: columns[1]].strip() or phase
        cells[phase, line[columns[1] : columns[2]].strip()] = line[columns[3] :].rsplit("  ", 1)[0].strip()
    return cells


def outage(text: str) -> float | None:
    """Seconds of "3.2 s", "served", "out, 14 s"; None: not measured."""
    if text in ("-", ""):
        return None
    if text == "served":
        return 0
    return TO_END if text.startswith("out") else float(text.split()[0])


def main(kchaos: str, runs: list[str]) -> None:
    total = right = announced = long = 0
    for run in runs:
        name = Path(run).name.removeprefix("out-")
        seen = observed(kchaos, run)
        count = good = 0
        for i, (cell, text) in enumerate(forecast(Path(run).with_name(f"{name}.plan")).items()):
            expected, was = expected_range(text), outage(seen.get(cell, "-"))
            is_steady = i < len({workload for _, workload in seen})
            if expected is None or was is None or is_steady:
                continue
            low, high = expected
            fits = low - TOLERANCE <= was <= high + TOLERANCE or was == low == high
            count += 1
            good += fits
            if was > 2:
                long += 1
                announced += high > 1
            if not fits:
                print(f"{name} {cell[0]}, {cell[1]}: expected {text}; observed {seen[cell]}")
        print(f"{name}: {good} of {count}")
        total, right = total + count, right + good
    print(f"{right} of {total} right ({100 * right // max(total, 1)} %); {announced} of {long} outages over 2 s announced")


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])
