"""judge.py APP bugs|correct RESULTS : TAP lines on whether `kchaos check` has named what is wrong, and nothing else."""

import json
import pathlib
import sys

FAMILIES = {"spring": "java", "streams": "java", "fastapi": "aiokafka", "kafka-go": "kafka-go", "kafkajs": "kafkajs"}
# Each bug, with words of its advice that the correct version follows.
BUGS = {
    "spring": {
        "unchecked-send": ".get()",
        "skipped-after-error": "UNLIMITED_ATTEMPTS",
        "poison": "ErrorHandlingDeserializer",
    },
    "streams": {"processed-twice": "exactly_once_v2", "poison": "LogAndContinueExceptionHandler"},
    "fastapi": {
        "unchecked-send": "send_and_wait",
        "acks-1": "",
        "no-idempotence": "enable_idempotence=True",
        "early-commit": "consumer.commit()",
    },
    "kafka-go": {"acks-1": "kafka.RequireAll", "early-commit": "FetchMessage()", "poison": ""},
    "kafkajs": {"unchecked-send": "await producer.send", "no-idempotence": "idempotent: true", "crash": "events.CRASH"},
}
LEFT = {"kafka-go": {"no-idempotence": "has no idempotent producer"}}
# The stores drop duplicates.
WARNINGS = {"poison", "no-idempotence"}

app, variant, path = sys.argv[1:]
results = json.loads(pathlib.Path(path).read_text())
problems = [problem for client in results["application"]["clients"] for problem in client["problems"]]
wanted = BUGS[app] if variant == "bugs" else LEFT.get(app, {})
if (app, variant) == ("kafka-go", "bugs"):
    # ReadMessage also drops a record whose commit fails, which depends on the broker that dies.
    problems = [problem for problem in problems if problem["kind"] != "skipped-after-error"]
# A broker that was killed may refuse the retry of a batch that it has. Without transactions, Java then sends it in a new epoch.
was_refused = any(b"OutOfOrderSequenceException" in log.read_bytes() for log in pathlib.Path(path).parent.glob("logs/kafka*.log"))
if was_refused and any(problem["kind"] == "sent-again" for problem in problems):
    if app == "spring":
        wanted["sent-again"] = "none is needed"
        WARNINGS.add("sent-again")
    elif (app, variant) == ("streams", "bugs"):
        wanted["sent-again"] = "exactly_once_v2"
failures = []


def same(text, found, right):
    print(f"{'ok' if found == right else 'not ok'} - {app}-{variant}: {text}: {' '.join(sorted(found)) or 'none'}")
    if found != right:
        print("# instead of:", *sorted(right))
        failures.append(text)


same("problems", {p["kind"] for p in problems}, set(wanted))
same("those with damage", {p["kind"] for p in problems if not p["risk"]}, set(wanted) - WARNINGS)
same("those with other advice", {p["kind"] for p in problems if wanted.get(p["kind"], "") not in (p.get("change") or "")}, set())
clients = [c for c in results["capture"]["clients"] if not c["own"] and (c["topics_written"] or c["topics_read"])]
same("library", {client["family"] for client in clients}, {FAMILIES[app]})
sys.exit(bool(failures))
