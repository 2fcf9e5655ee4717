"""Finds the sentences of src/model/messages/ in a report, and gives each argument its type."""

import re
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from recording import Recording
from spans import SECOND

MESSAGES = Path(__file__).parents[3] / "src/model/messages"
ROW = re.compile(r'X\((\w+),\s*"((?:[^"\\]|\\.)*)"')
# {0} is an argument, and {0:was|were} follows its number.
PLACE = re.compile(r"\{(\d)(?::([^}]*))?\}")
SIGNED_SECONDS = r"[+-]\d+\.\d+ s"


class Kind(NamedTuple):
    """The type of an argument. `read` raises LookupError for a name that the run does not have."""

    pattern: str
    read: Callable[[Recording, str], Any]


def read_time(run: Recording, text: str) -> int:
    return run.measurement.begin + round(float(text.removeprefix("until ").removesuffix(" s")) * SECOND)


def read_node(run: Recording, text: str) -> int:
    return int({node["name"]: node["id"] for node in run.nodes}[text.split()[0]])


def read_partition(_: Recording, text: str) -> tuple[str, int]:
    topic, _slash, number = text.rpartition("/")
    return topic, int(number)


def read_action(run: Recording, text: str) -> str:
    return str(run.events("action", kind=text)[0]["kind"])


NAME = r"(?<![\w.-])[\w-]+"
TIME = Kind(SIGNED_SECONDS, read_time)
UNTIL = Kind(f"until {SIGNED_SECONDS}", read_time)
# Evidence names the action that has hit a node: kafka2 (kill at +6.00 s).
NODE = Kind(rf"{NAME}(?: \([a-z-]+ at {SIGNED_SECONDS}\))?", read_node)
BARE_NODE = Kind(NAME, read_node)
NODES = Kind(rf"{NAME}(?:, [\w-]+)*", lambda run, text: [read_node(run, name) for name in text.split(", ")])
PARTITION = Kind(r"[\w.-]+/\d+", read_partition)
PARTITIONS = Kind(r"[\w.-]+/\d+(?:, [\w.-]+/\d+)*", lambda run, text: [read_partition(run, part) for part in text.split(", ")])
COUNT = Kind(r"\d+", lambda _, text: int(text))
WORD = Kind(r"[a-z-]+", lambda _, text: text)
ACTION = Kind(r"[a-z-]+", read_action)
PHASE = Kind(r"[^']+", lambda _, text: text)
# Neither is checked.
LENGTH = Kind(r"[\d.]+ m?s|under 1 s|\d+ min \d+ s", lambda _, text: text)
REST = Kind(r"[^.]*", lambda _, text: text)


@cache
def rows() -> dict[str, str]:
    """The English ones, by their names."""
    return {name: row for path in MESSAGES.glob("*.h") for name, row in ROW.findall(path.read_text(encoding="utf-8"))}


def plain(text: str) -> str:
    """Without markup and line breaks."""
    return " ".join(re.sub(r"[\\`*]", "", text).split())


class Sentence:
    """A row of the catalogue by its name, or a line that a report puts together, in the same form."""

    def __init__(self, row: str, *kinds: Kind) -> None:
        self.name, self.kinds = row, kinds
        parts = PLACE.split(plain(row if "{" in row else rows()[row]))
        words, places = parts[::3], zip(parts[1::3], parts[2::3], strict=True)
        patterns = [f"(?:{forms})" if forms else f"(?P<at{n}>{kinds[int(n)].pattern})" for n, forms in places]
        self.longest_words = max(words, key=len)
        self.regex = re.compile("".join(re.escape(word) + pattern for word, pattern in zip(words, [*patterns, ""], strict=True)))

    def find(self, text: str) -> Iterator[re.Match[str]]:
        """Searches only around its longest words, because an argument at the start can begin anywhere."""
        reach = 200
        for words in re.finditer(re.escape(self.longest_words), text):
            matches = self.regex.finditer(text, max(0, words.start() - reach), words.end() + reach)
            yield from (match for match in matches if match.start() <= words.start() < match.end())

    def arguments(self, run: Recording, match: re.Match[str]) -> list[Any]:
        texts = (match.groupdict().get(f"at{n}") for n in range(len(self.kinds)))
        return [None if text is None else kind.read(run, text) for kind, text in zip(self.kinds, texts, strict=True)]
