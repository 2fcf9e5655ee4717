"""What a terminal of 80 columns and 24 lines shows of each kept run's result."""
import fcntl
import json
import os
import pty
import re
import struct
import subprocess
import sys
import tempfile
import termios
from collections.abc import Iterator
from pathlib import Path

import drawn
import kept

COLUMNS, LINES = 80, 24
# The prompt takes a line, and `kchaos run` names the report in another.
VISIBLE = LINES - 2
# Of `check` with up to three clients, without the line that names the page; for each further client, and each sign of a cause.
CHECK_LINES, CLIENT_LINES, SIGN_LINES = 32, 4, 2
PASS_LINES = 20
FIX = ("    Fix: ", "    Hint: ")
VERDICT = re.compile(r"(PASS|FAIL|INCONCLUSIVE)  ")
# An action that is told by its keyword: "+6.0 s  rate kafka3".
KEYWORD = re.compile(r"^ *\+[\d.]+ s  (rate|loss|cpu|corrupt|configure|elect|repeat|storm|partition|stop|kill)( kafka|$)")

SENTENCES = {
    "shop-fails": [r"FAIL 852 of 1807 accepted requests lost, 3 duplicated ✗ 814 lost by api: .* ✗ 38 lost .* ✗ 3 dup"],
    "shop-correct": [r"not tried commit before .* PASS +up to topic orders; not checked: what group packing .* hold; 6 of 11 checks ran.* instead of the file's Kafka"],
    "slow-follower": [r"network of kafka\d limited to \d+ KiB/s"],
    "slow-network": [r"\d+ % of the packets of kafka\d dropped"],
    "cpu-starved-broker": [r"kafka\d limited to 0\.\d+ CPU"],
    "metadata-corrupt": [r"of the metadata log of kafka\d overwritten"],
    "held-back-replica": [r"topic payments set to unclean\.leader\.election\.enable=true"],
    "unclean-election": [r"unclean leader election requested"],
}
# Within the last lines.
ENDINGS = {
    "load-test": [r"load test perf: \d+ records/s \([\d.]+ MiB/s\); latency: median [\d.]+ m?s, 99 % within"],
    "homework": [r"load test perf: \d+ records/s", r"events writes +█"],
    "held-back-replica": [r"the loss of 2090 records of checkout is what this scenario is meant to show"],
    "unclean-election": [r"the loss of 1799 records of checkout is what this scenario is meant to show"],
    "controller-outage": [r"checkout writes +█"],
}


def on_terminal(*command: str) -> list[str]:
    master, slave = pty.openpty()
    fcntl.ioctl(slave, termios.TIOCSWINSZ, struct.pack("HHHH", LINES, COLUMNS, 0, 0))
    with subprocess.Popen(command, stdout=slave, env={**os.environ, "TERM": "xterm"}):
        os.close(slave)
        output = b""
        try:
            while chunk := os.read(master, 65536):
                output += chunk
        except OSError:
            pass  # Linux reports the end of the output as an error
    os.close(master)
    return re.sub(r"\033\[\d+m", "", output.decode()).splitlines()


def joined(lines: list[str]) -> str:
    return " ".join(" ".join(lines).split())


def fail_all_limits(run: Path) -> None:
    """Every outage and every loss is too much."""
    header = json.loads((run / "run.json").read_text(encoding="utf-8"))
    limit = {"text": "0", "num": 0}
    header["plan"]["expects"] = [
        {"kind": "outage", "params": {"workload": {"text": w["name"], "num": 0}, "at_most": limit},
         "text": "outage", "phase": -1, "line": 1} for w in header["plan"]["workloads"]
    ] + [{"kind": "lost", "params": {"at_most": limit}, "text": "lost", "phase": -1, "line": 1}]
    (run / "run.json").write_text(json.dumps(header), encoding="utf-8")


def is_check(results: dict) -> bool:
    if any(w["plane"] in ("produce", "consume") for w in results["workloads"]):
        return False
    return bool(results.get("application")) and any(x["kind"] == "recovered" for x in results["expectations"])


