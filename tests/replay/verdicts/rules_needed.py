"""Analyses the run that each row of application/analyse/clients/rules.h names, with and without that row. The results must differ.

If the row says "NAME, edited", the function of the row's name below first edits a copy of that run. It also says what the
row then makes of it.
"""
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import kept
from edits import (
    BESIDE,
    JOIN_GROUP,
    MARKED_FAILED,
    NOTES,
    UNCOMMITTED,
    Edited,
    ns,
)

TOOL = kept.PROGRAM.with_name("without_rule")
EDITS = {}


def edit(says="", prevents=""):
    """The row makes the words `says` more frequent in the results, and `prevents` rarer."""
    def register(function):
        EDITS[function.__name__] = function, says, prevents
        return function
    return register


NEVER_BACK, ONE_BOOTSTRAP, CRASH, LOST = '"never-back"', '"one-bootstrap"', '"crash"', "lost ids"

# ---- In planted-clients, the first fault comes at 26.6 s, and Kafka is whole from 124 s to 176 s. At 178 s, the application is
# restarted while kafka1 is down. The run ends at 187.5 s. The service `extra` is new, and is not restarted. ----

END = 187.5


@edit(says='"unknown"')
def client_never_succeeded(run):
    run.add_writer("extra", "w", asks_until=100)


@edit(prevents=NEVER_BACK)
def client_met_no_fault(run):
    run.add_reader("extra", "r", (15, 18))


@edit(prevents=NEVER_BACK)
def client_is_partly_seen(run):
    run.add_notes({"kind": "unread", "connection": run.add_reader("extra", "r", (15, 60)), "at_ns": ns(60), "value": 1})


@edit(says=NEVER_BACK)
def consumer_finished_before_topic(run):
    run.add_reader("extra", "r", (15, 60), group="never-commits")
    run.add_exit("extra", 60.5, code=0)


@edit(says='"unknown"')
def client_finished(run):
    run.add_writer("extra", "w", (15, 60))
    run.add_exit("extra", 60.5, code=0)


@edit(prevents=NEVER_BACK)
def absence_ended_too_soon(run):
    run.add_reader("extra", "r", (15, 160))


@edit(prevents=NEVER_BACK)
def member_was_kept_out(run):
    run.add_notes({"kind": "error", "connection": run.add_reader("extra", "r", (15, 60), group="g"), "request": JOIN_GROUP,
                   "value": 15, "count": 50, "at_ns": ns(125), "until_ns": ns(END)})


@edit(prevents=NEVER_BACK)
def reader_may_await_retry(run):
    run.add_reader("extra", "r", (15, 60), topic="orders-retry", group="g")


@edit(prevents=NEVER_BACK)
def reader_has_read_once(run):
    run.add_notes({"kind": "progress", "connection": run.add_reader("extra", "r", (15, 18), asks_until=END), "at_ns": ns(18), "value": 1})


@edit(prevents=NEVER_BACK)
def client_has_successor(run):
    run.add_reader("extra", "r-1", (15, 60))
    run.add_reader("extra", "r-2", (61, END))


@edit(prevents=NEVER_BACK)
def client_had_successor_until_restart(run):
    run.add_reader("billing", "r-1", (15, 60), (179, END))
    run.add_reader("billing", "r-2", (61, 177))


@edit(prevents='"unknown"')
def client_gave_way_at_restart(run):
    client_had_successor_until_restart(run)


def add_reader_of_kafka1(run, start_takes=0.5):
    """It does not connect again after the restart."""
    started = next(event["t"] for event in run.lines("engine.jsonl") if event.get("node") == run.service("billing") and event["what"] == "start")
    run.add_reader("billing", "r-1", (started / 1e9 + start_takes, 177), node=1)


@edit(prevents='"unknown"')
def absence_is_of_bootstrap(run):
    add_reader_of_kafka1(run)


@edit(prevents=ONE_BOOTSTRAP)
def successor_reached_other_broker(run):
    add_reader_of_kafka1(run)
    run.add_reader("billing", "r-2", (179, END))


@edit(prevents=ONE_BOOTSTRAP)
def broker_was_back_in_time(run):
    add_reader_of_kafka1(run, start_takes=8)


@edit(prevents=ONE_BOOTSTRAP)
def bootstrap_was_not_seen(run):
    run.change(NOTES, lambda note: note.get("service") == "stock", value=0)


@edit(prevents=ONE_BOOTSTRAP)
def bootstrap_is_of_replaced_kafka(run):
    run.change_header(run.header, replacement={"nodes": 3, "changes": []})


