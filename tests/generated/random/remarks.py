"""What the checker has to say about one run."""

from dataclasses import dataclass, field


@dataclass
class Remarks:
    # Statements of results.json that the recorded data contradicts.
    wrong: list[str] = field(default_factory=list)
    unchecked: list[str] = field(default_factory=list)
    n_checked: int = 0

    def hold(self, is_true: object, otherwise: str) -> None:
        self.n_checked += 1
        if not is_true:
            self.wrong.append(otherwise)

    def same(self, what: str, reported: object, recorded: object) -> None:
        self.hold(reported == recorded, f"{what} is {reported}, but by the recording {recorded}")
