"""Plants wrong results in those of kept runs.

The checker of tests/generated/random must contradict each of them, with the right words.
"""

import copy
import sys
from functools import cache

import kept
from check import check
from reasons import CLAIMS
from recording import Recording

SECOND = 10**9
missed = []


@cache
def checked(name):
    run, results = Recording(kept.run(name)), kept.results(name)
    return run, results, set(check(run, results, None).wrong)


def results_of(name):
    return copy.deepcopy(checked(name)[1])


def expect_found(name, results, all_words, exit_code=None):
    run, _, wrong_before = checked(name)
    wrong = set(check(run, results, exit_code).wrong) - wrong_before
    for words in all_words:
        is_found = any(words in text for text in wrong)
        missed.extend([words] * (not is_found))
        print(f"{'ok' if is_found else 'not ok'} - planted in {name} and found: {words}")


def longest_window(results, name):
    workload = next(found for found in results["workloads"] if found["name"] == name)
    return max(workload["windows"], key=lambda window: window["to_ns"] - window["from_ns"])


def opposite_verdicts(name):
    results = results_of(name)
    for expectation in results["expectations"]:
        expectation["verdict"] = "fail" if expectation["verdict"] == "pass" else "pass"
    expect_found(name, results, [f"{e['text']} is {e['verdict']}" for e in results["expectations"]])


def excuses():
    results = results_of("random-4")
    codes = ["K902", "K904", "K910", "K914"]
    for expectation, code in zip(results["expectations"], codes):
        expectation.update(verdict="inconclusive", code=code)
    expect_found("random-4", results, [f"does not show {code}" for code in codes])


def verdict_of_run():
    results = results_of("random-4")
    results["verdict"] = "pass"
    del results["expectations"][-1]
    words = ["that of the run is pass", "exit code is 0", "list of expectations"]
    expect_found("random-4", results, words, exit_code=0)


def counts():
    results = results_of("random-8")
    members = ["acked", "rejected", "lost", "duplicated", "reordered"]
    for member in members:
        results["settlement"][0][member] += 1
    results["workloads"][0]["run"]["late"] += 1
    results["workloads"][0]["run"]["longest_outage_ns"] -= SECOND // 10
    next(w for w in results["workloads"] if "transactions" in w)["transactions"]["torn"] += 1
    words = [f"read back: {member}" for member in members]
    expect_found("random-8", results, [*words, "run: late", "the longest is", "transactions: torn"])


def outages():
    results = results_of("random-1")
    results["workloads"][0]["windows"].clear()
    longest_window(results, "second")["to_ns"] -= SECOND
    longest_window(results, "reader")["from_latest_ns"] += SECOND
    words = ["writer had no success", "second had no success", "reader had no success"]
    expect_found("random-1", results, words)


def reasons(name, workload, names):
    """Each of them for the whole outage."""
    results = results_of(name)
    window = longest_window(results, workload)
    length = sum(reason["ns"] for reason in window["reasons"])
    window["reasons"] = [{"name": reason, "ns": length} for reason in names]
    expect_found(name, results, [f"'{reason}'" for reason in names])


def controllers():
    results = results_of("pause-controller")
    results["controllers"][0]["node"] = None
    results["controllers"][-1]["epoch"] += 1
    results["stale_controllers"][0]["to_ns"] += 2 * SECOND
    words = ["no controller was active", "was the controller", "still took itself"]
    expect_found("pause-controller", results, words)


for run_name in ("random-1", "random-4", "random-6", "random-8", "random-9"):
    opposite_verdicts(run_name)
excuses()
verdict_of_run()
counts()
outages()
# The leader was killed, and the quorum survived that: the partition had no leader.
reasons("minority-kill", "fire-hose", [*sorted(CLAIMS.keys() - {"no leader", "unknown"}), "new"])
reasons("slow-follower", "checkout", ["no leader"])
controllers()
sys.exit(bool(missed))
