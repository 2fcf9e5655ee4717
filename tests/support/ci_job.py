#!/usr/bin/env python3
"""Runs a CI job in the current folder, which is its checkout, and exits as the job does.

    ci_job.py github WORKFLOW STORE    STORE has the repositories that are checked out, the cache and the artifacts
    ci_job.py gitlab FILE

Commands run as they stand. Only what GitHub's own actions and the runners do is imitated; anything unknown is an error.
The environment stands for the repository's variables and secrets. With FROM_FORK=1 there are none, as for a pull request from a fork.
JOB_REF is pull/NUMBER, or heads/BRANCH for a push. A job restores only what it has cached for that, or for the branch main.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import-untyped]

Step = dict[str, Any]
REF = os.environ.get("JOB_REF", "pull/1")


def read_yaml(path: Path) -> dict[str, Any]:
    """By libyaml where PyYAML has it, which is ten times as fast."""
    return dict(yaml.load(path.read_text(), getattr(yaml, "CSafeLoader", yaml.SafeLoader)))


def evaluate(expression: str, context: dict[str, str]) -> str:
    for name in map(str.strip, expression.split("||")):
        if name.startswith(("vars.", "secrets.")):
            value = "" if os.environ.get("FROM_FORK") else os.environ.get(name.partition(".")[2], "")
        else:
            value = context.get(name, "") if name.startswith("steps.") else context[name]
        if value:
            return value
    return ""


def expand(values: dict[str, str], context: dict[str, str]) -> dict[str, str]:
    return {k: re.sub(r"\$\{\{(.*?)\}\}", lambda m: evaluate(m[1], context), str(v)) for k, v in values.items()}


def is_due(step: Step, context: dict[str, str], code: int) -> bool:
    terms = step["if"].split(" && ") if "if" in step else []
    assert all(term == "always()" or term.endswith(" != ''") for term in terms), terms
    holds = all(term == "always()" or evaluate(term.removesuffix(" != ''"), context) for term in terms)
    return holds and (code == 0 or "always()" in terms)


def imitate(action: str, inputs: dict[str, str], store: Path) -> None:
    if action in ("actions/checkout@v4", "actions/checkout@v7"):
        if inputs:
            branch = ["--branch", inputs["ref"]] if inputs["ref"] else []
            origin = f"{os.environ['GITHUB_SERVER_URL']}/{inputs['repository']}"
            shutil.rmtree(inputs["path"], ignore_errors=True)
            clone = ["git", "clone", *branch, str(store / inputs["repository"]), inputs["path"]]
            subprocess.run(clone, check=True, capture_output=True)
            subprocess.run(["git", "-C", inputs["path"], "remote", "set-url", "origin", origin], check=True)
    elif action == "actions/cache/restore@v6":
        for cached in (store / "cache" / ref / inputs["key"] for ref in (REF, "heads/main")):
            if cached.exists():
                shutil.copytree(cached, inputs["path"])
                break
    elif action == "actions/cache/save@v6":
        shutil.copytree(inputs["path"], store / "cache" / REF / inputs["key"])
    else:
        assert action == "actions/upload-artifact@v7", action
        folder, *excluded = inputs["path"].strip().splitlines()
        assert all(pattern.startswith("!") for pattern in excluded), excluded
        patterns = [pattern[1:].replace("**/", "*") for pattern in excluded]

        def left_out(parent: str, names: list[str]) -> list[str]:
            return [n for n in names if any(fnmatch(f"{parent}/{n}", pattern) for pattern in patterns)]

        shutil.copytree(folder, store / "artifacts" / inputs["name"], ignore=left_out)


def run_script(step: Step, context: dict[str, str]) -> int:
    assert "${{" not in step["run"], "an input must not become a command"
    with tempfile.NamedTemporaryFile("r") as outputs:
        env = {**os.environ, **expand(step.get("env", {}), context), "GITHUB_OUTPUT": outputs.name}
        code = subprocess.call([step["shell"], "-eo", "pipefail", "-c", step["run"]], env=env)
        for line in outputs.read().splitlines():
            name, value = line.split("=", 1)
            context[f"steps.{step['id']}.outputs.{name}"] = value
    return code


def run_action(uses: str, inputs: dict[str, str], store: Path) -> int:
    path, _, ref = uses.partition("@")
    folder = Path(path).resolve()
    context = {"github.action_repository": "/".join(path.split("/")[:2]) if ref else "", "github.action_ref": ref}
    if ref:
        copies = Path(tempfile.mkdtemp(dir=os.environ["RUNNER_TEMP"]))
        repository = context["github.action_repository"]
        shutil.copytree(store / repository, copies / repository, ignore=shutil.ignore_patterns(".git"))
        folder = copies / path
    action = read_yaml(folder / "action.yml")
    assert set(inputs) <= set(action["inputs"]), inputs
    context |= {f"inputs.{k}": inputs.get(k, v.get("default", "")) for k, v in action["inputs"].items()}
    os.environ["GITHUB_ACTION_PATH"] = str(folder)
    return run_steps(action["runs"]["steps"], context, store)


def run_steps(steps: list[Step], context: dict[str, str], store: Path) -> int:
    code = 0
    for step in steps:
        if not is_due(step, context, code):
            continue
        inputs = expand(step.get("with", {}), context)
        if "run" in step:
            code = run_script(step, context) or code
        elif step["uses"].startswith("actions/"):
            imitate(step["uses"], inputs, store)
        else:
            code = run_action(step["uses"], inputs, store) or code
    return code


def run_github(workflow: dict[Any, Any], store: Path) -> int:
    if REF.startswith("heads/"):
        events = workflow[True]  # PyYAML reads `on` as a truth value
        assert REF.removeprefix("heads/") in events["push"]["branches"], "this push starts no job"
    (job,) = workflow["jobs"].values()
    with tempfile.TemporaryDirectory() as temp:
        os.environ.update(RUNNER_TEMP=temp, GITHUB_PATH=f"{temp}/path", GITHUB_ACTIONS="true")
        os.environ["GITHUB_STEP_SUMMARY"] = str(store / "summary.md")
        return run_steps(job["steps"], {}, store)


def run_gitlab(pipeline: dict[str, Any]) -> int:
    """The environment stands for the project's variables, which take precedence over the job's."""
    (job,) = pipeline.values()
    return subprocess.call(["sh", "-ec", "\n".join(job["script"])], env={**job["variables"], **os.environ})


if __name__ == "__main__":
    document = read_yaml(Path(sys.argv[2]))
    sys.exit(run_github(document, Path(sys.argv[3])) if sys.argv[1] == "github" else run_gitlab(document))
