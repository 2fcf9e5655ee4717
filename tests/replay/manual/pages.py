#!/usr/bin/env python3
"""Checks the Markdown pages of the repository: pages.py, in its top folder. Prints TAP.

- Each link to a file or a heading leads there. Links to other sites are not followed.
- Each source file, and each path in src/ or tests/, that a written page names exists.
- No page is much longer than 400 lines, unless it is generated.
- Each page of docs/ is linked from another one.
- Each page for users, which is any outside docs/internals/, is in the index docs/README.md, and links to no page for contributors.
- Getting started and the guides, which are read from start to end, have fewer than 12 000 words together.
"""
import fnmatch
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote

MOST_LINES = 420
GUIDE_WORDS = 12000
GUIDES = ("getting-started", "guides")
# The reference is generated, and the examples are reports of kchaos.
GENERATED = (*(f"docs/reference/{name}.md" for name in ("commands", "keys", "actions", "expectations", "glossary")), "docs/examples/")

FENCE = re.compile(r"^ *```.*?^ *```", re.MULTILINE | re.DOTALL)
CODE = re.compile(r"`[^`\n]+`")
LINK = re.compile(r"\]\(([^)\s]+)[^)]*\)|^\[[^]\n]+\]: +(\S+)|(?:href|src)=\"([^\"]+)\"", re.MULTILINE)
OTHER_SITE = re.compile(r"[a-z]+:")

# A name may lack its first folders, such as `fault/stop.c` or `unit/runner/fault/`. NAME and * stand for any text.
WORD = re.compile(r"[\w.*/{}$<>~:-]+")
SOURCE = re.compile(r"(src|tests|unit|replay|live|generated|support)/[\w.*/-]*|[\w*][\w.*/-]*\.(c|h|sh|py|js|mjs|css)")
SOURCE_FOLDERS = ("src", "tests", "compose")


def pages_of(top: Path) -> list[Path]:
    """Those of tests/replay/ are expected output, not documentation."""
    found = [*top.glob("*.md"), *(page for folder in ("docs", "src", "compose", "scenarios", "tests") for page in (top / folder).rglob("*.md"))]
    return sorted(page for page in found if top / "tests/replay" not in page.parents and "node_modules" not in page.parts)


def prose(page: Path) -> str:
    """The page with empty lines in place of its code blocks."""
    return FENCE.sub(lambda block: "\n" * block[0].count("\n"), page.read_text(encoding="utf-8"))


def line_of(match: re.Match[str]) -> int:
    return match.string.count("\n", 0, match.start()) + 1


def anchors(page: Path) -> set[str]:
    """As GitHub makes them of headings; a repeated one gets a number."""
    text = prose(page)
    found = set(re.findall(r"<a (?:id|name)=\"([^\"]+)\"", text))
    for heading in re.findall(r"^#+ +(.*)$", text, re.MULTILINE):
        words = re.sub(r"\]\([^)]*\)", "", heading)
        anchor = first = re.sub(r"[^\w\- ]", "", words.strip().lower()).replace(" ", "-")
        repeats = 0
        while anchor in found:
            repeats += 1
            anchor = f"{first}-{repeats}"
        found.add(anchor)
    return found


def links(page: Path) -> Iterator[tuple[int, Path, str]]:
    """Line, file and anchor of each link within the repository."""
    for link in LINK.finditer(CODE.sub("code", prose(page))):
        target = link[1] or link[2] or link[3]
        if not OTHER_SITE.match(target):
            file, _, anchor = unquote(target).partition("#")
            yield line_of(link), (page.parent / file).resolve() if file else page, anchor


def dead_links(top: Path, pages: list[Path]) -> Iterator[str]:
    known = {page: anchors(page) for page in pages}
    for page in pages:
        for line, file, anchor in links(page):
            if not file.exists():
                yield f"{page.relative_to(top)}:{line}: there is no {file.name}"
            elif anchor and file in known and anchor not in known[file]:
                yield f"{page.relative_to(top)}:{line}: {file.name} has no heading #{anchor}"


def named_sources(page: Path) -> Iterator[tuple[int, str]]:
    """Line and text of each name. Outside of `code`, such as in a block of commands, only whole paths count."""
    for number, line in enumerate(page.read_text(encoding="utf-8").split("\n"), 1):
        in_code = WORD.findall(" ".join(CODE.findall(line)))
        for word in WORD.findall(line):
            name = word.rstrip(".:")
            if SOURCE.fullmatch(name) and (word in in_code or name.startswith(("src/", "tests/"))):
                yield number, name


def missing_sources(top: Path, pages: list[Path]) -> Iterator[str]:
    paths = [f"/{path.relative_to(top)}" for folder in SOURCE_FOLDERS for path in (top / folder, *(top / folder).rglob("*"))]
    for page in pages:
        if str(page.relative_to(top)).startswith(GENERATED):
            continue
        for line, name in named_sources(page):
            if not fnmatch.filter(paths, "*/" + name.rstrip("/").replace("NAME", "*")):
                yield f"{page.relative_to(top)}:{line}: there is no {name}"


def long_pages(top: Path, pages: list[Path]) -> Iterator[str]:
    for page in pages:
        name, lines = str(page.relative_to(top)), page.read_bytes().count(b"\n")
        if lines > MOST_LINES and not name.startswith(GENERATED):
            yield f"{name} has {lines} lines; move a topic to a page of its own"


def lonely_pages(top: Path, pages: list[Path]) -> Iterator[str]:
    linked = {file for page in pages for _, file, _ in links(page) if file != page}
    for page in pages:
        if top / "docs" in page.parents and page not in linked:
            yield f"no page links to {page.relative_to(top)}"


def user_pages(top: Path, pages: list[Path]) -> list[Path]:
    docs = top / "docs"
    return [page for page in pages if docs in page.parents and docs / "internals" not in page.parents and page != docs / "README.md"]


def unlisted_pages(top: Path, pages: list[Path]) -> Iterator[str]:
    listed = {file for _, file, _ in links(top / "docs/README.md")}
    for page in user_pages(top, pages):
        if page not in listed:
            yield f"docs/README.md does not list {page.relative_to(top)}"


def links_to_internals(top: Path, pages: list[Path]) -> Iterator[str]:
    for page in user_pages(top, pages):
        for line, file, _ in links(page):
            if top / "docs/internals" in file.parents:
                yield f"{page.relative_to(top)}:{line}: {file.name} is for contributors; move what users need to docs/reference/"


def long_guides(top: Path, pages: list[Path]) -> Iterator[str]:
    guides = [page for page in user_pages(top, pages) if page.parent.name in GUIDES]
    words = sum(len(page.read_text(encoding="utf-8").split()) for page in guides)
    if words >= GUIDE_WORDS:
        yield f"getting started and the guides have {words} words; shorten them, or move rules to docs/reference/"


def main() -> int:
    top = Path.cwd().resolve()
    pages = pages_of(top)
    checks = {
        "links and anchors lead somewhere": dead_links,
        "the sources that they name exist": missing_sources,
        f"none has more than {MOST_LINES} lines": long_pages,
        "each is linked": lonely_pages,
        "the index lists those for users": unlisted_pages,
        "users are not sent to internals": links_to_internals,
        f"getting started and the guides have fewer than {GUIDE_WORDS} words": long_guides,
    }
    failed = False
    for text, check in checks.items():
        faults = list(check(top, pages)) if pages else ["there are no pages"]
        print("\n".join(f"not ok - {fault}" for fault in faults) or f"ok - {len(pages)} pages: {text}")
        failed |= bool(faults)
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