@edit(prevents=ONE_BOOTSTRAP)
def start_failed_outside_kafka(run):
    run.set_log("stock", 179.2, "Error: the database refuses the connection")


def add_writer_without_failover(run):
    """A broker dies at the start of the phase `recovery`, and the writer is silent until that ends."""
    run.add_action("kill", 2, 7, 124.6)
    run.add_writer("extra", "w-1", (15, 125), (177, END))


@edit(prevents='"no-failover"')
def process_was_down(run):
    add_writer_without_failover(run)
    for index, (kind, at) in enumerate((("pause", 125), ("unpause", 176.5))):
        run.add_action(kind, run.service("extra"), 7, at, action=100 + index)


@edit(prevents='"no-failover"')
def writer_may_lack_input(run):
    add_writer_without_failover(run)
    run.add_reader("extra", "r", (15, END))


@edit(prevents='"no-failover"')
def other_client_took_over(run):
    add_writer_without_failover(run)
    run.add_writer("extra", "w-2", (126, END))


@edit(prevents=CRASH)
def exit_is_early(run):
    run.add_exit("billing", 23, restarts=True)


@edit(prevents=CRASH)
def exit_is_from_outside(run):
    run.add_engine_event("billing", "kill", 149.9, detail="9")
    run.add_exit("billing", 150, code=137, restarts=True)


@edit(prevents=CRASH)
def exit_is_of_bystander(run):
    run.add_exit("extra", 150)


@edit(prevents="at an error of Kafka")
def exit_is_silent_about_kafka(run):
    run.add_exit("billing", 150, restarts=True)


@edit(prevents=CRASH)
def exit_repeats_named_one(run):
    run.add_exit("billing", 140, restarts=True)
    run.add_exit("billing", 150, restarts=True)


# ---- kafkajs-bugs, whose worker crashes ----

@edit(prevents=CRASH)
def service_lacks_its_kafka(run):
    run.change_header(run.header["replacement"], changes=[{"kind": "dead_address", "subject": "worker", "from": "kafka:8081"}])


# ---- design-outbox has the stages orders, outbox, a topic and invoices. Its database fails at 132.6 s, its application is
# restarted at 142 s, and the poison record comes at 194 s. ----

@edit(prevents='"fail"')
def exit_is_restart_after_refusal(run):
    run.add_exit("billing", 135, restarts=True)


@edit(says="not seen whether it came back")
def writer_may_be_idle(run):
    run.add_writer("extra", "w", (40, 60))


@edit(says="K959")
def stage_is_volatile(run):
    run.drop_ids(run.ids(3)[:-200], 3)


@edit(says="K981")
def empty_table_may_be_outbox(run):
    run.change_stage(1, role="undecided")


@edit(prevents=LOST)
def table_may_be_purged(run):
    run.drop_ids(run.ids(0)[:200], 0)


@edit(prevents="K960")
def id_is_uncommitted_behind_poison(run):
    """In spring-bugs, whose reader is stuck on the poison record."""
    run.add_ids(run.ids(0)[-1:], UNCOMMITTED)


# ---- design-dual-write has the stages orders, a topic and invoices. Requests that failed are only in the first. ----

DUAL_WRITE = '"dual-write"'


@edit(prevents=DUAL_WRITE)
def stages_are_still_moving(run):
    run.change_reading(1, drained=False)


@edit(prevents=DUAL_WRITE)
def id_comes_from_response(run):
    run.change_header(run.workload, id_from="id")


@edit(says='"not-tried"')
def request_is_beyond_poison_horizon(run):
    run.change_reading(2, complete=False, as_of_ns=ns(25))


@edit(prevents=DUAL_WRITE)
def path_has_no_topic(run):
    run.change_stage(1, kind="command", place="table")


@edit(prevents=DUAL_WRITE)
def request_is_marked_failed(run):
    run.add_ids(set(run.ids(0)) - set(run.ids(1)), MARKED_FAILED)


# ---- documents-mongo-correct has a topic, and a table that `worker` writes. Its only fault comes at 19.2 s. ----

def lose(run, which=-20, stages=(1,)):
    """Takes one id away, and returns it as a list."""
    ids = [run.ids(1)[which]]
    run.drop_ids(ids, *stages)
    return ids


def lose_line(run, which=-20):
    run.change_stage(1, place="log", target="worker")
    lose(run, which)


@edit(says="ended before")
def stage_was_not_looked_up(run):
    run.remove("events.jsonl", lambda event: event["event"] == "arrival")


