#!/bin/bash
# What build servers read, from kept run directories: JUnit XML against a schema, TAP and CSV by readers of their
# own. ci/hostile is a run that was cut off and has names that are markup, commands and formulas.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
"$top/compose/host/packages.sh" ci || exit 3
golden=$top/tests/replay/reports/ci
kept_runs en.junit
drawn_runs
runs=("$golden/hostile" "${drawn[@]}")

# report FORMAT RUN... : to $work/report
report() { "$KCHAOS" report --format "$1" -o "$work/report" "${@:2}"; }

valid() {
	report junit "$@" || return
	xmllint --noout --schema "$golden/junit.xsd" "$work/report" 2>"$work/said" && return
	sed 's/^/# /' "$work/said"
	return 1
}

# The schema is one: without its first case's name the report is refused.
refused() { ! sed '0,/ name="[^"]*" time/s// time/' "$work/report" | xmllint --noout --schema "$golden/junit.xsd" - 2>/dev/null; }

# What the counts say is what is there, and nothing that the user named has become an element.
counted() {
	python3 - "$work/report" <<'PY'
import sys, xml.etree.ElementTree as X
root = X.parse(sys.argv[1]).getroot()
def check(e):
    for what, path in (("tests", ".//testcase"), ("failures", ".//failure"), ("errors", ".//error")):
        assert int(e.get(what)) == len(e.findall(path)), (e.get("name"), what)
check(root)
for suite in root: check(suite)
known = {"testsuites", "testsuite", "testcase", "failure", "error", "skipped", "system-out", "properties", "property"}
assert {e.tag for e in root.iter()} <= known
PY
}

# times_add_up FILE... : GitLab takes the sum of the cases for the length of the run, and Jenkins that of the suites.
times_add_up() {
	python3 - "$@" <<'PY'
import sys, xml.etree.ElementTree as X
def ms(e): return round(1000 * float(e.get("time")))
for file in sys.argv[1:]:
    root = X.parse(file).getroot()
    for whole in root, *root:
        parts = [ms(part) for part in whole if part.tag in ("testsuite", "testcase")]
        assert sum(parts) == ms(whole) and min(parts, default=0) >= 0, (file, whole.get("name"), ms(whole), parts)
PY
}

# prove reads it without a complaint, and fails it only for a point that is not ok.
proved() {
	local want=PASS
	! grep -q '^not ok' "$work/report" || want=FAIL
	prove -e cat "$work/report" >"$work/proved" 2>&1
	! grep 'Parse errors' "$work/proved" && grep -q "^Result: $want" "$work/proved"
}

points() {
	report tap "$@" && proved && python3 - "$work/report" <<'PY'
import re, sys
lines = open(sys.argv[1], encoding="utf-8").read().split("\n")
assert lines[0] == "TAP version 13" and lines[-1] == ""
plan = int(re.fullmatch(r"1\.\.(\d+)", lines[1]).group(1))
inside, seen = False, 0
for line in lines[2:-1]:
    if inside:
        assert line.startswith("  "), line
        inside = line != "  ..."
    elif line == "  ---":
        inside = True
    elif not line.startswith("# "):  # a comment, as on a replaced cluster
        seen += 1
        assert re.fullmatch(r"(not )?ok %d - ([^#\\]|\\[#\\])*( # SKIP [^#]+)?" % seen, line), line
assert not inside and seen == plan, (seen, plan)
PY
}

# Rows as wide as the head, and no cell that a spreadsheet would calculate.
cells() {
	report csv "$@" && python3 - "$work/report" <<'PY'
import csv, re, sys
raw = open(sys.argv[1], encoding="utf-8", newline="").read()
rows = list(csv.reader(raw.splitlines(keepends=True), strict=True))
assert len(rows) > 1 and all(len(r) == len(rows[0]) for r in rows)
for row in rows:
    for cell in row:
        assert not re.match(r"[=+@\t\r]|-(?!\d)", cell), cell
head = {name: i for i, name in enumerate(rows[0])}
for row in rows[1:]:
    due, *parts = (int(row[head[n]]) for n in ("due", "served", "late", "rejected", "unknown"))
    assert due == sum(parts), row
PY
}

