"""The Russian reports of all kept runs, and all Russian sentences in src/, are Russian.

Latin letters may stand in quoted lines and commands, in the user's own names, in names of products, settings and errors,
and in the keys of a scenario. Copies of the runs get Russian texts first, as a scenario in two languages records them; so a report
that shows the English ones fails, too.
"""
import functools
import glob
import json
import os
import re
import sys
import tempfile

import drawn
import kept
from report_text import (
    Page,
    header_of,
    kchaos,
    markdown_texts,
    own_names,
    without,
)

NAMES = {"Kafka", "KRaft", "kchaos", "Docker", "Compose", "Java", "java", "Spring", "Streams", "Connect", "localhost", "librdkafka", "kafka-python", "Linux", "uPlot", "Shift", "Escape", "bootstrap", "acks", "all", "replication"}
# min.insync.replicas, late_after, --seed, logs/, ISR, NotEnoughReplicasException, p99
IDENTIFIER = re.compile(r"capture:r\d+|(?<!\w)--?[a-z][a-z-]*|\d+\.log\b|[\w-]*[A-Za-z][\w-]*([._/=][\w-]+)+|\w*_\w+|[a-z]+/|[A-Z]{2,}\w*|[A-Z][a-z]+[A-Z]\w*|[A-Za-z]+\d\w*")
SHAPES = ("ru.html", "ru.md", "ru.details", "ru.print")
LOG_LINE = re.compile(r"логе[^:]*: «.*?»")
# what the user has to type, a name that a picture has shortened, and a sign in the legend of a timeline
QUOTED = re.compile(r"`[^`]*`|[a-z0-9_.-]+…[a-z0-9_.-]+|(?<=  )x(?= [а-я])|broker,controller|\bisr: full|(?<=ожидание условия )[a-z_]+: [\w-]*|--entity-type \w+")
# in advice: send(record).get(), except kafka.errors.KafkaError; and the request that an error answered: x2 (Fetch)
CODE = re.compile(r"[A-Za-z][\w.]*\([^()а-я]*\)(\.\w+\(\))*|\bif (?=\()|\bnew (?=[A-Z])|\bawait (?=[a-z])|\b[a-z] =>|@Bean|\w+ = (?=[A-Z])|\bexcept (?=\w+\.)|\bx\d+ \([A-Z]\w+\)")
AVOID = {r"\b[Рр]аздел(а|у|ом|е|ы|ов|ам|ами|ах)?\b": "партиция", r"[Пп]отребител": "консьюмер",
         r"[Пп]роизводител(?!ьн)": "продюсер", r"\b[Зз]ерн[оа]": "начальное значение",
         r"\d вопрос(а|ов)?\b": "запрос", r"\b[Оо]кн[оа] недоступности": "простой",
         r"\d\.\d+ (с|мс|%|[КМГ]иБ)(?![а-я])": "a decimal comma"}


def scenario_words(program):
    """Actions and kinds of workloads, which reports call as the scenario does."""
    listed = dict(re.findall(r"^([a-z ]+):.*\n((?: .*\n)+)", kchaos(program, "explain").stdout, re.MULTILINE))
    return set(re.findall(r"[\w-]+", listed["action"] + listed["operation"]))


def give_russian_texts(run):
    header = header_of(run)
    plan = header["plan"]
    plan.update(title="A title", title_ru="Заголовок", about_ru="Описание", question_ru="Главный вопрос")
    for number, phase in enumerate(plan["phases"]):
        phase.update(name_ru=f"этап {number}", about="A description", about_ru="Описание этапа")
    for question in plan.get("questions", []):
        question["ask_ru"] = "Что произошло?"
    with open(f"{run}/run.json", "w", encoding="utf-8") as file:
        json.dump(header, file)
    return header


@functools.cache
def looked_at(text):
    """Its Latin words, and the Russian ones that it should have. Most texts are in many reports."""
    latin = ()
    if re.search("[A-Za-z]", text):
        latin = re.findall(r"[A-Za-z]+(?:-[a-z]+)*", IDENTIFIER.sub(" ", LOG_LINE.sub(" ", QUOTED.sub(" ", CODE.sub(" ", text)))))
    return latin, [f"should have {better}" for pattern, better in AVOID.items() if re.search(pattern, text)]


def complaints_about(text, allowed):
    latin, avoided = looked_at(re.sub("[0-9]+", "0", text))
    english = [word for word in latin if word not in allowed]
    return ([f"English '{' '.join(english)}'"] if english else []) + avoided


def check_run(run, allowed):
    header = give_russian_texts(run)
    # A service may be called "kafka".
    names = ["kafka-reassign-partitions.sh", os.path.basename(run), *own_names(run, kept.report(run.name, "describe"), kept.results(run.name))]
    # true, consumer: values of settings
    values = {x["text"] for part in header["plan"]["topics"] + header["plan"]["workloads"] for x in part["config"].values()}
    # The cause of an overload is recorded as text.
    phases = {phase["name"] for phase in header["plan"]["phases"]} if "K913" in kept.results(run.name)["sentence"] else set()
    rules = {x["rule"] for x in header.get("review", {}).get("findings", [])}
    allowed = allowed | values | phases | rules | {"true", "false"}
    for shape, path in kept.tell_many(run, SHAPES, run.parent).items():
        text = path.read_text(encoding="utf-8")
        if "Заголовок" not in text or "Описание" not in text:
            yield f"{shape}: no Russian title or description"
        for piece in set(markdown_texts(text) if shape in ("ru.md", "ru.details") else Page(text).texts):
            for what in complaints_about(without(names, piece), allowed):
                yield f"{shape}: {what}: {piece.strip()[:200]}"


def check_source():
    """Also the sentences that no kept run has."""
    for path in glob.glob("src/**/*.[ch]", recursive=True):
        with open(path, encoding="utf-8") as file:
            texts = re.findall(r'"((?:[^"\\\n]|\\.)*[а-я](?:[^"\\\n]|\\.)*)"', file.read())
        for text in texts:
            for pattern, better in AVOID.items():
                if re.search(pattern, text):
                    yield f"{path}: should have {better}: {text}"


def conclude(what, complaints):
    complaints = sorted(complaints)
    print(f"{'not ok' if complaints else 'ok'} - {what}")
    for line in complaints[:40]:
        print(f"# {line}")
    return not complaints


def main():
    program, runs = kept.PROGRAM, drawn.runs("en.json", "describe")
    allowed = NAMES | scenario_words(program)
    sample = "kafka1 был leader раздела 3.5 с; см. min.insync.replicas"
    good = conclude("the check finds what it is for", [] if len(complaints_about(sample, allowed)) == 3 else [sample])
    good &= conclude("the Russian in src/ has the readers' words", check_source())
    for run in runs:
        with tempfile.TemporaryDirectory() as scratch:
            complaints = check_run(kept.copy(run.name, scratch), allowed)
            good &= conclude(f"the Russian reports of {run.name} are Russian", complaints)
    sys.exit(0 if good and runs else 1)


if __name__ == "__main__":
    main()
