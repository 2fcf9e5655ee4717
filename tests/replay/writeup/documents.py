"""documents.py FOLDER RUN... : the write-up of each run in English, and in Russian with all details.

With --verbose before FOLDER: in English with all details. FOLDER gets NAME.LANG[--verbose].html, as GitHub renders it.
"""
import os
import subprocess
import sys
from pathlib import Path

import looks


def told(run, md, options):
    """The document and its picture."""
    subprocess.run([os.environ["KCHAOS"], "report", run, "--format", "md", "-o", md, *options], check=True)
    return md.read_bytes(), (md.parent / "charts" / f"{md.stem}.svg").read_bytes()


def document(folder, run, lang, *more):
    """Written, rendered, looked at. One with details has all blocks, and is written once more, elsewhere and over itself."""
    name, options = f"{run.name}.{lang}{''.join(more)}", ["--lang", lang, *more]
    md, page, svg = folder / "once" / f"{name}.md", folder / f"{name}.html", folder / "once/charts" / f"{name}.svg"
    once = told(run, md, options)
    page.write_bytes(subprocess.check_output(["cmark-gfm", "--unsafe", "-e", "table", "-e", "strikethrough", md]))
    looks.document(md, page, lang)
    subprocess.run(["xmllint", "--noout", svg], check=True)
    looks.size(svg)
    if not more:
        return
    again = folder / "twice" / md.name
    again.write_bytes(once[0])
    if told(run, again, options) != once:
        looks.fail("not the same bytes twice")


def is_good(*arguments):
    try:
        document(*arguments)
    except (OSError, subprocess.CalledProcessError) as error:
        print(f"# {error}")
        return False
    except SystemExit:
        return False
    return True


def main(arguments):
    kinds = {"English": ["en"], "Russian, with all details": ["ru", "--verbose"]}
    if arguments[0] == "--verbose":
        kinds, arguments = {"English, with all details": ["en", "--verbose"]}, arguments[1:]
    folder, *runs = map(Path, arguments)
    for part in ("once", "twice"):
        (folder / part).mkdir(exist_ok=True)
    failed = not runs
    for run in runs:
        for kind, options in kinds.items():
            good = is_good(folder, run, *options)
            failed |= not good
            print(f"{'ok' if good else 'not ok'} - write-up of {run.name} in {kind}", flush=True)
    return failed


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
