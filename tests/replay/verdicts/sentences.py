"""The sentences of the kept runs agree with their recordings, by claims.py; and it notices a wrong node or time in each kind."""
import html
import re
import sys
from collections import Counter

import kept
from catalogue import BARE_NODE, NODE, NODES, TIME, UNTIL, plain
from claims import claims_of
from cluster import Cluster
from recording import Recording
from spans import SECOND

SHAPES = ("en.short", "en.summary", "en.md", "en.details", "en.html")
LEAST_SWAPS = 20


def text_of(name):
    texts = {shape: kept.report(name, shape) for shape in SHAPES}
    texts["en.html"] = html.unescape(re.sub(r"<(script|style|svg)\b.*?</\1>|<[^>]*>", " ", texts["en.html"], flags=re.DOTALL))
    return " | ".join(map(plain, texts.values()))


def swaps(cluster, claim):
    """The claim with other nodes, and at other times, each with the number of the argument."""
    for at, (kind, value) in enumerate(zip(claim.sentence.kinds, claim.arguments, strict=True)):
        others = []
        if kind in (NODE, BARE_NODE):
            others = [node for node in cluster.ids if node != value]
        elif kind is NODES:
            others = [[node] for node in cluster.ids if node not in value]
        elif kind in (TIME, UNTIL):
            others = [value - 30 * SECOND, value + 30 * SECOND]
        for other in others:
            yield at, claim._replace(arguments=[*claim.arguments[:at], other, *claim.arguments[at + 1:]])


counts, planted, noticed = Counter(), set(), set()
for folder in kept.runs(*SHAPES):
    run = Recording(folder)
    if not run.phases:
        continue
    cluster = Cluster(run)
    for claim in claims_of(run, text_of(folder.name)):
        holds = claim.holds(cluster)
        counts[holds] += 1
        if holds is False:
            print(f"not ok - {folder.name} says: {claim.text}")
        for at, swapped in swaps(cluster, claim) if holds else ():
            argument = claim.sentence.name, at
            planted.add(argument)
            if argument not in noticed and swapped.holds(cluster) is False:
                noticed.add(argument)

is_true, is_alert = counts[True] and not counts[False], planted == noticed and len(noticed) >= LEAST_SWAPS
print(f"{'ok' if is_true else 'not ok'} - {counts[True]} claims hold, {counts[False]} do not, and the recordings cannot decide {counts[None]}")
print(f"{'ok' if is_alert else 'not ok'} - a swap is noticed in {len(noticed)} of {len(planted)} arguments", *sorted(planted - noticed))
sys.exit(not (is_true and is_alert))
