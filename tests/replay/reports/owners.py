"""A sentence that counts or denies losses or duplicates names their owner: kchaos' clients, the application, its requests,
the captured clients, or one client, workload or topic. A detail may leave that to the item above it, a cell to its row."""
import re
import sys
from html import unescape

import kept

SHAPES = ("en.short", "en.text", "en.summary", "en.md", "en.details", "en.tap", "en.junit", "en.html", "ru.md")
CLAIM = re.compile(
    r"(?<![\w.-])(\d+|[Nn]o|[Nn]one)( [\w']+){0,7} (lost|duplicated|duplicates?|loss)(?![\w-])|\b(lost|duplicated):? \d"
    r"|[Пп]отерян\w*:? (\w+ ){0,2}\d|не потеряна|[Пп]отерь\b[^.]* нет|дубликатов:? \d|\d дубликат")
# Each claim has one of these, and most lines have none.
SUBJECT = re.compile("los[st]|duplicate|отер|дубликат")
OWNER = r"kchaos'|(клиент\w*) kchaos|application|приложения|[Cc]apture|захваченном|\brequests?\b|запрос|\bids?\b|идентификатор"
# The sentence says that it is kchaos, or that the client is not known.
OWNER += "|scenario's own|самого сценария|not traced to a client|из-за какого клиента"
# The topics and groups that the same sentence counts.
OWNER += "|their offsets|по их смещениям"
# Limits, numbered phases, the end of a list, and what else can be lost.
NO_CLAIM = re.compile(r"(at most|at least|exactly|from \d+ to) \d+ (acknowledged )?records (lost|duplicated)|(?<!records )\b(lost|duplicated): \d+"
                      r"|^\W*\d+ lost\b(?![:,])|lost responses|no acknowledged record may be lost|\.\.\. and \d+ more lost|потерянных подтверждённых записей: |дубликатов: не "
                      r"|no such loss|^no loss\)|proves no loss|refused or lost|the (fault )?loss|(is|are|responses) lost|^\W*lost \d+ \d+")
SENTENCE_END = re.compile(r"(?<=[^\d\s]\.) (?=[A-ZА-Я*])|(?<=\.\*\*) ")


def page_lines(html):
    """A tile, a row and an item with its details are one line each."""
    html = re.sub(r"<(script|style|pre|svg)\b.*?</\1>", "", html, flags=re.DOTALL).replace("\n", " ")
    html = re.sub(r"<(tr|dt|h\d|section|details)\b", r"\n\g<0>", html)
    return unescape(re.sub(r" *(<[^>]*> *)+", " ", html)).split("\n")


def items(text):
    """Each line with the lines that are indented below it, and the lines above it of which it is a detail."""
    lines = [(len(line) - len(line.lstrip()), line.strip()) for line in text.replace("\\", "").split("\n") if line.strip()]
    above = []
    for i, (indent, line) in enumerate(lines):
        above = [x for x in above if x[0] < indent]
        goes_on = lines[i + 1][1] if i + 1 < len(lines) and (lines[i + 1][0] > indent or line.endswith(" by")) else ""
        yield line, " ".join([*(x[1] for x in above), goes_on])
        above.append((indent, line))


def ownerless(text, shape, owner):
    if shape.endswith("html"):
        pieces = [(line, "") for line in page_lines(text)]
    else:
        pieces = items(re.sub(r'^ *- "', "", unescape(text).replace("\\x3a", ":"), flags=re.MULTILINE))
    for line, context in (piece for piece in pieces if SUBJECT.search(piece[0])):
        for sentence in SENTENCE_END.split(line):
            if CLAIM.search(NO_CLAIM.sub("", sentence)) and not owner.search(f"{sentence} {context}"):
                yield sentence


def owner_pattern(results):
    names = {x["name"] for key in ("workloads", "programs", "watched") for x in results.get(key) or []}
    names |= {x["name"] for key in ("capture", "application") for x in (results.get(key) or {}).get("clients", [])}
    names |= {x["topic"] for x in (results.get("cluster") or {}).get("user_data", []) if x["topic"]}
    return re.compile("|".join([OWNER, *(rf"(?<![\w-]){re.escape(name)}(?![\w-])" for name in sorted(names))]))


def main():
    wrong = []
    runs = kept.runs("en.json", *SHAPES, also=["course-late-script"])
    for run in runs:
        owner = owner_pattern(kept.results(run.name))
        wrong += [f"{run.name} {shape}: {x}" for shape in SHAPES for x in ownerless(kept.report(run.name, shape), shape, owner)]
    bare = ("records    1248 acknowledged, 0 lost, 0 duplicated", "- **No acknowledged record was lost**, duplicated or out of order",
            "**No loss, but duplicates.** writer: 3 duplicates", "observed 0 acknowledged records lost, of 1248",
            "acknowledged records lost: 0", "- **Ни одна подтверждённая запись не потеряна**", "FAIL  3 records duplicated")
    wrong += [f"not noticed: {x}" for x in bare if not list(ownerless(x, "en.md", owner_pattern({"workloads": [{"name": "writer"}]})))]
    print("".join(f"# {x[:300]}\n" for x in wrong), end="")
    print(f"{'not ok' if wrong else 'ok'} - in {len(runs)} runs, each statement about losses or duplicates says whose records it means")
    return bool(wrong)


if __name__ == "__main__":
    sys.exit(main())
