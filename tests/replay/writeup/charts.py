"""What charts.sh checks in a picture.

    legible SVG                  no text is outside, on another or under a line, and no band is empty
    colours SVG                  only what is well is blue, and no state is green
    area SVG RESULTS             the area beneath the rate is what the load test had acknowledged
    outage SVG RESULTS WORKLOAD  its longest bar of an outage is as long as its longest outage
"""
import colorsys
import itertools
import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

LETTER = 5  # pixels; about the mean in Arial
WELL = {"fine", "named", "second"}
FAULTS = {"degraded", "errors", "silent", "hit", "partly", "stopped", "out"}


class Box(NamedTuple):
    left: float
    top: float
    right: float
    bottom: float

    def meets(self, other: Box) -> bool:
        return self.left < other.right and other.left < self.right and self.top < other.bottom and other.top < self.bottom


def all_of(root: Element, tag: str, look: str = "") -> list[Element]:
    return [x for x in root.findall(f".//{{*}}{tag}") if look in x.get("class", "")]


def numbers(text: str) -> list[float]:
    return [float(n) for n in re.findall(r"-?[\d.]+", text)]


def box_of(x: Element) -> Box:
    left, y = float(x.attrib["x"]), float(x.attrib["y"])
    if not x.text:
        return Box(left, y, left + float(x.attrib["width"]), y + float(x.attrib["height"]))
    width, looks = LETTER * len(x.text), x.get("class", "").split()
    left -= width * (("kp-e" in looks) + ("kp-m" in looks) / 2)
    return Box(left, y - 8, left + width, y)


def legible(svg: str) -> Iterator[str]:
    root = ElementTree.parse(svg).getroot()
    texts = [(x.text, box_of(x)) for x in all_of(root, "text")]
    bars = [box_of(x) for row in all_of(root, "g") for x in all_of(row, "rect")]
    lines = [Box(x, top, x, bottom) for x, top, bottom in (numbers(p.attrib["d"]) for p in all_of(root, "path", "kp-action"))]
    if not bars or not lines:
        yield "no bars, or no actions"
    for text, box in texts:
        is_on_bar = any(b.left <= box.left + 2 and box.right - 2 <= b.right and b.top <= box.top and box.bottom <= b.bottom for b in bars)
        if not is_on_bar and any(box.meets(line) for line in lines):
            yield f"a line crosses '{text}'"
        if box.left < 0 or box.right > float(root.attrib["width"]):
            yield f"'{text}' is outside"
    yield from (f"'{a}' lies on '{b}'" for (a, one), (b, other) in itertools.combinations(texts, 2) if one.meets(other))
    heights = sorted([box.bottom for _, box in texts] + [0, float(root.attrib["height"])])
    yield from (f"nothing is written from {a} to {b}" for a, b in itertools.pairwise(heights) if b - a > 45)


def colours(svg: str) -> Iterator[str]:
    fills = dict(re.findall(r"\.kp-(\w+)\{fill:#(\w{6})", Path(svg).read_text(encoding="utf-8")))
    for look in sorted(WELL | FAULTS):
        hue = 360 * colorsys.rgb_to_hsv(*bytes.fromhex(fills[look]))[0]
        if not (180 < hue < 230 if look in WELL else hue < 60 or hue > 300):
            yield f"{look} is #{fills[look]}"


def seconds_of_pixel(root: Element) -> float:
    last = [x for x in all_of(root, "text", "kp-m kp-dim") if str(x.text).isdigit()][-1]
    return float(str(last.text)) / (float(last.attrib["x"]) - numbers(all_of(root, "path", "kp-axis")[0].attrib["d"])[0])


def workloads(results: str) -> list[dict]:
    return json.loads(Path(results).read_text(encoding="utf-8"))["workloads"]


def area(svg: str, results: str) -> Iterator[str]:
    root = ElementTree.parse(svg).getroot()
    zero, tick = all_of(root, "text", "kp-e")[:2]
    foot = numbers(all_of(root, "path", "kp-grid")[0].attrib["d"])[1]
    rate_of_pixel = float(str(tick.text)) / (float(zero.attrib["y"]) - float(tick.attrib["y"]))
    steps = itertools.batched(numbers(all_of(root, "path", "kp-curve")[0].attrib["d"]), 3, strict=True)
    drawn = sum((to - x) * (foot - y) for x, y, to in steps) * rate_of_pixel * seconds_of_pixel(root)
    acked = sum(w["bulk"]["acked"] for w in workloads(results) if w.get("bulk"))
    if abs(drawn / acked - 1) > 0.03:
        yield f"{drawn:.0f} records are drawn, {acked} were acknowledged"


def outage(svg: str, results: str, name: str) -> Iterator[str]:
    root = ElementTree.parse(svg).getroot()
    row = next(g for g in all_of(root, "g") if g.get("data-row", "").endswith(name))
    drawn = max(float(x.attrib["width"]) for x in all_of(row, "rect", "kp-out")) * seconds_of_pixel(root)
    longest = next(w["run"]["longest_outage_ns"] for w in workloads(results) if w["name"] == name) / 1e9
    if abs(drawn - longest) > 1:
        yield f"{drawn:.1f} s are drawn, {longest:.1f} s were measured"


if __name__ == "__main__":
    problems = list({check.__name__: check for check in (legible, colours, area, outage)}[sys.argv[1]](*sys.argv[2:]))
    for problem in problems:
        print(f"# {problem}")
    sys.exit(bool(problems))
