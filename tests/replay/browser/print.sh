#!/bin/bash
# The document of two kept runs on paper, and as .docx by the line in docs/guides/write-up.md.
# SHOTS=DIR keeps the PDF files.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
"$top/compose/host/packages.sh" browser writeup paper || exit 3

cd "$work" || exit 3
unpack homework-waits homework
unpack homework-scripts scripts
unpack minority-outage-document minority-outage

# prints RUN LANG MOST_PAGES : into a folder in which nothing else stays
prints() {
	local name=$1.$2 pages
	mkdir "$name"
	"$KCHAOS" report "$1" --lang "$2" -o "$name/report.pdf" && cp "$name/report.pdf" "$name.pdf" || return
	[ ! "${SHOTS:-}" ] || cp "$name.pdf" "$SHOTS/"
	pages=$(pdfinfo "$name.pdf" | awk '/^Pages:/ { print $2 }')
	echo "# $pages pages"
	# Only the picture has the label of its time axis.
	[ "$pages" -le "$3" ] && [ "$(ls "$name")" = report.pdf ] && grep -q '(A4)' <(pdfinfo "$name.pdf") &&
		grep -q '^seconds since the\|^секунды от начала первой фазы' <(pdftotext "$name.pdf" -)
}

converts() { # COMMAND
	rm -f report.docx
	"$KCHAOS" report homework --format md --lang ru -o report.md && bash -c "$1" 2>said && [ ! -s said ] &&
		grep -q 'word/media/.*\.png' <(python3 -m zipfile -l report.docx) &&
		pandoc report.docx -t html -o back.html && grep -q '<table' back.html &&
		grep -q NotEnoughReplicasException back.html && grep -q 'Выводы' back.html && ! grep -q 'kchaos:begin' back.html
}

keeps_colons() {
	unpack minority-outage-document colons && sed -i 's/"steady"/"steady :x:"/g' colons/run.json &&
		"$KCHAOS" report colons -o colons.docx && grep -q ':x:' <(pandoc colons.docx -t plain)
}

check ":x: in a name does not become an emoji in Word" keeps_colons
for lang in en ru; do
	check "homework.$lang prints on at most 6 pages of A4, with its picture" prints homework $lang 6
	check "with scripts on at most 7" prints scripts $lang 7
	check "minority-outage.$lang prints on at most 3" prints minority-outage $lang 3
done
check "the documented line makes a .docx with picture, tables and quotations" \
	converts "$(grep -o 'pandoc -f.*' "$top/docs/guides/write-up.md")"
check "so does -o report.docx" converts "'$KCHAOS' report homework --lang ru -o report.docx"
