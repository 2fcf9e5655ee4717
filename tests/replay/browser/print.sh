#!/bin/bash
# The document of two kept runs on paper, and as .docx by the line in docs/guides/write-up.md.
# SHOTS=DIR keeps the PDF files.
# shellcheck source=tests/replay/kept_lib.sh
. "$(dirname "$0")/../kept_lib.sh"
"$top/compose/host/packages.sh" browser writeup paper || exit 3
browser=$(command -v chromium || command -v chromium-browser || command -v google-chrome)

cd "$work" || exit 3
unpack homework-waits homework
unpack minority-outage-document minority-outage

# prints RUN LANG MOST_PAGES : from a folder with nothing but the HTML file
prints() {
	local name=$1.$2 pages
	mkdir "$name"
	"$KCHAOS" report "$1" --format print --lang "$2" -o "$name/print.html" || return
	"$browser" --headless --no-sandbox --no-pdf-header-footer --user-data-dir="$work/profile" \
		--print-to-pdf="$work/$name.pdf" "file://$work/$name/print.html" >browser.log 2>&1 || return
	[ ! "${SHOTS:-}" ] || cp "$name.pdf" "$SHOTS/"
	pages=$(pdfinfo "$name.pdf" | awk '/^Pages:/ { print $2 }')
	echo "# $pages pages"
	# Only the picture has the label of its time axis.
	[ "$pages" -le "$3" ] && [ "$(ls "$name")" = print.html ] && grep -q '(A4)' <(pdfinfo "$name.pdf") &&
		grep -q '^seconds since the\|^секунды от начала первой фазы' <(pdftotext "$name.pdf" -)
}

converts() {
	local line
	line=$(grep -o 'pandoc -f.*' "$top/docs/guides/write-up.md") || return
	"$KCHAOS" report homework --format md --lang ru -o report.md && bash -c "$line" 2>said && [ ! -s said ] &&
		grep -q 'word/media/.*\.png' <(python3 -m zipfile -l report.docx) &&
		pandoc report.docx -t html -o back.html && grep -q '<table' back.html &&
		grep -q NotEnoughReplicasException back.html && grep -q 'Выводы' back.html && ! grep -q 'kchaos:begin' back.html
}

for lang in en ru; do
	check "homework.$lang prints on at most 7 pages of A4, with its picture" prints homework $lang 7
	check "minority-outage.$lang prints on at most 3" prints minority-outage $lang 3
done
check "the documented line makes a .docx with picture, tables and quotations" converts
