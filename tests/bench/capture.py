#!/usr/bin/env python3
"""Prints the figures of capture.sh from its run directories. Exit code 1: an aim is missed."""
import json
import sys
from pathlib import Path
from statistics import median
from typing import Any

CAPTURED_RECORD_BYTES = 16
LEAST_RATIO = 0.95
MOST_GROWTH_MIB = 1.0


def lines(path: Path) -> list[Any]:
    return [json.loads(line) for line in path.read_text().splitlines()]


def results(run: Path) -> dict[str, Any]:
    return dict(json.loads((run / "results.json").read_text()))


def writer(run: Path) -> dict[str, Any]:
    return dict(next(w for w in results(run)["workloads"] if w["name"] == "writer"))


def phase(run: Path) -> tuple[int, int]:
    times = [e["t"] for e in lines(run / "events.jsonl") if e["event"] == "phase"]
    return times[0], times[-1]


def served_per_s(run: Path) -> float:
    """Records that were acknowledged in time."""
    begin, end = phase(run)
    return int(writer(run)["phases"][0]["served"]) * 1e9 / (end - begin)


def memory_mib(run: Path) -> tuple[float, float]:
    """After the first third of the phase, and at its end."""
    begin, end = phase(run)
    seen = [e["rss_kib"] / 1024 for e in lines(run / "instrument.jsonl")
            if e["event"] == "instrument" and begin + (end - begin) / 3 <= e["t"] <= end]
    return seen[0], seen[-1]


def is_complete(run: Path) -> bool:
    periods = [n for n in lines(run / "capture/notes.jsonl") if n["kind"] == "period"]
    dropped = [p.get("value", 0) for p in periods]
    decoded = (run / "capture/records").stat().st_size // CAPTURED_RECORD_BYTES
    acknowledged = results(run)["settlement"][0]["acked"]
    print(f"  packets: {sum(p.get('count', 0) for p in periods)}; dropped at each broker: {dropped}; "
          f"records decoded: {decoded} of {acknowledged}")
    return not any(dropped) and not any("text" in p for p in periods) and decoded >= acknowledged


def ratio(what: str, without: float, captured: float) -> float:
    share = captured / without if without else 0
    print(f"{what}: {without:.0f} records/s without capture, {captured:.0f} with it: {share:.3f}")
    return share


def steady_pair(without: Path, captured: Path, rate: float) -> tuple[float, float, bool]:
    """The share of the rate that is left, the growth of memory by the capture, and whether it saw everything."""
    share = ratio(f"at {rate:.0f} records/s (aim {LEAST_RATIO})", served_per_s(without), served_per_s(captured))
    is_whole = is_complete(captured)
    growth = {}
    for name, run in ("without", without), ("with", captured):
        early, late = memory_mib(run)
        growth[name] = late - early
        print(f"  {name}: p99 {writer(run)['run']['latency']['p99_ns'] / 1e6:.1f} ms; "
              f"kchaos: {100 * results(run)['instrument']['cpu_share']:.0f} % of a core, "
              f"{early:.1f} MiB after a third of the phase, {late:.1f} MiB at its end")
    return min(share, served_per_s(captured) / rate), growth["with"] - growth["without"], is_whole


def main(work: Path, rate: float) -> int:
    pairs = zip(sorted(work.glob("steady-without-*/")), sorted(work.glob("steady-with-*/")), strict=True)
    shares, growths, are_whole = zip(*(steady_pair(without, captured, rate) for without, captured in pairs), strict=True)
    print(f"medians: {median(shares):.3f} of the rate; memory grows by {median(growths):.1f} MiB (aim {MOST_GROWTH_MIB})")
    ratio("as fast as possible (no aim)", *(writer(work / n)["bulk"]["per_s"] for n in ("fast-without", "fast-with")))
    is_complete(work / "fast-with")
    return 0 if median(shares) >= LEAST_RATIO and all(are_whole) and median(growths) <= MOST_GROWTH_MIB else 1


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), float(sys.argv[2])))
