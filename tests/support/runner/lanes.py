"""Runs parts, two at a time unless they need the machine alone, and counts their results. Nothing is repeated."""

import os
import platform
import re
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from parts import BUILD, TOP, Part

LANES = int(os.environ.get("LANES", "2"))
TAKES_ALL_KEPT = bool(os.environ.get("ALL_KEPT"))
IS_VERBOSE = bool(os.environ.get("V"))
# Parts without a cluster make and remove many small files, which costs less here than on a disk.
IN_MEMORY = "/dev/shm"
MAKE_BED = Part("tests/live/hosts/remake.sh", "all", 60)
REMOVE_BED = Part("tests/live/hosts/leave.sh", "all", 20)


@dataclass
class Outcome:
    part: Part
    lines: list[str]
    counts: Counter[str]
    seconds: float


# Is told of each part as soon as it has ended, and whether it has passed.
Listener = Callable[[Part, bool], None]


def has_room_in_memory() -> bool:
    """Tests run programs from their folders. In a container the folder is usually small, and forbids that."""
    if not os.access(IN_MEMORY, os.W_OK):
        return False
    system = os.statvfs(IN_MEMORY)
    return system.f_bavail * system.f_frsize > 2 << 30 and not system.f_flag & os.ST_NOEXEC


def environment_of(part: Part) -> dict[str, str]:
    """Accepted texts name the default image, and some tests call programs at the paths that they have in Apache's."""
    own = {"BUILD": str(BUILD), "KCHAOS": str(BUILD / "kchaos"), "KEEP_FAILED": str(TOP / "runs" / "failed-tests")}
    environment = {**os.environ, **own, **part.environment}
    # The wrapper of a version manager takes ten times as long to start as Python itself.
    environment["PATH"] = os.pathsep.join((os.path.dirname(sys.executable), environment["PATH"]))
    is_foreign = re.search("confluentinc|bitnami", environment.get("KAFKA_IMAGE", ""))
    if part.group in ("unit", "replay") or ("apache" in part.needs and is_foreign):
        environment.pop("KAFKA_IMAGE", None)
    if part.group == "replay":  # a container would take the CPU from a test that judges times
        environment["DOCKER_HOST"] = f"unix://{os.devnull}"
    if part.group in ("unit", "replay") and has_room_in_memory():
        environment = {"TMPDIR": IN_MEMORY, "TEMP": IN_MEMORY, **environment}  # the library check reads TEMP
    return environment


def count_tap(lines: list[str]) -> Counter[str]:
    results = (line for line in lines if re.match(r"(not )?ok\b", line))
    return Counter("failed" if line[0] == "n" else "skipped" if "# SKIP" in line else "passed" for line in results)


def count_unit(lines: list[str]) -> Counter[str]:
    totals = re.findall(r"^unit: (\d+) passed, (\d+) failed", "\n".join(lines), re.MULTILINE)
    return Counter(passed=int(totals[-1][0]), failed=int(totals[-1][1])) if totals else Counter()


def cpu_ticks() -> tuple[int, int]:
    """The idle ones so far, and all."""
    ticks = [int(word) for word in Path("/proc/stat").read_text(encoding="ascii").split()[1:9]]
    return ticks[3] + ticks[4], sum(ticks)


@cache
def replay_priority() -> list[str]:
    """Replays judge no times, so they take the CPU time that the other parts leave. Busy programs would leave none."""
    idle, total = cpu_ticks()
    time.sleep(0.3)
    idle_now, total_now = cpu_ticks()
    return ["nice", "-n", "5"] if 4 * (idle_now - idle) < total_now - total else ["chrt", "--idle", "0"]


def command_of(part: Part) -> list[str]:
    if not part.script:
        return [str(BUILD / "unit")]
    return [*replay_priority(), part.script] if part.group == "replay" else [part.script]


