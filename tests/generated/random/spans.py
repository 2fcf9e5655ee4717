"""Sets of instants, as sorted spans of nanoseconds."""

from collections.abc import Callable, Iterable, Sequence

MS = 1_000_000
SECOND = 1000 * MS
FOREVER = 1 << 62


class Spans:
    """`a | b`, `a & b`, `a - b` and `~a` are those of sets."""

    def __init__(self, spans: Iterable[tuple[int, int]] = ()) -> None:
        self.spans: list[tuple[int, int]] = []
        for begin, end in sorted(span for span in spans if span[0] < span[1]):
            if self.spans and begin <= self.spans[-1][1]:
                self.spans[-1] = (self.spans[-1][0], max(end, self.spans[-1][1]))
            else:
                self.spans.append((begin, end))

    def __or__(self, other: Spans) -> Spans:
        return Spans(self.spans + other.spans)

    def __invert__(self) -> Spans:
        edges = [-FOREVER, *(edge for span in self.spans for edge in span), FOREVER]
        return Spans(zip(edges[::2], edges[1::2]))

    def __and__(self, other: Spans) -> Spans:
        return ~(~self | ~other)

    def __sub__(self, other: Spans) -> Spans:
        return ~(~self | other)

    def __bool__(self) -> bool:
        return bool(self.spans)

    def length(self) -> int:
        return sum(end - begin for begin, end in self.spans)

    def grown(self, before: int, after: int) -> Spans:
        """Negative values shrink each span."""
        return Spans((begin - before, end + after) for begin, end in self.spans)


ALWAYS = ~Spans()


def between(begin: int, end: int) -> Spans:
    return Spans([(begin, end)])


def union(all_spans: Iterable[Spans]) -> Spans:
    return Spans(span for spans in all_spans for span in spans.spans)


def lasting[State](steps: Sequence[tuple[int, State]]) -> list[tuple[Spans, State]]:
    """Each state lasts until the next step."""
    ends = [at for at, _ in steps[1:]] + [FOREVER]
    return [(between(at, end), state) for (at, state), end in zip(steps, ends)]


def where[State](steps: Sequence[tuple[int, State]], holds: Callable[[State], bool]) -> Spans:
    return union(spans for spans, state in lasting(steps) if holds(state))


def at_least(count: int, all_spans: Iterable[Spans]) -> Spans:
    """The instants that are in `count` of the sets, or in more."""
    levels = [ALWAYS] + [Spans()] * count
    for spans in all_spans:
        levels = [ALWAYS] + [levels[n + 1] | (levels[n] & spans) for n in range(count)]
    return levels[count]
