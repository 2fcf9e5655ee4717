#!/usr/bin/env python3
"""what_if.py KCHAOS: time and memory of `kchaos what-if` for 200 brokers and 200 000 partitions.

The cluster has 10 000 topics with 3 replicas in 3 racks, and 3 separate controllers. The exit code
is 1 if a figure is over its limit. Then come 1200 brokers, and texts at the limits of the reader.
Limits on CPU time are in sorts: multiples of the time of reference.py, measured beside them.
DIVIDE=N takes an Nth of the topics. ROUNDS (3): how often the first cluster is measured.
"""

import os
import random
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from statistics import median

DIVIDE = int(os.environ.get("DIVIDE", "1"))
ROUNDS = int(os.environ.get("ROUNDS", "3"))
BROKERS, TOPICS, PARTITIONS = 200, 10_000 // DIVIDE, 20
MOST_MB = 300
# options, and the limit of CPU time in sorts
QUESTIONS = [(["--stop", "5"], 1.2), ([], 7.0), (["--json"], 14.0), (["--order"], 3.5)]


def lines_of_cluster(tight_every: int) -> Iterator[str]:
    """Each topic whose number `tight_every` divides has no spare replica; 0: none."""
    rng = random.Random(1)
    for topic in range(TOPICS):
        name = f"team-{topic % 50}.events-{topic}"
        minimum = 3 if tight_every and topic % tight_every == 0 else 2
        yield (
            f"Topic: {name}\tTopicId: SnKb3jKMSL6uSdZ0qjcGVQ\tPartitionCount: {PARTITIONS}"
            f"\tReplicationFactor: 3\tConfigs: min.insync.replicas={minimum}\n"
        )
        for partition in range(PARTITIONS):
            replicas = [rng.randrange(rack, BROKERS, 3) for rack in range(3)]
            ids = ",".join(map(str, replicas))
            yield (
                f"\tTopic: {name}\tPartition: {partition}\tLeader: {replicas[0]}"
                f"\tReplicas: {ids}\tIsr: {ids}\tElr: \tLastKnownElr: \n"
            )
    yield "LeaderId: 1001\nMaxFollowerLagTimeMs: 0\nCurrentVoters: [1001,1002,1003]\n"
    for broker in range(BROKERS):
        yield f"kafka-{broker}:9092 (id: {broker} rack: zone-{broker % 3}) -> (\n)\n"


# brokers, topics of one partition, replicas, minimum, length of a name, limit of the table in sorts
EXTREMES = [
    (1200, 1200, 3, 2, 1, 4),
    (10_000, 10_000, 3, 2, 1, 120),
    (10_000, 390_000, 3, 3, 1, 120),
    (400, 20_000, 3, 3, 249, 120),
    (1000, 200_000, 20, 20, 1, 120),
    (400, 20_000, 200, 200, 1, 120),
    (10_000, 20_000, 200, 200, 1, 120),
]
EXTREME_MB = 2000


def lines_of_ring(brokers: int, topics: int, replicas: int, minimum: int, width: int) -> Iterator[str]:
    for topic in range(topics):
        name = str(topic).rjust(width, "t")
        ids = ",".join(str((topic + k) % brokers) for k in range(replicas))
        yield (
            f"Topic: {name} PartitionCount: 1 ReplicationFactor: {replicas}"
            f" Configs: min.insync.replicas={minimum}\n"
            f"Topic: {name} Partition: 0 Leader: {topic % brokers} Replicas: {ids} Isr: {ids}\n"
        )


def measure(command: list[str], output: Path) -> tuple[int, float, float]:
    """Returns the exit code, CPU seconds and peak memory in MB."""
    with output.open("wb") as out:
        process = subprocess.Popen(command, stdout=out)
        _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    peak = usage.ru_maxrss * (1 if sys.platform == "darwin" else 1024)
    return process.returncode, usage.ru_utime + usage.ru_stime, peak / 1e6


def sort_seconds() -> float:
    return float(subprocess.check_output(Path(__file__).resolve().with_name("reference.py")))


def questions_fail(command: list[str], output: Path, expected_code: int) -> bool:
    """Judges the median of each question over the rounds, because their limits are narrow."""
    sort_times, rounds = [], []
    for _ in range(ROUNDS):
        sort_times.append(sort_seconds())
        rounds.append([(*measure(command + options, output), output.stat().st_size) for options, _ in QUESTIONS])
    failed = False
    for i, (options, most) in enumerate(QUESTIONS):
        codes, times, mbs, sizes = zip(*(answers[i] for answers in rounds), strict=True)
        sorts = median(times) / median(sort_times)
        is_good = set(codes) == {expected_code} and sorts < most and max(mbs) < MOST_MB
        print(
            f"  {' '.join(options) or 'the table':10} {median(times):.2f} s, {sorts:.2f} sorts (limit {most}),"
            f" {max(mbs):.0f} MB (limit {MOST_MB} MB), prints {max(sizes) / 1e6:.1f} MB,"
            f" exit code {max(codes, key=abs)}{'' if is_good else '  NOT OK'}"
        )
        failed |= not is_good
    return failed


def extremes_fail(kchaos: str, cluster: Path, output: Path) -> bool:
    failed = False
    for brokers, topics, replicas, minimum, width, most in EXTREMES:
        with cluster.open("w") as out:
            out.writelines(lines_of_ring(brokers, topics // DIVIDE, replicas, minimum, width))
        size = cluster.stat().st_size / 1e6
        print(f"what-if, {size:.0f} MB, {brokers} brokers, {topics} topics, {replicas} replicas:")
        sort_s = sort_seconds()
        for options in ([], ["--json", "--order"]):
            code, seconds, mb = measure([kchaos, "what-if", str(cluster), *options], output)
            is_fast = bool(options) or seconds < most * sort_s
            is_good = code == (minimum == replicas) and is_fast and mb < EXTREME_MB
            print(
                f"  {' '.join(options) or 'the table':14} {seconds:.2f} s, {seconds / sort_s:.2f} sorts"
                f"{'' if options else f' (limit {most})'}, {mb:.0f} MB, exit code {code}{'' if is_good else '  NOT OK'}"
            )
            failed |= not is_good
    return failed


def main(kchaos: str, work: Path) -> int:
    cluster, output = work / "cluster.txt", work / "output"
    failed = False
    for tight_every, what in ((0, "no topic"), (10, "a tenth of the topics")):
        with cluster.open("w") as out:
            out.writelines(lines_of_cluster(tight_every))
        print(f"what-if, {cluster.stat().st_size / 1e6:.0f} MB, {what} without a spare replica:")
        failed |= questions_fail([kchaos, "what-if", str(cluster)], output, int(tight_every > 0))
    return extremes_fail(kchaos, cluster, output) or failed


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        sys.exit(main(sys.argv[1], Path(folder)))
