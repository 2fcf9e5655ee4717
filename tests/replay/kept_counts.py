"""Kept runs that have a tests/data/runs/NAME.counts give these verdicts and counts. KCHAOS_ACCEPT does not renew them."""
import difflib
import runpy
import sys

import kept

lines = runpy.run_path(str(kept.ARCHIVES / "counts.py"))["lines"]
files = sorted(kept.ARCHIVES.glob("*.counts"))
failed = not files
for file in files:
    recorded, found = file.read_text(encoding="utf-8").splitlines(), list(lines(kept.results(file.stem)))
    for line in difflib.unified_diff(recorded, found, "recorded", "found", lineterm="", n=0):
        print(f"# {line}")
    failed |= recorded != found
    print(f"{'ok' if recorded == found else 'not ok'} - {file.stem} has the verdicts and counts that were found when it was recorded")
sys.exit(failed)