# formats TEXT RUN... : the three of these runs
formats() {
	check "JUnit XML of $1 is valid" valid "${@:2}"
	check "JUnit XML of $1 counts what it holds" counted
	check "JUnit XML of $1 has times that add up" times_add_up "$work/report"
	check "TAP of $1 has the points it plans" points "${@:2}"
	check "CSV of $1 has whole rows" cells "${@:2}"
}
formats "a run with hostile names" "$golden/hostile"
skips_nothing() { report "$1" "$golden/hostile" && ! grep -E '<skipped|[^\\]# SKIP' "$work/report"; }
for format in junit tap; do check "no name makes a test skipped in $format" skips_nothing $format; done
formats "the sample of the kept runs in one, with one of them twice" "${runs[@]}" "${runs[0]}"
check "JUnit XML of each kept run is valid" xmllint --quiet --noout --schema "$golden/junit.xsd" "${reports[@]/%//en.junit}"
check "and has times that add up" times_add_up "${reports[@]/%//en.junit}"
report junit "$golden/hostile"
check "the schema refuses a case without a name" refused

# In GitHub Actions: what does not hold is annotated, the summary appended; neither changes what comes out.
cp -R "$golden/hostile" "$work/run"
touch "$work/summary"
GITHUB_ACTIONS=true GITHUB_STEP_SUMMARY=$work/summary "$KCHAOS" analyse -q "$work/run" >"$work/out" 2>"$work/err"
check "in a job of GitHub the exit code stays" [ $? = 4 ]
check "four expectations are undecided, and each of their three causes is annotated" [ "$(grep -c '^::error file=runs/a%2Cb%3Ac%25%0A.yaml,line=[0-9]*,title=' "$work/err")" = 3 ]
check "with the expectations that it left undecided" grep -q 'was interrupted .K901.; undecided: .available. (2×)$' "$work/err"
check "and nothing else is said" [ "$(wc -l <"$work/err") $(wc -l <"$work/out")" = "3 1" ]
check "the summary is there" grep -q '^\*\*Verdict: inconclusive' "$work/summary"
GITHUB_STEP_SUMMARY=$work "$KCHAOS" analyse -q "$work/run" >"$work/out" 2>"$work/err"
check "a summary that cannot be written is a warning" [ "$? $(grep -c 'kchaos: warning: cannot write' "$work/err")" = "4 1" ]
unpack design-outbox "$work/warned"
GITHUB_ACTIONS=true "$KCHAOS" analyse -q "$work/warned" >"$work/out" 2>"$work/err"
check "the warning of a pass is annotated" grep -q '^::warning title=api::.*sent again' "$work/err"

# Two runs of one phase that waits for a condition: it came after one second, and after five.
waited() {
	mkdir -p "$work/runs/$1"
	python3 - "$golden/hostile/run.json" "$work/runs/$1/run.json" <<'PY'
import json, sys
run = json.load(open(sys.argv[1]))
run["plan"]["phases"] = run["plan"]["phases"][:1]
run["plan"]["phases"][0]["until"] = {"kind": "isr", "want": "full", "timeout_ns": 10**10}
run["plan"]["expects"] = []
json.dump(run, open(sys.argv[2], "w"))
PY
	cat >"$work/runs/$1/events.jsonl" <<JSON
{"t":1000000000,"event":"phase","phase":0,"begin":true,"text":"one"}
{"t":$(($2 + 1))000000000,"event":"phase","phase":0,"begin":false,"text":"until"}
{"t":$(($2 + 2))000000000,"event":"run","text":"end"}
JSON
}
waited soon 1
waited later 5

# exits CODE TEXT ARGS... : the exit code of a command, which says so
exits() {
	local want=$1 text=$2
	shift 2
	"$KCHAOS" "$@" >"$work/out" 2>"$work/err"
	if [ $? = "$want" ] && grep -qF -- "$text" "$work/out" "$work/err"; then return; fi
	tail -n 40 "$work/out" "$work/err" | sed 's/^/# /'
	return 1
}
check "compare says what is worse" exits 0 "1.00 s ± 200 ms  5.00 s ± 200 ms  WORSE" compare "$work/runs/soon" "$work/runs/later"
check "and exits 1 with --fail-on-regression" exits 1 WORSE compare --fail-on-regression "$work/runs/soon" "$work/runs/later"
check "but not for what is better" exits 0 better compare --fail-on-regression "$work/runs/later" "$work/runs/soon"
check "compare takes runs that were cut off, of other scenarios, whatever their names are" exits 0 "compared with A" compare "$golden/hostile" "${runs[@]}"
check "compare wants two runs" exits 2 "requires RUN RUN..." compare "$golden/hostile"
check "runs lists a folder" exits 0 "not analysed yet" runs "$work/runs"
check "show shows a run" exits 0 "kchaos report $work/runs/soon --format junit" show "$work/runs/soon/"
mkdir "$work/no-run"
check "show of what is no run says so" exits 2 "run.json" show "$work/no-run"