def check_application(results: dict, lines: list[str]) -> Iterator[str]:
    clients, sentence, text = results["application"]["clients"], results["sentence"], joined(lines)
    signs = sum(bool(p["sign"]) and not p["risk"] for client in clients for p in client["problems"])
    if len(lines) > CHECK_LINES + CLIENT_LINES * max(len(clients) - 3, 0) + SIGN_LINES * signs:
        yield f"{len(lines)} lines for {len(clients)} clients"
    if results["verdict"] == "fail" and len(clients) <= 3 and len(f"FAIL  {sentence}") > COLUMNS:
        yield f"the verdict takes more than a line: {sentence}"
    for word in ("lost", "duplicated"):
        total = sum(map(int, re.findall(rf"(\d+) (?:of \d+ )?(?:[a-z]+ )*{word}", sentence)))
        parts = [int(n) for n in re.findall(rf"✗ (\d+) {word}", text)]
        if not total and re.search(r"more expectations? failed", sentence):
            continue
        # A request may be lost on several branches, which the findings then name.
        if total != sum(parts) and not (re.search(r"\((table|topic) ", text) and max(parts, default=0) <= total < sum(parts)):
            yield f"{parts} {word} do not add up to {total}"
    if " lost" in sentence and "lost in '" not in text:
        yield "the losses name no phase"
    if sum(line.startswith(FIX) for line in lines) < sum(len(client["problems"]) for client in clients):
        yield "a problem has no fix on a line of its own"
    if re.search(r"[0-9a-f]{8}-(?!6b63)[0-9a-f]{4}-", text):  # those of requests are examples
        yield "a generated id"


def check_end(results: dict, lines: list[str]) -> Iterator[str]:
    verdicts = [i for i, line in enumerate(lines) if VERDICT.match(line)]
    steps = [i for i, line in enumerate(lines) if line.startswith(FIX)]
    yield from (f"too wide: {line}" for line in lines if len(line) > COLUMNS and len(line.split()) > 1)
    if len(verdicts) != 1 or not lines[verdicts[0]].startswith(results["verdict"].upper()):
        yield f"not one verdict {results['verdict']}"
    elif (verdicts[0] < len(lines) - (LINES - 1) and not is_check(results)) or not all(line.startswith("  ") for line in lines[verdicts[0] + 1:]):
        yield "the screen does not end with the verdict"
    if any(x["next_steps"] for x in results["expectations"]) and (not steps or steps[0] < max(verdicts, default=0)):
        yield "no fix follows the verdict"


def check_words(name: str, lines: list[str]) -> Iterator[str]:
    yield from (f"an action as a keyword: {line}" for line in lines if KEYWORD.match(line))
    signs = re.findall(r"([█▓▒░▄·?]) [a-z]", "\n".join(lines).partition(" s a column")[2].partition("\n\n")[0])
    if len(signs) != len(set(signs)):
        yield f"a sign stands twice in the legend: {signs}"
    if lines and any(line.startswith("PASS") for line in lines) and "expected" in joined(lines):
        yield "'expected' is no limit here"
    yield from (f"missing: {x}" for x in SENTENCES.get(name, []) if not re.search(x, joined(lines)))
    yield from (f"not in the last lines: {x}" for x in ENDINGS.get(name, [])
                if not re.search(x, joined(lines[-VISIBLE:])))


def check_pass(name: str) -> Iterator[str]:
    """Outages and the rows of the cluster give way. The line of the report comes on top."""
    screen = kept.report(name, "en.short")
    if len(screen.splitlines()) >= PASS_LINES and re.search(r"^ +\+[\d.]+ s .* unavailable for |^controller +\|", screen, re.MULTILINE):
        yield f"a pass has {len(screen.splitlines())} lines"
    if re.search(r"unavailable for \d+ ms|█ +~?\d+ ms$|^predicted ", screen, re.MULTILINE):
        yield "a pass has a pause to the millisecond, or a prediction"


def with_limits_of_0(name: str) -> tuple[dict, list[str]]:
    """Results and screen."""
    with tempfile.TemporaryDirectory() as scratch:
        run = kept.copy(name, scratch)
        fail_all_limits(run)
        results = json.loads(subprocess.check_output([kept.PROGRAM, "report", "--format", "json", run]))
        return results, on_terminal(str(kept.PROGRAM), "report", "--format", "short", str(run))


def main(runs: list[Path]) -> int:
    failed = False
    n_steps = 0
    for run in runs:
        lines = on_terminal(str(kept.PROGRAM), "report", "--format", "short", str(run))
        problems = [*check_end(kept.results(run.name), lines), *check_words(run.name, lines)]
        if is_check(kept.results(run.name)):
            problems += check_application(kept.results(run.name), lines)
        elif kept.results(run.name)["verdict"] == "pass":
            problems += check_pass(run.name)
        results, lines = with_limits_of_0(run.name)
        problems += [f"with limits of 0: {x}" for x in check_end(results, lines)]
        n_steps += any(line.startswith(FIX) for line in lines)
        for problem in problems:
            print(f"# {problem}")
        print(f"{'not ok' if problems else 'ok'} - the screen of {run.name} ends with the verdict")
        failed |= bool(problems)
    print(f"{'ok' if n_steps else 'not ok'} - {n_steps} screens had fixes")
    return int(failed or not n_steps)


if __name__ == "__main__":
    sys.exit(main(drawn.runs("en.json", also=(*SENTENCES, *ENDINGS))))
