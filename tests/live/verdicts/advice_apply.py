"""advice_apply.py RUN DIR KIND[:OF]...: writes the files of RUN to DIR, changed as its next steps say."""

import json
import sys
from pathlib import Path

import yaml

# Kafka's names of what a scenario has keys for.
KEYS = {"acks": "acks", "enable.idempotence": "idempotent", "replication.factor": "replication"}


def find_step(results: dict, wanted: str) -> dict:
    kind, _, of = wanted.partition(":")
    for expectation in results["expectations"]:
        for step in expectation["next_steps"]:
            if step["kind"] == kind and (step["of"] or "") == of:
                return step
    sys.exit(f"# the run has no next step {wanted}")


def change(scenario: dict, compose: dict, step: dict, setting: str, value: str) -> None:
    if step["scope"] == "nodes":
        for service in compose["services"].values():
            service["environment"]["KAFKA_" + setting.upper().replace(".", "_")] = value
        return
    owner = scenario[step["scope"] + "s"][step["of"]]
    if setting in KEYS:
        owner[KEYS[setting]] = yaml.safe_load(value)
    else:
        owner.setdefault("config", {})[setting] = yaml.safe_load(value)


def main(run: Path, out: Path, wanted: list[str]) -> None:
    results = json.loads((run / "results.json").read_text())
    scenario = yaml.safe_load((run / "scenario.yaml").read_text())
    compose = yaml.safe_load((run / "compose.yaml").read_text())
    for step in (find_step(results, name) for name in wanted):
        print("#", step["text"])
        for one in step["changes"]:
            change(scenario, compose, step, one["setting"], one["advised"])
    out.mkdir()
    (out / "scenario.yaml").write_text(yaml.safe_dump(scenario, sort_keys=False))
    (out / "compose.yaml").write_text(yaml.safe_dump(compose, sort_keys=False))


main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3:])
