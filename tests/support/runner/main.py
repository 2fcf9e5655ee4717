"""Runs tests, prints a line for each part and the failures in full, and ends in "N passed, N failed, N skipped".

WHAT is any of:
  test, all, soak   the tests of `make test`, `make test-all` and `make test-soak`
  slice             some minutes of the slow tests, first those that cover what the last commits changed
  due               each row that has not passed since a file that it covers changed, the oldest first
  unit, replay      the tests that need no cluster
  a folder          of tests/live, such as faults: each of its parts once
  a script          its path: once, with the environment as it is

`all`, `soak` and folders go on where they ended: they leave out the rows that have passed in this build tree on the same
sources. They and `due` write each pass to tests/live/passed.txt.

V=1 shows every check. BUILD names the build tree.
SEED chooses where a script takes some of its cases; by default it follows from the sources.
"""

import argparse
import os
import re
import signal
import sys

import choice
import lanes
import parts
from passes import Passes

SLICE_SECONDS = 420
# These leave the clone as it is, and always run.
SHORT = ("test", "slice", "unit", "replay")


def is_long(what: str) -> bool:
    return what not in SHORT and not what.endswith(".sh")


def choose(what: str, arguments: argparse.Namespace, passes: Passes) -> list[parts.Part]:
    if what == "slice":
        changes = choice.recent_changes() if arguments.changed is None else [arguments.changed]
        return choice.slice_of(passes.days(), changes, os.environ["SEED"], arguments.seconds or SLICE_SECONDS)
    found = passes.due() if what == "due" else choice.named(what)
    found = [part for part in found if re.search(arguments.only, str(part))]
    if what != "due" and is_long(what) and not arguments.again:
        left = [part for part in found if not passes.has_passed_here(part)]
        if len(left) < len(found):
            print(f"# {len(found) - len(left)} parts have passed on these sources already; --again or AGAIN=1 repeats them", file=sys.stderr)
        found = left
    return choice.first_of(found, arguments.seconds) if arguments.seconds else found


def describe_due(passes: Passes) -> str:
    due = passes.due()
    minutes = sum(row.seconds for row in due) / 60
    return f"{len(due)} of {len(passes.rows)} rows are due, {minutes:.0f} min" + ("; tests/run.sh --list due names them" if due else "")


def main() -> int:
    parser = argparse.ArgumentParser("run.sh", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", nargs="+", metavar="WHAT")
    parser.add_argument("--list", action="store_true", help="print the parts and their seconds, and run nothing")
    parser.add_argument("--seconds", type=int, help="take only as many parts as fit into this time")
    parser.add_argument("--only", default="", metavar="PATTERN", help="take only the parts that this regular expression matches")
    parser.add_argument("--again", action="store_true", default=bool(os.environ.get("AGAIN")), help="also what has passed already")
    parser.add_argument("--changed", nargs="*", metavar="FILE", help="for the slice, instead of what git says")
    arguments = parser.parse_args()
    os.chdir(parts.TOP)
    os.environ.setdefault("SEED", choice.seed_of_sources())
    try:
        passes = Passes(parts.live())
        chosen = [part for what in arguments.what for part in choose(what, arguments, passes)]
    except parts.Mistake as mistake:
        print(f"run.sh: {mistake}", file=sys.stderr)
        return 2
    if arguments.list:
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        for part in chosen:
            print(part.seconds, "alone" if part.is_alone else "shared", part)
        return 0
    if not any(map(is_long, arguments.what)):
        return lanes.run(chosen, lambda *_: None, str)
    if not chosen:
        print(f"# there is nothing to run; {describe_due(passes)}")
        return 0
    passes.read_sources()
    return lanes.run(chosen, passes.note, lambda: describe_due(passes))


if __name__ == "__main__":
    sys.exit(main())
