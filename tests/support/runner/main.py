"""Runs tests, prints a line for each part and the failures in full, and ends in "N passed, N failed, N skipped".

WHAT is any of:
  test, all, soak   the tests of `make test`, `make test-all` and `make test-soak`
  slice             some minutes of the slow tests: one in rotation, and those that cover what the last commits changed
  unit, replay      the tests that need no cluster
  a folder          of tests/live, such as faults: each of its parts once
  a script          its path: once, with the environment as it is

`all`, `soak` and folders go on where they ended: they leave out the rows that have passed in this build tree on the same
sources.

V=1 shows every check. BUILD names the build tree.
SEED chooses the slice, and where a script takes some of its cases; by default it follows from the sources.
"""

import argparse
import os
import re
import signal
import sys

import changes
import choice
import lanes
import parts
from passes import Passes

SLICE_SECONDS = 420
# These always run whole.
SHORT = ("test", "slice", "unit", "replay")


def is_long(what: str) -> bool:
    return what not in SHORT and not what.endswith(".sh")


def choose(what: str, arguments: argparse.Namespace, passed: set[str]) -> list[parts.Part]:
    if what == "slice":
        changed = changes.committed() if arguments.changed is None else [arguments.changed]
        return choice.slice_of(changed, os.environ["SEED"], arguments.seconds or SLICE_SECONDS)
    found = [part for part in choice.named(what) if re.search(arguments.only, str(part))]
    if is_long(what):
        left = [part for part in found if str(part) not in passed]
        if len(left) < len(found):
            print(f"# {len(found) - len(left)} parts have passed on these sources already; --again or AGAIN=1 repeats them", file=sys.stderr)
        found = left
    return choice.first_of(found, arguments.seconds) if arguments.seconds else found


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
    passes = Passes() if any(map(is_long, arguments.what)) else None
    passed = passes.read() if passes and not arguments.again else set()
    try:
        chosen = [part for what in arguments.what for part in choose(what, arguments, passed)]
    except parts.Mistake as mistake:
        print(f"run.sh: {mistake}", file=sys.stderr)
        return 2
    if arguments.list:
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        for part in chosen:
            print(part.seconds, "alone" if part.is_alone else "shared", part)
        return 0
    if not passes:
        return lanes.run(chosen, lambda *_: None)
    if not chosen:
        print("# there is nothing to run")
        return 0
    return lanes.run(chosen, passes.note)


if __name__ == "__main__":
    sys.exit(main())
