#!/bin/bash
# The write-up and its pictures of kept runs (the sample, and those in RUNS), one of them with
# hostile names: rendered as GitHub does, nothing broken, nothing let through, the same bytes twice.
# Of every kept run, the write-up with all details is rendered, and one picture is read.
# First: it reads reports of each kept run.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
"$top/compose/host/packages.sh" writeup paper || exit 3
documents() { python3 "$top/tests/replay/writeup/documents.py" "$@" || bad=1; }
looks() { python3 "$top/tests/replay/writeup/looks.py" "$@"; }

# told RUN LANG FILE [OPTION]
told() { "$KCHAOS" report "$1" --format md --lang "$2" -o "$3" "${@:4}"; }

# printed RUN LANG [OPTION] : after `documents`; the file for paper has what GitHub shows
printed() {
	"$KCHAOS" report "$1" --format print --lang "$2" "${@:3}" >"$work/print.html" &&
		python3 "$top/tests/replay/writeup/hand_in.py" same "$work/$(basename "$1").$2${3:-}.html" "$work/print.html"
}

# picture RUN : in pixels
picture() {
	"$KCHAOS" report "$1" --format png --lang ru -o "$work/picture.png" && looks png "$work/picture.png"
}

keeps_own_words() {
	local file=$work/mine.md
	told "$1" en "$file" || return
	sed -i '0,/^> \*\*Your conclusion:\*\* _\.\.\._$/s//> Nothing was lost because I looked./' "$file"
	sed -i 's/^- \**The longest outage.*/- an old sentence/' "$file"
	grep -q '^- an old sentence' "$file" || return
	told "$1" en "$file" || return
	[ "$(grep -c '^> Nothing was lost because I looked\.$' "$file")" = 1 ] && ! grep -q '^- an old sentence' "$file"
}

refuses_others() {
	echo "# My notes" >"$work/notes.md"
	told "$1" en "$work/notes.md" 2>"$work/said"
	[ $? = 2 ] && grep -q "not written by kchaos.*K107" "$work/said" && [ "$(cat "$work/notes.md")" = "# My notes" ]
}

kept_runs --also=acks1-loss en.details en.print
drawn_runs
plain=$kept/runs/acks1-loss
unpack acks1-loss "$work/hostile"
looks spoil "$work/hostile"
runs=("$work/hostile" "$plain" "${drawn[@]}")
for run in ${RUNS:-}; do
	[ ! -e "$run/run.json" ] || runs+=("$run")
done
if command -v cmark-gfm >/dev/null; then
	documents "$work" "${runs[@]}"
	documents --made "$work" "${reports[@]}"
	documents --verbose "$work" "$plain" "$work/hostile"
	for run in "$plain" "$work/hostile"; do
		check "write-up of $(basename "$run") for paper" printed "$run" en
		check "write-up of $(basename "$run") for paper, with all details" printed "$run" ru --verbose
	done
else
	echo "ok - write-ups as GitHub shows them # SKIP cmark-gfm is not installed"
fi
check "a picture in pixels" picture "$plain"
check "a picture of hostile names" picture "$work/hostile"
check "what its reader wrote is kept, what is generated is not" keeps_own_words "$plain"
check "a file of somebody else is left alone" refuses_others "$plain"
