#!/usr/bin/env python3
"""fresh.py TURNS: the table of fresh.sh. Exit code 1: a median ratio of the rates is below 1.

Each line of TURNS has acks, the client, records a second, and the median latency in ms.
"""

import sys
from collections import defaultdict
from pathlib import Path
from statistics import median


def spread(values: list[float], digits: int) -> str:
    return f"{median(values):.{digits}f} ({min(values):.{digits}f} to {max(values):.{digits}f})"


def main(turns: Path) -> int:
    rates: dict[tuple[str, str], list[float]] = defaultdict(list)
    latencies: dict[tuple[str, str], list[float]] = defaultdict(list)
    for line in turns.read_text().splitlines():
        print(f"# {line}")
        acks, client, rate, latency_ms = line.split()
        rates[acks, client].append(float(rate))
        latencies[acks, client].append(float(latency_ms) / 1000)
    print("| `acks` | kchaos | Kafka's tool | ratio in a round | median latency: kchaos, tool |")
    print("| --- | --- | --- | --- | --- |")
    is_slower = False
    for acks in dict.fromkeys(acks for acks, _ in rates):
        ours, theirs = (acks, "kchaos"), (acks, "tool")
        ratios = [a / b for a, b in zip(rates[ours], rates[theirs], strict=True)]
        print(
            f"| {acks} | {spread(rates[ours], 0)} | {spread(rates[theirs], 0)} | {spread(ratios, 2)}"
            f" | {median(latencies[ours]):.2f} s, {median(latencies[theirs]):.2f} s |"
        )
        is_slower |= median(ratios) < 1
    return int(is_slower)


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