@edit(prevents=LOST)
def id_may_be_in_unread_topic(run):
    lose(run)
    run.add_topic_beside("orders-dlt", complete=False, text="no leader")


@edit(prevents=LOST)
def id_is_uncommitted(run):
    run.add_ids(lose(run), UNCOMMITTED)


@edit(prevents=LOST)
def id_precedes_reader(run):
    run.change_stage(1, whole_from=lose(run, 0)[0] + 1)


@edit(prevents=LOST)
def log_has_known_gap(run):
    lose_line(run)
    run.change_reading(1, text="lines are missing")


@edit(prevents=LOST)
def log_may_be_printed_late(run):
    lose_line(run)
    run.add_exit("worker", 22, restarts=True)


@edit(prevents=LOST)
def log_lost_its_daemon(run):
    lose_line(run)
    run.add_action("kill-engine", 1, 2, 22)


@edit(prevents=LOST)
def log_is_of_one_member(run):
    lose_line(run)
    run.add_reader("extra", "r", (15, 25), group=next(note["name"] for note in run.lines(NOTES) if note["kind"] == "join"))


@edit(prevents=LOST)
def log_may_have_ended(run):
    lose_line(run, -1)


@edit(prevents=LOST)
def topic_was_recreated(run):
    lose(run, 0, stages=(0, 1))
    run.add("observer.jsonl", {"t": ns(19), "event": "topic", "node": 1, "topic": "orders", "id": "AAAAAAAAAAAAAAAAAAAAAg", "partitions": 1})


@edit(prevents=LOST)
def id_may_wait_in_other_kafka(run):
    lose(run, 0, stages=(0, 1))
    run.change_header(run.header, replacement={"nodes": 0, "changes": [{"kind": "other_kafka", "subject": "source"}]})


@edit(prevents=LOST)
def topic_was_compacted(run):
    run.change_reading(0, offsets=len(run.ids(0)), read=len(run.ids(0)) - 1)
    lose(run, stages=(0,))
    snapshots = run.lines("snapshots.jsonl")
    for topic in snapshots[-1]["topics"]:
        topic["configs"] = [{"name": "cleanup.policy", "value": "compact"}]
    run.write_lines("snapshots.jsonl", snapshots)


@edit(prevents=LOST)
def stage_is_busy(run):
    lose(run, -1)
    run.change_reading(1, grown=5)


@edit(prevents=LOST)
def id_may_wait_in_writer(run):
    lose(run, -1, stages=(0, 1))


# ---- other runs ----

@edit(prevents=LOST)
def id_is_in_unproven_topic(run):
    run.change_header(run.workload, names_dead_letters=False, dead_letters=[])


@edit(prevents=LOST)
def id_is_dead_letter_of_some_reader(run):
    run.add_ids(lose(run, stages=(1, 2)), BESIDE)
    run.add_topic_beside("orders-dlt", dead_letters=1)


def judgements(results):
    """What the rows can change, as text. Each lost id adds the words LOST."""
    lost = sum(arrivals["lost"] for arrivals in results.get("arrivals", []))
    return json.dumps([results["expectations"], results.get("application"), results.get("arrivals"), [LOST] * lost])


def what_is_wrong(rule, shown_by):
    name, _, is_edited = shown_by.partition(", ")
    function, says, prevents = EDITS.pop(rule) if is_edited else (None, "", "")
    with tempfile.TemporaryDirectory(dir=kept.cache()) as scratch:
        run = shutil.copytree(kept.run(name), Path(scratch, name), copy_function=os.link)
        if function:
            function(Edited(run))
        done = subprocess.run([TOOL, rule, run], capture_output=True, text=True, check=False)
    if done.returncode:
        return done.stderr
    with_row, without = map(judgements, json.loads(done.stdout))
    if says and with_row.count(says) <= without.count(says):
        return f"the row does not add {says}"
    if prevents and with_row.count(prevents) >= without.count(prevents):
        return f"the row does not prevent {prevents}"
    return "the results are the same without the row" if with_row == without else None


failed = False
for row in subprocess.check_output([TOOL], text=True).splitlines():
    wrong = what_is_wrong(*row.split(" ", 1))
    failed |= bool(wrong)
    print(f"not ok - {row}: {wrong}" if wrong else f"ok - {row}")
print(f"not ok - no row has the edits {list(EDITS)}" if EDITS else "ok - each edit belongs to a row")
sys.exit(failed or bool(EDITS))
