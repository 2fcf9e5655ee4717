"""What word.sh checks in a Word file: word.py frame DOCX LANG EXTENSION, word.py tables DOCX, word.py pictures DOCX."""
import sys
import zipfile
from collections.abc import Iterator
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
TEXT_WIDTH, CELL_MARGINS = 504, 5  # points
LETTER = 0.6  # of its size, in Courier; the mean in Arial is less


def part(docx: zipfile.ZipFile, name: str) -> Element:
    return ElementTree.fromstring(docx.read(f"word/{name}.xml"))


def value(x: Element, tag: str, attribute: str = "val") -> str:
    return next((found.get(W + attribute, "") for found in x.iter(W + tag)), "")


def styles(docx: zipfile.ZipFile) -> dict[str, Element]:
    return {x.attrib[W + "styleId"]: x for x in part(docx, "styles").iter(W + "style")}


def frame(docx: zipfile.ZipFile, lang: str, extension: str) -> Iterator[str]:
    if (paper := [value(part(docx, "document"), "pgSz", side) for side in "wh"]) != ["11906", "16838"]:
        yield f"its paper is {paper}"
    if not (marked := value(part(docx, "styles"), "lang")).startswith(lang):
        yield f"its language is {marked}"
    if sum(name.endswith("." + extension) for name in docx.namelist()) != 7:
        yield f"it has {docx.namelist()}"


def tables(docx: zipfile.ZipFile) -> Iterator[str]:
    known, found = styles(docx), list(part(docx, "document").iter(W + "tbl"))
    if not found:
        yield "no tables"
    for table in found:
        columns = [int(x.attrib[W + "w"]) for x in table.iter(W + "gridCol")]
        for column, cell in zip(columns, table.iter(W + "tc"), strict=False):
            size = int(value(known[value(cell, "pStyle")], "sz") or 24) / 2
            for word in "".join(cell.itertext()).split():
                if len(word) * LETTER * size > column / sum(columns) * TEXT_WIDTH - CELL_MARGINS:
                    yield f"'{word}' is broken"


def pictures(docx: zipfile.ZipFile) -> Iterator[str]:
    keeping = {name for name, style in styles(docx).items() if style.find(f".//{W}keepNext") is not None}
    loose = []
    for block in part(docx, "document").findall(f"{W}body/*"):
        style = value(block, "pStyle")
        if style.startswith("Heading") or block.tag == W + "tbl":
            loose = []
        if block.find(f".//{W}drawing") is not None:
            yield from (f"a page may end behind '{text}'" for text in loose)
        elif block.tag == W + "p" and style not in keeping:
            loose.append("".join(block.itertext()))


if __name__ == "__main__":
    with zipfile.ZipFile(sys.argv[2]) as file:
        problems = list({check.__name__: check for check in (frame, tables, pictures)}[sys.argv[1]](file, *sys.argv[3:]))
    for problem in problems:
        print(f"# {problem}")
    sys.exit(bool(problems))
