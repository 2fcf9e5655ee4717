"""kept.py [--also NAME]... [SHAPE...] : unpacks the sample of the kept runs and those named, and makes these reports of each.
With ALL_KEPT=1 it takes all kept runs. It prints the folder that has them, and then their names.

    runs/NAME/            the run as it was recorded. Tests only read it, and change a copy
    reports/NAME/SHAPE    a report: en.short, ru.md, ...; `describe`; `exit-code` of `kchaos analyse`

The folder is below $BUILD/kept. It belongs to one program and one set of archives, so each report is made once for all
scripts. Several may ask at the same time.
"""
import argparse
import fcntl
import functools
import gc
import hashlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

TOP = Path(__file__).resolve().parents[3]
ARCHIVES = TOP / "tests/data/runs"
SAMPLE = ARCHIVES / "sample.txt"
# What is accepted must be accepted for all runs.
TAKES_ALL = bool(os.environ.get("ALL_KEPT") or os.environ.get("KCHAOS_ACCEPT"))
BUILD = Path(os.environ.get("BUILD") or TOP / "build/release").absolute()
PROGRAM = Path(os.environ.get("KCHAOS") or BUILD / "kchaos").absolute()
# One analysis writes all of these.
ANALYSED = {"en.json": "results.json", "en.html": "report.html", "en.junit": "junit.xml", "exit-code": "exit-code"}
# Most scripts read some of these, and one call of many_reports.c makes them all.
USUAL = ("en.text", "en.short", "en.summary", "en.md", "en.details", "en.tap", "en.csv", "en.print", "ru.md")
MANY_REPORTS = PROGRAM.with_name("many_reports")

# The scripts read millions of events, which have no cycles to collect.
gc.set_threshold(200_000)


def all_names():
    return sorted(path.name.removesuffix(".tar.xz") for path in ARCHIVES.glob("*.tar.xz"))


def sample():
    return [line for line in SAMPLE.read_text().splitlines() if not line.startswith("#")]


def names(also=()):
    """`also` are runs of which a test says something in particular."""
    return sorted({*(all_names() if TAKES_ALL else sample()), *also})


def unpack(name, folder):
    """The folder in the archive may have another name."""
    Path(folder).mkdir(parents=True, exist_ok=True)
    subprocess.run(["tar", "-C", folder, "--strip-components=1", "-xJf", ARCHIVES / f"{name}.tar.xz"], check=True)
    return Path(folder)


@functools.cache
def cache():
    inputs = (PROGRAM, SAMPLE, *Path(__file__).parent.glob("*.py"), *ARCHIVES.glob("*.tar.xz"))
    key = hashlib.sha256(repr(sorted((path.name, path.stat().st_size, path.stat().st_mtime_ns) for path in inputs)).encode())
    folder = BUILD / "kept" / key.hexdigest()[:16]
    for part in ("runs", "reports", "locks"):
        (folder / part).mkdir(parents=True, exist_ok=True)
    for old in set(folder.parent.iterdir()) - {folder}:
        shutil.rmtree(old, ignore_errors=True)
    return folder


def options_of(shape):
    lang, form = shape.split(".")
    return ["--lang", lang, "--format", *(["md", "--verbose"] if form == "details" else [form])]


def tell(name, shape):
    """Not from the cache. Reports name the run by its path, which is therefore the same everywhere."""
    if shape == "describe":  # refuses a run without snapshots
        return subprocess.run([PROGRAM, shape, name], cwd=cache() / "runs", check=False, capture_output=True).stdout
    return subprocess.check_output([PROGRAM, "report", *options_of(shape), name], cwd=cache() / "runs")


def tell_many(run, shapes, folder):
    """Writes the files FOLDER/SHAPE, by the program itself unless many_reports is as new. reports.py compares the two."""
    if MANY_REPORTS.exists() and MANY_REPORTS.stat().st_mtime >= PROGRAM.stat().st_mtime:
        subprocess.run([MANY_REPORTS, run.name, folder, *shapes], cwd=run.parent, check=True)
    else:
        for shape in shapes:
            Path(folder, shape).write_bytes(subprocess.check_output([PROGRAM, "report", *options_of(shape), run.name], cwd=run.parent))
    return {shape: Path(folder, shape) for shape in shapes}


def analyse(name, scratch):
    run = shutil.copytree(cache() / "runs" / name, scratch / name, copy_function=os.link)
    done = subprocess.run([PROGRAM, "analyse", "-q", name], cwd=scratch, env={"PATH": str(scratch)}, check=False,
                          capture_output=True, text=True)
    if done.returncode not in (0, 1, 4):
        sys.exit(f"not ok - the analysis of {name} ended with {done.returncode}: {done.stderr}")
    (run / "exit-code").write_text(str(done.returncode))
    return {shape: run / file for shape, file in ANALYSED.items()}


def make(name, shapes, scratch):
    """Each part appears at once, so an interrupted test leaves no half of one."""
    run, reports = cache() / "runs" / name, cache() / "reports" / name
    if not run.exists():
        unpack(name, scratch / "unpacked").rename(run)
    reports.mkdir(exist_ok=True)
    for shape in shapes:
        if (reports / shape).exists():
            continue
        if shape in ANALYSED:
            made = analyse(name, scratch)
        elif shape in USUAL and name in names():
            made = tell_many(run, USUAL, scratch)
        elif shape in USUAL:  # few tests read the page for paper
            made = tell_many(run, [x for x in USUAL if x != "en.print" or x in shapes], scratch)
        else:
            made = {shape: scratch / shape}
            made[shape].write_bytes(tell(name, shape))
        for made_shape, path in made.items():
            path.rename(reports / made_shape)


def provide(name, shapes, waits=True):
    """False: another script works on this run."""
    if (cache() / "runs" / name).exists() and all((cache() / "reports" / name / shape).exists() for shape in shapes):
        return True
    with open(cache() / "locks" / name, "w", encoding="utf-8") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | (0 if waits else fcntl.LOCK_NB))
        except BlockingIOError:
            return False
        with tempfile.TemporaryDirectory(dir=cache()) as scratch:
            make(name, shapes, Path(scratch))
    return True


def runs(*shapes, also=(), only=None):
    """The folders of names(), or of `only`, of which these reports are then ready."""
    chosen = only or names(also)
    for name in [name for name in chosen if not provide(name, shapes, waits=False)]:
        provide(name, shapes)
    assert chosen, f"{SAMPLE} has no run"
    return [cache() / "runs" / name for name in chosen]


def run(name):
    provide(name, [])
    return cache() / "runs" / name


def copy(name, parent):
    """A run that may be changed."""
    return shutil.copytree(run(name), Path(parent, name))


def report(name, shape):
    provide(name, [shape])
    return (cache() / "reports" / name / shape).read_bytes().decode()


def results(name):
    return json.loads(report(name, "en.json"))


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--also", action="append", default=[])
    parser.add_argument("shapes", nargs="*")
    arguments = parser.parse_args()
    print(cache(), *(run.name for run in runs(*arguments.shapes, also=arguments.also)), sep="\n")