def execute(part: Part) -> tuple[int | None, list[str]]:
    """The exit code is None if it had to be ended. Output goes to a file, which a process left behind cannot block."""
    with tempfile.TemporaryFile("w+", errors="replace") as log:
        process = subprocess.Popen(command_of(part), env=environment_of(part), stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        try:
            code = process.wait(900 + 5 * part.seconds)
        except subprocess.TimeoutExpired:
            code = None
            process.terminate()
            process.wait()
        log.seek(0)
        return code, log.read().splitlines()


def run_part(part: Part) -> Outcome:
    begin = time.monotonic()
    code, lines = execute(part)
    counts = count_tap(lines) if part.script else count_unit(lines)
    if not part.script:
        lines = lines[-1:] if code == 0 else [line for line in lines if not line.startswith(("100%", "Running"))]
    if not counts["failed"] and (code != 0 or not counts["passed"]):
        why = "did not end in time" if code is None else f"ended with exit code {code}"
        lines.append(f"not ok - {part} {'has tested nothing' if code in (0, 77) else why}")
        counts["failed"] += 1
    return Outcome(part, lines, counts, time.monotonic() - begin)


def show(outcome: Outcome) -> None:
    """A line for the part. Before it comes what was skipped; of a failed part, all but the passed checks."""
    counts = outcome.counts
    if IS_VERBOSE:
        lines = [f"# {outcome.part}", *outcome.lines]
    else:
        lines = [line for line in outcome.lines if "# SKIP" in line or (counts["failed"] and not re.match(r"ok\b", line))]
    results = ", ".join(f"{counts[kind]} {kind}" for kind in ("passed", "failed", "skipped") if counts[kind])
    print(*lines, f"{'FAIL' if counts['failed'] else 'ok':4} {outcome.seconds:4.0f} s  {outcome.part}: {results}", sep="\n", flush=True)


class Stages:
    """Several stages may be under way. Each part is shown when it ends, whichever stage is awaited."""

    def __init__(self, note: Listener) -> None:
        self.note = note
        self.pools: list[ThreadPoolExecutor] = []
        self.unfinished: set[Future[Outcome]] = set()
        self.outcomes: list[Outcome] = []

    def begin(self, stage: list[Part], lanes: int) -> set[Future[Outcome]]:
        """Side by side the longest parts begin first, so that no lane is idle for long at the end."""
        self.pools.append(ThreadPoolExecutor(lanes))
        ordered = sorted(stage, key=lambda part: -part.seconds) if lanes > 1 else stage
        futures = {self.pools[-1].submit(run_part, part) for part in ordered}
        self.unfinished |= futures
        return futures

    def finish(self, name: str, futures: set[Future[Outcome]]) -> None:
        if not futures & self.unfinished:
            return
        begin = time.monotonic()
        while futures & self.unfinished:
            ended, self.unfinished = wait(self.unfinished, return_when=FIRST_COMPLETED)
            for outcome in (future.result() for future in ended):
                show(outcome)
                self.note(outcome.part, not outcome.counts["failed"])
                self.outcomes.append(outcome)
        print(f"# {name}: {time.monotonic() - begin:.0f} s", flush=True)

    def run(self, name: str, stage: list[Part], lanes: int) -> None:
        self.finish(name, self.begin(stage, lanes))

    def cancel(self) -> None:
        """Waits for the parts that have begun, and notes nothing of them."""
        for future in self.unfinished:
            future.cancel()
        for pool in self.pools:
            pool.shutdown()
        self.unfinished = set()


def run_on_hosts(stages: Stages, stage: list[Part]) -> None:
    """The test of the bed makes its own. The others share one, which is removed after Ctrl-C, too."""
    if not stage:
        return
    in_bed = [part for part in stage if "/test_" in part.script]
    ordered = [part for part in stage if part not in in_bed] + ([MAKE_BED, *in_bed] if in_bed else [])
    try:
        stages.run("on several hosts", ordered, 1)
    finally:
        stages.cancel()
        stages.run("removing the hosts", [REMOVE_BED], 1)


def run_stages(stages: Stages, chosen: list[Part]) -> None:
    """The unit tests and the clusters of `make test` mostly wait, so the replays run beside them."""

    def of(*groups: str) -> list[Part]:
        return [part for part in chosen if part.group in groups]

    here = [part for part in chosen if part not in of("unit", "replay", "hosts")]
    short = [part for part in here if part.target == "test"]
    slow = [part for part in here if part not in short]
    if of("replay"):
        replay_priority()  # before any part uses a CPU
    replays = stages.begin(of("replay"), LANES + 1)
    stages.run("unit tests", of("unit"), 1)  # some have deadlines, and the CPU weights of clusters would starve them
    stages.run("small clusters", [part for part in short if not part.is_alone], LANES + 1)
    if TAKES_ALL_KEPT:  # their reports keep the disk busy for minutes
        stages.finish("the last replays", replays)
    stages.run("one cluster at a time", [part for part in short if part.is_alone], 1)
    stages.finish("the last replays", replays)
    stages.run("one cluster at a time", [part for part in slow if part.is_alone], 1)
    stages.run("side by side", [part for part in slow if not part.is_alone], LANES)
    run_on_hosts(stages, of("hosts"))


def summarise(outcomes: list[Outcome], seconds: float) -> int:
    for group in dict.fromkeys(outcome.part.group for outcome in outcomes):
        times = [outcome.seconds for outcome in outcomes if outcome.part.group == group]
        print(f"# {group:12} {len(times):3} parts, together {sum(times) / 60:5.1f} min")
    print(f"# from start to end: {seconds / 60:.1f} min")
    for outcome in outcomes:
        if outcome.counts["failed"]:
            part = outcome.part
            print("# failed:", f"SEED={os.environ['SEED']}", *part.settings, "tests/run.sh", part.script or "unit")
            for line in outcome.lines:
                if line.startswith("# inconclusive:"):
                    print(line)
    total = sum((outcome.counts for outcome in outcomes), Counter[str]())
    print(f"{total['passed']} passed, {total['failed']} failed, {total['skipped']} skipped")
    return 1 if total["failed"] or not total["passed"] else 0


def skipped(chosen: list[Part]) -> list[Outcome]:
    """Scripts use GNU's tools, /proc and cgroups. Each counts as one test."""
    if platform.system() == "Linux":
        return []
    return [Outcome(part, [], Counter(skipped=1), 0) for part in chosen if part.script]


def run(chosen: list[Part], note: Listener) -> int:
    """The exit code."""
    begin = time.monotonic()
    left_out = skipped(chosen)
    if left_out:
        print(f"# {len(left_out)} scripts are skipped: they need Linux", flush=True)
        chosen = [part for part in chosen if not part.script]
    stages = Stages(note)
    try:
        run_stages(stages, chosen)
    except KeyboardInterrupt:
        return 130
    finally:
        stages.cancel()
    return summarise(left_out + stages.outcomes, time.monotonic() - begin)
