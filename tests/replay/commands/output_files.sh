#!/bin/bash
# -o replaces only what kchaos wrote, writes into devices and pipes, and a write that fails is an error.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
cd "$work" || exit 3
unpack guide-first-run run
unpack guide-crash other
export DOCKER_HOST=unix://$work/no-docker.sock

# The converters write other bytes each time, as the real ones do.
mkdir bin
printf '#!/bin/sh\nprintf "%%%%PDF-1.4 \\033\\377 $$\\n%%%%%%%%EOF\\n" >out.pdf\n' >bin/chromium
printf '#!/bin/sh\nprintf "PK \\033\\377 $$" >out.docx\n' >bin/pandoc
chmod +x bin/*
PATH=$work/bin:$PATH

ends() { # CODE TEXT ARGS...
	"$KCHAOS" "${@:3}" 2>said
	[ $? = "$1" ] && grep -q "$2" said
}

keeps() { # FILE ARGS... : the command is refused, and the file stays
	cp "$1" before
	ends 2 "K107" "${@:2}" && cmp -s before "$1"
}

is_replaced() { # FILE ARGS...
	cp "$1" before
	"$KCHAOS" "${@:2}" && ! cmp -s before "$1"
}

for file in compose.yaml x.html x.json x.xml x.csv x.pdf x.docx x.md; do
	echo mine >"$file"
	check "the user's $file stays" keeps "$file" report run -o "$file"
	: >"$file"
	check "an empty one is filled" is_replaced "$file" report run -o "$file"
	check "and replaced by the report of another run" is_replaced "$file" report other -o "$file"
	[ "$file" != x.md ] || continue
	echo mine >>"$file"
	check "but not once it was edited" keeps "$file" report run -o "$file"
done
check "a PDF keeps its bytes on standard output" env LC_ALL=C grep -qa $'\033\377' <("$KCHAOS" report run --format pdf)

echo mine >c.svg
check "describe keeps the user's picture" keeps c.svg describe run -o c.svg
rm c.svg && "$KCHAOS" describe run -o c.svg
check "and replaces its own" is_replaced c.svg describe run --phase 3 -o c.svg

"$KCHAOS" report run --format json >same.json
check "a file with the same bytes is no obstacle" env XDG_STATE_HOME="$work/new" "$KCHAOS" report run -o same.json
echo mine >t.json.tmp
"$KCHAOS" report run -o t.json
check "a file beside it stays" grep -qx mine t.json.tmp
mkdir temporary
XDG_STATE_HOME=/dev/null/x TMPDIR=$work/temporary "$KCHAOS" report run -o twice.pdf
check "without a state directory, kchaos still knows its own file" \
	env XDG_STATE_HOME=/dev/null/x TMPDIR="$work/temporary" "$KCHAOS" report run -o twice.pdf

# ---- a write-up and its pictures ----

mkdir a b b/charts
echo mine >a/README.md
check "a write-up is refused" keeps a/README.md report run -o a/README.md
check "and leaves no pictures" [ "$(ls a)" = README.md ]
echo mine >b/charts/step-2.svg
check "the user's picture stays" keeps b/charts/step-2.svg report run -o b/report.md
check "and nothing else is written" [ "$(find b -type f)" = b/charts/step-2.svg ]

for file in a/README.md x.pdf x.docx; do
	check "run -o $file is refused before the run" keeps "$file" run minority-outage -o "$file"
done
check "also for a picture" keeps b/charts/step-2.svg run minority-outage -o b/report.md
"$KCHAOS" report run -o a/mine.md && echo "my words" >>a/mine.md
check "but not for a write-up with the user's words" ends 3 Docker run minority-outage -o a/mine.md
"$KCHAOS" report other -o a/mine.md
check "which no other format replaces" keeps a/mine.md report run --format summary -o a/mine.md

# ---- a run directory ----

: >run/watched.jsonl
ln -s run/events.jsonl events
for file in run/run.json run/watched.jsonl run/settle/found events; do
	check "$file of a run stays" keeps "$file" report run --format json -o "$file"
done
cp t.json series.json
check "so does the state of a series" keeps series.json report other -o series.json
rm series.json
check "a run gets no new stream" ends 2 K107 report run -o run/connect.jsonl
"$KCHAOS" analyse --quiet run >/dev/null
check "its reports may be replaced" is_replaced run/report.md report run --lang ru -o run/report.md
echo mine >run/report.md
check "analyse keeps a report.md of the user" keeps run/report.md analyse --quiet run

# ---- devices, pipes and links ----

mkfifo pipe.md
cat pipe.md >piped &
"$KCHAOS" report run -o pipe.md
wait
check "a pipe is written into" cmp -s piped <("$KCHAOS" report run --format md)
check "and stays one, without pictures" test -p pipe.md -a ! -e charts/pipe-step-1.svg
check "so is that of a shell" cmp -s same.json <("$KCHAOS" report run --format json -o >(cat))
echo before >log
"$KCHAOS" report run --format json -o /dev/stdout >>log
check "and standard output, if it is a file" cmp -s log <(echo before; cat same.json)
ln -s /dev/null null
ln -s a/linked.json link.json
"$KCHAOS" report run -o null && "$KCHAOS" report other -o link.json && "$KCHAOS" report run -o link.json
check "links stay links" test -L null -a -c null -a -L link.json
check "and their file is written" cmp -s a/linked.json same.json
check "a folder is refused" ends 2 "is a folder" report run -o a

# ---- writes that fail ----

is_error() { ends 3 "cannot write to standard output: No space" "$@" >/dev/full; }
for format in text short json html csv junit md pdf; do
	check "$format on a full disk is an error" is_error report run --format "$format"
done
check "so is compare" is_error compare run other
check "schema" is_error schema
check "manual" is_error manual
check "logs" is_error logs run
ln -s /dev/full full
check "and a device" ends 3 "cannot write 'full': No space" report run -o full
"$KCHAOS" report run --format html 2>said | head -c 1 >/dev/null
check "a reader that has seen enough is none" test "${PIPESTATUS[0]}" = 0 -a ! -s said
