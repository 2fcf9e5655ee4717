"""What a reader sees of a report, without what the report only quotes."""
import functools
import json
import re
import subprocess
from html import unescape
from pathlib import Path

QUOTES = {"pre", "code", "samp"}
BLOCKS = {"p", "li", "td", "th", "dt", "dd", "div", "summary", "caption", "br", "span", "small", "a", "i", "text",
          "tspan", "title", "button", "h1", "h2", "h3", "h4"}
# Of a long line, reports quote this many characters of each end.
QUOTED_END = 110
READ_OUT = {"title", "aria-label", "placeholder", "alt"}
# Enough for pages that kchaos writes, and several times as fast as html.parser.
TOKEN = re.compile(r'<(script|style)\b.*?</\1>|<![^>]*>|<(/?)(\w+)([^>"]*(?:"[^"]*"[^>"]*)*)>|([^<]+)', re.DOTALL)
ATTRIBUTE = re.compile(rf' ({"|".join([*READ_OUT, "scope"])})="([^"]*)"')


class Page:
    """`texts`: all pieces of text. `labels`: titles of columns and terms of lists."""

    def __init__(self, html):
        self.texts, self.labels = [""], set()
        self.quoted, self.in_tool_table, self.is_label = 0, False, False
        for _, is_end, tag, attrs, data in TOKEN.findall(html):
            if data:
                self.handle_data(unescape(data))
            elif tag and not is_end:
                self.handle_starttag(tag, {name: unescape(value) for name, value in ATTRIBUTE.findall(attrs)})
            if tag and (is_end or attrs.endswith("/")):
                self.handle_endtag(tag)

    def handle_starttag(self, tag, attrs):
        self.quoted += tag in QUOTES
        # The tables of Kafka's own tools are shown as these print them.
        self.in_tool_table |= attrs.get("aria-label", "").startswith("kafka-")
        if not self.in_tool_table:
            self.texts[-1:-1] = [attrs[name] for name in READ_OUT if attrs.get(name)]
        if tag in BLOCKS:
            self.texts.append("")
        self.is_label = tag == "dt" or attrs.get("scope") == "col"

    def handle_endtag(self, tag):
        self.quoted -= tag in QUOTES
        self.in_tool_table &= tag != "table"
        self.is_label = False
        if tag in BLOCKS:
            self.texts.append("")

    def handle_data(self, data):
        if self.is_label:
            self.labels.add(data.strip())
        if not self.quoted and not self.in_tool_table:
            self.texts[-1] += data


def markdown_texts(text):
    text = re.sub(r"^ *(`{3,}).*?^ *\1$|<!--.*?-->|</?(details|summary)>", "", text, flags=re.MULTILINE | re.DOTALL)
    text = re.sub(r"(?<!\\)(`+).*?\1|\]\([^)]*\)", " ", text)
    return re.sub(r"\\(.)", r"\1", text).split("\n")


def kchaos(program, *args):
    return subprocess.run([program, *args], capture_output=True, text=True, check=False)


def report(program, run, *options):
    done = kchaos(program, "report", run, *options)
    assert done.returncode == 0 and done.stdout, (run, options, done.stderr)
    return done.stdout


def header_of(run):
    with open(f"{run}/run.json", encoding="utf-8") as file:
        return json.load(file)


def own_names(run, described, results):
    """The names that the user and the application gave, and the lines of logs and libraries that reports quote; longest first.

    `described`: by `kchaos describe`.
    """
    header = header_of(run)
    plan, topology = header["plan"], header["topology"]
    names = {plan["name"], plan.get("file"), topology.get("project"), topology.get("image")}
    names |= {x.get(key) for x in topology["nodes"] + topology.get("companions", []) for key in ("name", "rack")}
    names |= {x.get(key) for x in plan["topics"] + plan["workloads"] for key in ("name", "group", "target")}
    names |= {x.get(key) for w in plan["workloads"] for x in w.get("arrives", []) for key in ("name", "target")}
    names |= {x.get("name") for x in topology.get("hosts", [])}
    names |= {x.get("id") for x in plan.get("questions", [])}
    names |= {x["params"]["from"]["text"] for phase in plan["phases"] for x in phase["actions"] if "from" in x["params"]}
    names |= set(re.findall(r"^Topic: (\S+)", described, re.MULTILINE))
    names |= {x["name"] for x in results.get("watched", []) + results.get("programs", [])}
    names |= {name for x in results.get("watched", []) for name in x["clients"]}
    for client in (results.get("capture") or {}).get("clients", []):
        names |= {client["name"], client["client_id"], client["library"], client["library_version"], *client["topics_written"],
                  *client["topics_read"], *(group["name"] for group in client["groups"])}
    names |= {x["name"] for x in (results.get("application") or {}).get("connectors", [])}
    names |= {x["name"] for x in results["coverage"] if x["kind"] == "store"}
    names |= {text for x in results["exits"] for text in (x["cause"], *x["log"])}
    names |= {x[key] for x in results["cluster"]["user_data"] for key in ("topic", "group", "detail")}
    for path in Path(run).glob("health.jsonl"):
        names |= {json.loads(line).get(key) for line in path.read_text(encoding="utf-8").splitlines() for key in ("topic", "text")}
    for path in Path(run).glob("events.jsonl"):
        names |= set(re.findall(r'"event":"arrival".*?"text":"([^"]*)', path.read_text(encoding="utf-8")))
    services = [Path(run, "logs", f"{x['service']}.log") for x in results.get("programs", []) if x.get("service")]
    for path in [*Path(run).glob("logs/*.program.log"), *filter(Path.exists, services)]:
        lines = [line.split(" ", 2)[-1].strip() for line in path.read_text(encoding="utf-8", errors="replace").splitlines()]
        names |= set({re.sub(r"\d+", "", line): line for line in reversed(lines) if "Error" in line}.values())
        long_errors = [line for line in lines if len(line) > 2 * QUOTED_END and "error" in line.lower()]
        names |= {part for line in long_errors for part in (line[:QUOTED_END], line[-QUOTED_END:], *re.findall(r"\bFailed\b", line))}
    for path in Path(run).glob("load.jsonl"):
        names |= set(re.findall(r'"fatal: ([^";]*)', path.read_text(encoding="utf-8")))
    return sorted(filter(None, names), key=len, reverse=True)


@functools.cache
def as_a_word(name):
    """A service `kafka` is no part of spring.kafka.producer.acks."""
    return re.compile(rf"(?<![A-Za-z])(?<![a-z]\.){re.escape(name)}(?![A-Za-z]|\.[a-z])")


def without(names, text):
    for name in names:
        if name in text:
            text = as_a_word(name).sub(" ", text)
    return text
