#!/usr/bin/env python3
"""Writes scipy.json: drawn inputs, and what SciPy makes of them. It needs SciPy 1.11 or later."""
import json
import random
from collections.abc import Iterable
from pathlib import Path

from scipy import stats  # type: ignore[import-not-found, import-untyped, unused-ignore]

draw = random.Random(1)


def counts() -> dict[str, object]:
    n_a, n_b = (draw.choice([2, 3, 5, 10, 40, 100]) for _ in "ab")
    k_a, k_b = draw.randint(0, n_a), draw.choice([0, draw.randint(0, n_b)])
    table = [[k_b, n_b - k_b], [k_a, n_a - k_a]]
    return {"a": [k_a, n_a], "b": [k_b, n_b], "p": stats.fisher_exact(table).pvalue, "rarer": stats.fisher_exact(table, "less").pvalue,
            "wilson": list(stats.binomtest(k_a, n_a).proportion_ci(method="wilson"))}


def rank_sum(a: list[float], b: list[float]) -> float:
    if len(a + b) > 40:
        method = "asymptotic"
    else:
        method = "exact" if len(set(a + b)) == len(a + b) else stats.PermutationMethod(n_resamples=10**6)
    return float(stats.mannwhitneyu(a, b, method=method).pvalue)


def values(sizes: tuple[int, ...], digits: int) -> dict[str, object]:
    a, b = ([round(draw.gauss(mean, 2), digits) for _ in range(draw.choice(sizes))] for mean in (10, draw.choice([10, 12, 16])))
    student = stats.ttest_ind(b, a)
    return {"a": a, "b": b, "ranks": rank_sum(a, b), "student": student.pvalue, "interval": list(student.confidence_interval())}


def lines(cases: Iterable[object]) -> str:
    return "[\n" + ",\n".join(json.dumps(case) for case in cases) + "]"


samples = [values(sizes, digits) for sizes, digits in [((2, 3, 10, 20), 5), ((3, 4, 7), 0), ((21, 30), 0)] for _ in range(10)]
Path(__file__).with_name("scipy.json").write_text(f'{{"counts": {lines(counts() for _ in range(40))},\n"values": {lines(samples)}}}\n')
