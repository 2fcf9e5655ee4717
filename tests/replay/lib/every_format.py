"""The program of BUILD reads each kept run, and writes it in every format. This is for the sanitizers, and for gcov."""
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import kept

SHAPES = ("en.short", "en.text", "en.summary", "en.json", "en.html", "en.junit", "en.tap", "en.csv", "ru.details", "en.print")
ACCEPTED = kept.TOP / "tests/replay/reports/accepted"


def complaint(name):
    with tempfile.TemporaryDirectory() as scratch:
        kept.unpack(name, Path(scratch, name))
        done = subprocess.run([kept.MANY_REPORTS, name, scratch, *SHAPES], cwd=scratch, check=False, capture_output=True, text=True)
        if done.returncode:
            return f"not ok - {name} ends with {done.returncode}\n{done.stderr}"
        if Path(scratch, "en.short").read_bytes() != (ACCEPTED / f"{name}.en.short").read_bytes():
            return f"not ok - the screen of {name} is not the accepted one"
    return None


with ThreadPoolExecutor(os.cpu_count()) as pool:
    complaints = list(filter(None, pool.map(complaint, kept.all_names())))
print(*complaints, f"kept runs: {len(kept.all_names()) - len(complaints)} passed, {len(complaints)} failed", sep="\n")
sys.exit(bool(complaints) or not kept.all_names())
