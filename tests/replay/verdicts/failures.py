"""Every kind of expectation fails on a run that really took place.

A case puts one expectation into a copy of a kept run, which is then analysed.
"""
import json
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import kept

UNITS = {"ms": 10**6, "/s": 1000, "s": 10**9, "%": 10**4, "": 1}

# Expectation, its keys, run, phase (None: the whole run), and a part of what is observed.
# Keys None: as the run has it.
CASES: list[tuple[str, str | None, str, str | None, str]] = [
    ("available", "at_least=99%", "minority-kill", "one node killed", "in time"),
    ("outage", "at_most=5s", "minority-kill", "one node killed", "checkout"),
    # The fault aborts a transaction that began in the steady phase.
    ("outage", None, "aborted-by-fault", "pause", "6.63 s"),
    ("resumes", "within=5s", "node-failures", "the controller crashes", "checkout was available again after 10.88 s"),
    ("risks", None, "planted-risks", None, "6 risks"),
    ("latency", "p99=1s", "minority-kill", "one node killed", "p99"),
    # All records that were due in this phase are acknowledged after it.
    ("throughput", "workload=checkout at_least=180/s", "majority-outage", "without a majority",
     "0.0/s"),
    ("quorum", "leader=present", "majority-outage", "without a majority", "no active controller"),
    ("controller_changes", "at_most=0", "controller-outage", None, "of the active controller"),
    ("stale_controller", "at_most=100ms", "pause-controller", None, "in epoch"),
    ("isr", "topic=payments at_least=3", "minority-outage", "one node down", "smallest ISR 2"),
    ("leaders", "topic=payments are=preferred", "minority-outage", "one node down", "4 of 6"),
    ("partitions", "offline=0 within=5s", "planted", None, "9 partitions offline"),
    ("survives", "loss_of=any-node", "planted", None, "single"),
    ("healthy", None, "live-watch-topics-down", None, "3 partitions of orders offline"),
    ("exited", "at_most=0", "broker-exits", None, "kafka"),
    ("lost", "at_most=0", "acks1-loss", None, "400 acknowledged records lost"),
    ("duplicated", "at_most=0", "split-brain", None, "1 records duplicated"),
    ("reordered", "at_most=0", "split-brain", None, "455 of 7684 records reordered"),
    ("unaccounted", None, "planted", None, "1 of 534 records unaccounted"),
    ("torn_transactions", None, "planted", None, "13 of 36 transactions torn"),
    ("aborted_visible", None, "planted", None, "7 records"),
    ("not_exactly_once", None, "planted", None, "53 of 109 records"),
    ("inconsistent_offsets", "at_most=0", "acks1-loss", None, "400 acknowledged offsets hold another record"),
    ("vanished", None, "live-anomalies-unclean", None, "78 of"),
    # No real consumer has gone back without a reason yet; live/verdicts/anomalies.sh edits a run to that end.
    ("nonmonotonic_polls", "at_least=1", "live-anomalies-healthy", None, "0 steps back"),
    ("replicas", None, "planted", None, "10 of 12"),
    ("command", None, "planted", None, "exit code 1"),
    ("redelivered", "workload=ledger at_most=0", "majority-outage", None, "delivered again"),
    # The only member is killed and comes back.
    ("rebalances", None, "member-returns", None, "1 rebalance ("),
    ("failed_commits", None, "live-causes-late-commit", None, "1 failed commit ("),
    ("lag", "workload=ledger time=1s", "minority-kill", None, "behind"),
    ("rejected", "at_most=0", "transactions-kill", None, "11 records rejected"),
    ("skipped", "at_most=0", "live-questions-retention", None, "records skipped"),
    ("isr_changes", "at_most=2", "live-questions-flapping", None, "8 changes of the ISR"),
    ("stalled", "group=mailer at_most=60s", "planted-clients", None, "2 min 11 s"),
    ("dual_writes", None, "design-dual-write", None, "31 failed requests"),
    ("out_of_order", "at_most=0", "bank-bugs", None, "21 requests"),
    ("idempotent", "readers=all", "bank-bugs", None, "not idempotent: first"),
    ("invariant", None, "bank-bugs", None, "it broke after 'killed while Kafka hangs'"),
    ("recovered", None, "planted-clients", None, "mailer: did not come back"),
]


def kchaos(*args: str) -> str:
    return subprocess.run([kept.PROGRAM, *args], capture_output=True, text=True, check=False).stdout


def param(text: str) -> dict[str, Any]:
    """A value as run.json has it."""
    for unit, factor in UNITS.items():
        if text.endswith(unit) and text.removesuffix(unit).isdigit():
            return {"text": text, "num": int(text.removesuffix(unit)) * factor}
    return {"text": text, "num": 0}


def expect_only(run: Path, kind: str, keys: str, phase: str | None) -> None:
    header = json.loads((run / "run.json").read_text())
    phases = [p["name"] for p in header["plan"]["phases"]]
    params = {k: param(v) for k, v in (pair.split("=") for pair in keys.split())}
    header["plan"]["expects"] = [{"kind": kind, "params": params, "text": f"{kind}: {keys}",
                                  "phase": phases.index(phase) if phase else -1, "line": 1}]
    (run / "run.json").write_text(json.dumps(header))


def fails(kind: str, keys: str | None, name: str, phase: str | None, observed: str) -> bool:
    with tempfile.TemporaryDirectory() as work:
        run = kept.copy(name, work)
        if keys:
            expect_only(run, kind, keys, phase)
        results = json.loads(kchaos("report", "--format", "json", str(run)))
    x = next(x for x in results["expectations"] if x["kind"] == kind and x["phase"] == phase)
    ok = results["verdict"] == x["verdict"] == "fail" and observed in x["observed"]
    print(f"{'ok' if ok else 'not ok'} - {kind} fails on {name}: {x['verdict']}, {x['observed']}")
    return ok


def main() -> int:
    names = json.loads(kchaos("schema"))["$defs"]
    kinds = {name.removeprefix("expect-") for name in names if name.startswith("expect-")}
    other = kinds ^ {case[0] for case in CASES}
    print(f"not ok - the cases and the table of expectations differ in {sorted(other)}" if other
          else f"ok - each of the {len(kinds)} kinds of expectations has a case")
    results = [fails(*case) for case in CASES]
    return 0 if all(results) and not other else 1


if __name__ == "__main__":
    sys.exit(main())
