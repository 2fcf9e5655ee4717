#!/bin/bash
# The timeline and the chart of a load test: drawn without another program, legible, and true to the results.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
charts() { python3 "$top/tests/replay/writeup/charts.py" "$@"; }
alone() { PATH=$work/empty "$KCHAOS" "$@"; }

cd "$work" || exit 3
for name in homework-example chaos-storm guide-check-bugs; do
	unpack $name
	for lang in en ru; do
		check "$name.$lang is drawn without another program" alone report $name --lang $lang -o $name.$lang.svg
		check "it has no empty band, and nothing crosses a text" charts legible $name.$lang.svg
	done
	check "no fault of $name has the colour of what is well" charts colours $name.en.svg
done
unpack one-voter
check "a run that ended before its first phase has one number on its axis" \
	[ "$(alone report one-voter --format svg | grep -o '>[0-9.]*</text>')" = '>0</text>' ]
refuses_png() { ! alone report chaos-storm -o none.png 2>said && [ ! -e none.png ] && grep -q 'needs rsvg-convert' said; }
check "a PNG names the program that it needs" refuses_png
check "a document without a file says how to get its timeline" grep -q '^The timeline is a picture' <(alone report chaos-storm --format md)

alone report homework-example -o report.md
"$KCHAOS" report homework-example -o results.json
check "the load test's step has its chart, and no other picture" \
	[ "$(sed -n '/begin step-2 /,/end step-2 /s/^!\[.*\]//p' report.md)" = '(charts/load-2.svg)' ]
check "the area beneath its rate is the acknowledged records" charts area charts/load-2.svg results.json
check "the timeline has the outage of the producer" charts outage charts/timeline.svg results.json event-writer

alone report homework-example -o 'My report (1) #2 50%.md'
check "links to pictures have no blanks or brackets" grep -qF '](charts/My%20report%20%281%29%20%232%2050%25.svg)' 'My report (1) #2 50%.md'
check "and the picture has the plain name" test -s 'charts/My report (1) #2 50%.svg'
