"""`kchaos explain` knows the terms that kchaos prints.

The terms are not listed here, but drawn from the output:

- labels: titles of columns, terms of lists and keys of legends on the page, in `report` and in `describe`, of all kept runs;
- names such as ISR, linger.ms, read_committed or HighWatermark, in all reports of all kept runs and in all sentences of src/;
- every word that three or more sentences of the reports and predictions have.

`explain` must know each, unless it is in plain_words.txt, the ordinary English of these texts. If this test fails, add a
row to src/cli/help/glossary_*.c; or, if a reader who knows neither Kafka nor kchaos understands the word, add it to that file.
"""
import collections
import functools
import glob
import os
import re
import sys

import drawn
import kept
from report_text import (
    Page,
    header_of,
    kchaos,
    markdown_texts,
    own_names,
    without,
)

PROGRAM = kept.PROGRAM
SENTENCES = ["src/model/messages/*.h", "src/runner/analyse/findings/reason.h", "src/runner/advice/*.c", "src/runner/report/text/*.c", "src/predict/**/*text*.c",
             "src/model/failures/what_if*.c", "src/predict/what_if/restart*.c"]
WORD = re.compile(r"[a-z]+(?:-[a-z]+)*")
NAME = re.compile(r"\b(?:[a-z]+(?:\.[a-z]+)+(?!\.?\w)|_*[a-z]+(?:_[a-z]+)+|_?[A-Z]{3,}[A-Z_]*|(?:[A-Z][a-z]+){2,}|acks=\w+)\b")
# and variables in the commands of a user
FILE = re.compile(r"\S*\.(?:md|html|json|jsonl|yaml|sh|svg|png|xml|docx|log|properties|txt)\b(?!\.\w)|\S*/\S*|\$\{?\w+")
# Russian, and the alignments of tables
NO_ENGLISH = re.compile("[а-я]|^[lrq]+$")
REPEATED = 3

with open(os.path.join(os.path.dirname(__file__), "plain_words.txt"), encoding="utf-8") as plain:
    PLAIN = set(plain.read().split())


def listed_terms():
    """One process explains them all. A term with a comma falls into parts here, which it refuses."""
    listing = re.search(r"^term:.*\n((?: .*\n)+)", kchaos(PROGRAM, "explain").stdout, re.MULTILINE)[1]
    terms = set(" ".join(listing.split()).split(", "))
    while (done := kchaos(PROGRAM, "explain", "--", *terms)).returncode:
        terms.remove(re.search("unknown term '(.*?)'", done.stderr)[1])
    return terms


LISTED = listed_terms()


@functools.cache
def is_explained(term):
    return term in LISTED or kchaos(PROGRAM, "explain", "--", term).returncode == 0


def is_understood(word):
    """Also as a form of a verb: fences, elected, committing."""
    stems = {re.sub(ending, base, word) for ending, base in
             [("s$", ""), ("es$", ""), ("ies$", "y"), ("(ed|ing)$", ""), ("(ed|ing)$", "e"), (r"(.)\1(ed|ing)$", r"\1")]}
    return word in PLAIN or bool(stems & (PLAIN | LISTED)) or is_explained(word) or any(map(is_explained, stems - {word}))


def unknown_in_label(label):
    words = [word for word in WORD.findall(NAME.sub(" ", label).lower()) if len(word) > 2]
    unknown = [word for word in words + NAME.findall(label) if not is_understood(word)]
    return unknown if unknown and not is_explained(label) else []


def sentences_in_source():
    found = set()
    for path in {path for pattern in SENTENCES for path in glob.glob(pattern, recursive=True)}:
        with open(path, encoding="utf-8") as file:
            source = re.sub(r"/\*.*?\*/|#include[^\n]*", "", file.read(), flags=re.DOTALL)
        found |= set(re.findall(r'"((?:[^"\\\n]|\\.)*)"', source))
    return {FILE.sub(" ", re.sub(r"\\.|%[-\d.*+]*[a-z]+", " ", text)) for text in found if not NO_ENGLISH.search(text)}


def labels_and_names(run):
    header = header_of(run)
    page = Page(kept.report(run.name, "en.html"))
    text = kept.report(run.name, "en.text") + kept.report(run.name, "en.short")
    described = kept.report(run.name, "describe")
    labels = set(page.labels)
    labels |= set(re.findall(r"^([a-z][a-z ]*?)(?:  |$)", text, re.MULTILINE))
    labels |= set(re.findall(r"[·█▓▄▒░] ([a-z][a-z ]*?)(?=  |\)|$)", text, re.MULTILINE))
    labels |= set(re.findall(r"\b([A-Z]\w+):\s", described))
    pieces = {*page.texts, *markdown_texts(kept.report(run.name, "en.md"))}
    machine = [x["text"] for key, x in header["environment"].items() if key == "cpu model"]
    names = own_names(run, described, kept.results(run.name)) + [os.path.basename(run), *header["environment"], *machine]
    return ({without(names, label).strip() for label in labels},
            {name for piece in pieces if NAME.search(piece) for name in NAME.findall(FILE.sub(" ", without(names, piece)))})


def conclude(what, count, least, unknown):
    good = count >= least and not unknown
    print(f"{'ok' if good else 'not ok'} - explain knows {what} ({count} found, at least {least} expected)")
    if unknown:
        print("# neither explained nor in plain_words.txt:", " ".join(sorted(set(unknown))))
    return good


def main():
    labels, names = set(), set()
    for run in drawn.runs("en.html", "en.text", "en.short", "en.md", "describe"):
        more_labels, more_names = labels_and_names(run)
        labels |= more_labels - {""}
        names |= more_names
    sentences = sentences_in_source()
    names |= {name for text in sentences if " " in text.strip() for name in NAME.findall(text)}
    uses = collections.Counter(word for text in sentences for word in set(WORD.findall(NAME.sub(" ", text).lower())))
    words = [word for word, n in uses.items() if n >= REPEATED and len(word) > 2]
    hidden = sorted(PLAIN & {"epoch", "fenced", "idle", "window", "settlement", "watermark", "quorum", "predicted"})
    results = [
        conclude("the labels", len(labels), 80, [word for label in labels for word in unknown_in_label(label)]),
        conclude("the names", len(names), 15, [name for name in names if name not in PLAIN and not is_explained(name)]),
        conclude("the recurring words", len(words), 300, [word for word in words if not is_understood(word)] + hidden),
    ]
    sys.exit(0 if all(results) and not is_understood("frobnicated") else 1)


if __name__ == "__main__":
    main()
