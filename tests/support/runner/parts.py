"""What can be run: the unit tests, the scripts of tests/replay, and the rows of tests/live/parts.txt."""

import os
import re
from dataclasses import dataclass
from pathlib import Path
from string import Template

TOP = Path(__file__).resolve().parents[3]
BUILD = TOP / os.environ.get("BUILD", "build/release")
TABLE = Path("tests/live/parts.txt")
# It has a target of its own, because it needs Chromium.
BROWSER = Path("tests/replay/browser")
TARGETS = ("replay", "test", "all", "soak")
NEEDS = ("alone", "apache")


class Mistake(Exception):
    """In the command line or the table."""


def clusters_of(path: Path) -> list[str]:
    """The shipped Compose files that a scenario names; none for any other path."""
    if path.suffix != ".yaml" or not path.is_file():
        return []
    return re.findall(r"\.\./(compose/[\w-]+\.yaml)", path.read_text())


@dataclass(frozen=True)
class Part:
    """One run of a script. Without a script it is the program of the unit tests."""

    script: str
    target: str
    seconds: int = 0
    needs: tuple[str, ...] = ()
    settings: tuple[str, ...] = ()

    def __str__(self) -> str:
        return " ".join((*self.settings, self.script)) or "unit"

    @property
    def is_alone(self) -> bool:
        return "alone" in self.needs

    @property
    def group(self) -> str:
        if not self.script:
            return "unit"
        return "replay" if self.target == "replay" else Path(self.script).parent.name

    @property
    def environment(self) -> dict[str, str]:
        return {name: value for name, _, value in (setting.partition("=") for setting in self.settings)}

    def covered(self) -> list[str]:
        """The beginnings of the paths whose change it tests: its script, those of its line `# Covers:`, and their clusters."""
        lines = re.findall(r"^# Covers: (.*)", Path(self.script).read_text(), re.MULTILINE)
        paths = Template(" ".join(lines)).safe_substitute(self.environment).split()
        return [self.script, *paths, *(cluster for path in paths for cluster in clusters_of(Path(path)))]


UNIT = Part("", "test", 40)


def replay_scripts() -> list[Part]:
    """Scripts with a line `# First:` take long, and get more seconds so that they begin before the others."""
    scripts = [path for path in sorted(Path("tests/replay").glob("*/*.sh")) if os.access(path, os.X_OK) and path.parent != BROWSER]
    return [Part(str(path), "replay", 30 if "\n# First: " in path.read_text() else 5) for path in scripts]


def read_row(line: str) -> list[Part]:
    """A setting with * stands for one part for each file's name."""
    script, target, seconds, *rest = line.split()
    path = TABLE.parent / script
    needs = tuple(word for word in rest if "=" not in word)
    settings = [word for word in rest if "=" in word and "*" not in word]
    if target not in TARGETS or not set(needs) <= set(NEEDS) or not os.access(path, os.X_OK):
        raise ValueError(line)
    if target == "replay":
        settings.append("REPLAY=1")
    variants = [settings]
    for name, _, pattern in (word.partition("=") for word in rest if "*" in word):
        variants = [[*settings, f"{name}={file.stem}"] for file in sorted(Path().glob(pattern))]
    return [Part(str(path), target, int(seconds), needs, tuple(variant)) for variant in variants]


def live() -> list[Part]:
    found = []
    for number, line in enumerate(TABLE.read_text().splitlines(), 1):
        if line.strip() and not line.startswith("#"):
            try:
                found += read_row(line)
            except ValueError:
                raise Mistake(f"{TABLE}:{number}: expected SCRIPT TARGET SECONDS [NEED...] [NAME=VALUE...]") from None
    return found
