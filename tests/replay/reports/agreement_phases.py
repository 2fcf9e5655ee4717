"""Screen, page and write-up call each workload served, idle or out in the same phases; results.json supports that."""
import re
from collections.abc import Iterator
from typing import Any, NamedTuple

OUT = ("unavailable", "partly unavailable")
IDLE = ("idle", "nothing to read")
# Workloads that ask each broker are out only while none answers.
TO_EACH_BROKER = ("metadata", "describe")
# Nothing was due: shorter pauses are not called idle.
PAUSE = 4.0


class Case(NamedTuple):
    """A workload in a phase. Times are seconds since the first phase began."""
    workload: dict[str, Any]
    load: dict[str, Any]
    start: float
    end: float
    # An outage that begins this close to the end may belong to the next phase.
    reach: float


def page_states(page: str) -> list[dict[str, str]]:
    table = re.search(r"<caption[^>]*>Each workload in each phase</caption>(.*?)</table>", page, re.DOTALL)
    rows = [re.findall(r"<t[hd][ >](?:[^<>]*>)?([^<]*)", row) for row in (table[1] if table else "").split("<tr")[1:]]
    return [dict(zip(rows[0][1:], row[1:], strict=True)) for row in rows[1:]]


def writeup_states(writeup: str) -> list[dict[str, str]]:
    """Those that are served are not named."""
    table = re.search(r"^\| phase \| start \| what was done \| clients \|\n.*\n((?:\|.*\n)+)", writeup, re.MULTILINE)
    phases = []
    for row in table[1].splitlines() if table else []:
        groups = [group.partition(": ") for group in row.split(" | ")[-1].removesuffix(" |").split("; ")]
        phases.append({name: state for state, _, names in groups for name in re.findall(r"`([^`]+)`", names)})
    return phases


def check_screen(case: Case, state: str, row: str, column: float) -> Iterator[str]:
    cells = [(i * column, (i + 1) * column, sign) for i, sign in enumerate(row)]
    touching = "".join(sign for a, b, sign in cells if a <= case.end and b >= case.start)
    inside = "".join(sign for a, b, sign in cells if a >= case.start and b <= case.end - case.reach)
    is_mostly_idle = 2 * inside.count("·") * column > case.end - case.start
    if ((state == "unavailable" and "░" not in touching)
            or (state == "partly unavailable" and ("░" in inside or not set(touching) & set("▒░")))
            or (state not in OUT and set(inside) & set("▒░"))
            or (state not in OUT + IDLE and is_mostly_idle)
            or (state in IDLE and len(inside) > 4 and "·" not in inside)):
        yield f"the screen has {touching}"


def check_results(case: Case, state: str) -> Iterator[str]:
    load, length = case.load, case.end - case.start
    total = load["all_out_ns"] / 1e9
    out = total if case.workload["plane"] in TO_EACH_BROKER else load["any_out_ns"] / 1e9
    is_open = any(window["open"] for window in case.workload["windows"])
    # An application can fail most requests for a moment, without an outage.
    has_failures = state == "partly unavailable" and case.workload["plane"] == "http" and load["served"] < load["due"]
    if ((state not in OUT and out > case.reach) or (state in OUT and out == 0 and not is_open and not has_failures)
            or (state == "partly unavailable" and total > case.reach)
            or (state == "available" and length > PAUSE and load["served"] == 0)):
        yield f"results.json has {out:g} s out, {total:g} s of it total, {load['served']} of {load['due']} served"


def cases(results: dict[str, Any], plan: dict[str, Any]) -> Iterator[tuple[int, Case]]:
    for workload, planned in zip(results["workloads"], plan["workloads"], strict=True):
        reach = (workload["late_after_ns"] + planned.get("every_ns", 0) / 2) / 1e9
        for i, phase in enumerate(results["phases"]):
            if phase["begun"] and not workload["bulk"]:
                start, end = ((phase[key] - results["begin_ns"]) / 1e9 for key in ("begin_ns", "end_ns"))
                yield i, Case(workload, workload["phases"][i], start, end, reach)


def compare_phases(screen: str, page: str, writeup: str, results: dict[str, Any], plan: dict[str, Any],
                   seen: list[str]) -> Iterator[str]:
    """Appends each state that was compared to `seen`."""
    on_page, in_writeup = page_states(page), writeup_states(writeup)
    column = re.search(r"([\d.]+) s a column", screen)
    for i, case in cases(results, plan):
        name = case.workload["name"]
        row = re.search(rf"^{re.escape(name)} [a-z ]*([^a-z ]\S*)", screen, re.MULTILINE)
        has_no_room = not column and results.get("application")
        if not ((row and column) or has_no_room) or i >= min(len(on_page), len(in_writeup)):
            yield f"{name} in phase {i + 1}: a report lacks it"
            continue
        state, written = on_page[i][name], in_writeup[i].get(name, "available")
        written = written.replace("answered by only some brokers", "some brokers not responding")
        seen.append(state)
        problems = [*check_results(case, state)]
        if row and column:
            problems += check_screen(case, state, row[1], float(column[1]))
        problems += [f"the write-up has {written}"] if written != state else []
        yield from (f"{name} in phase {i + 1} is {state} on the page, but {x}" for x in problems)
