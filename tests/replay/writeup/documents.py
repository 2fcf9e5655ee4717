"""documents.py FOLDER RUN... : the write-up of each run in English, and in Russian with all details.

With --verbose before FOLDER: in English with all details. FOLDER gets NAME.LANG[--verbose].html, as GitHub renders it.
With --made, each RUN is a folder of reports that kept.py has made.
"""
import base64
import os
import re
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

import looks


def told(run, md, options):
    """The document and its picture."""
    subprocess.run([os.environ["KCHAOS"], "report", run, "--format", "md", "-o", md, *options], check=True)
    return md.read_bytes(), (md.parent / "charts" / f"{md.stem}.svg").read_bytes()


def look_at(md, page, svg, lang):
    page.write_bytes(subprocess.check_output(["cmark-gfm", "--unsafe", "-e", "table", "-e", "strikethrough", md]))
    looks.document(md, page, lang)
    ElementTree.parse(svg)
    looks.size(svg)


def made(folder, reports, lang):
    """The file for paper carries the picture."""
    picture = re.search(rb"data:image/svg\+xml;base64,([\w+/=]+)", (reports / f"{lang}.print").read_bytes())
    if not picture:
        looks.fail("no picture")
    (folder / "made.svg").write_bytes(base64.b64decode(picture.group(1)))
    look_at(reports / f"{lang}.details", folder / "made.html", folder / "made.svg", lang)


def document(folder, run, lang, *more):
    """Written, rendered, looked at. One with details has all blocks, and is written once more, elsewhere and over itself."""
    name, options = f"{run.name}.{lang}{''.join(more)}", ["--lang", lang, *more]
    md, page, svg = folder / "once" / f"{name}.md", folder / f"{name}.html", folder / "once/charts" / f"{name}.svg"
    once = told(run, md, options)
    look_at(md, page, svg, lang)
    if b"<img " not in page.read_bytes():
        looks.fail("no picture")
    if not more:
        return
    again = folder / "twice" / md.name
    again.write_bytes(once[0])
    if told(run, again, options) != once:
        looks.fail("not the same bytes twice")


def is_good(check, *arguments):
    try:
        check(*arguments)
    except (OSError, subprocess.CalledProcessError, ElementTree.ParseError) as error:
        print(f"# {error}")
        return False
    except SystemExit:
        return False
    return True


def main(arguments):
    check, kinds = document, {"English": ["en"], "Russian, with all details": ["ru", "--verbose"]}
    if arguments[0] == "--verbose":
        kinds, arguments = {"English, with all details": ["en", "--verbose"]}, arguments[1:]
    elif arguments[0] == "--made":
        check, kinds, arguments = made, {"English, as it was made": ["en"]}, arguments[1:]
    folder, *runs = map(Path, arguments)
    for part in ("once", "twice"):
        (folder / part).mkdir(exist_ok=True)
    failed = not runs
    for run in runs:
        for kind, options in kinds.items():
            good = is_good(check, folder, run, *options)
            failed |= not good
            print(f"{'ok' if good else 'not ok'} - write-up of {run.name} in {kind}", flush=True)
    return failed


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
