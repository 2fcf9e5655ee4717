"""What a kept run shows, as a set; and a few runs that together show everything."""
import re

# The picture of the cluster has tests of its own.
CARRIED = re.compile(r"<(script|style|svg(?= xmlns))\b.*?</\1>", re.DOTALL)
ELEMENT = re.compile(r'<(\w+)(?:[^>]*? class="([^"]*)")?')
# The members of results.json whose value is a decision of kchaos, and no name, number or sentence.
DECISION = re.compile(r"\.(kind|verdict|code|cause|state|plane|role|defect|symptom|came_back|reasons\.name)$")


def elements_of(page):
    """The kinds of elements of an HTML report, by section, tag and classes."""
    kinds = set()
    for part in CARRIED.sub("", page).split("<section"):
        section = re.match(r'[^>]*? id="r\d+-([a-z-]*)|', part).group(1)
        kinds |= {(section, *element) for element in ELEMENT.findall(part)}
    return kinds


def decisions_of(value, path=""):
    """Such as (".losses.cause", "damaged log")."""
    if isinstance(value, dict):
        for member, inner in value.items():
            yield from decisions_of(inner, f"{path}.{member}")
    elif isinstance(value, list):
        for inner in value:
            yield from decisions_of(inner, path)
    elif isinstance(value, str) and DECISION.search(path):
        yield path, value


def features_of(results, page):
    verdicts = {(x["kind"], x["verdict"]) for x in results["expectations"]}
    return {*verdicts, *decisions_of(results), *elements_of(page)}


def cover(features, first=(), cost=lambda name: 1):
    """Greedy set cover. `first` stay, then always the run joins that adds most for its cost."""
    chosen = list(first)
    missing = set().union(*features.values()).difference(*(features[name] for name in chosen))
    while missing:
        chosen.append(max(sorted(features), key=lambda name: len(features[name] & missing) / cost(name)))
        missing -= features[chosen[-1]]
    return sorted(chosen)


def without_needless(features, chosen, cost):
    """A run leaves if the others show all that it shows; the dearest leaves first."""
    needed = list(chosen)
    for name in sorted(chosen, key=cost, reverse=True):
        if not features[name].difference(*(features[other] for other in needed if other != name)):
            needed.remove(name)
    return needed
