#!/bin/bash
# The write-up of a run with a student's scripts. docs/examples has it; KCHAOS_ACCEPT=1 writes that anew.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
"$top/compose/host/packages.sh" writeup || exit 3
hand_in() { python3 "$top/tests/replay/writeup/hand_in.py" "$@"; }

cd "$work" || exit 3
unpack homework-steps runs/homework
"$KCHAOS" analyse -q runs/homework >/dev/null
for lang in en ru; do
	check "-o homework.$lang.md writes Markdown" "$KCHAOS" report runs/homework --lang $lang -o "homework.$lang.md"
	check "it has at most 700 words of prose" hand_in words "homework.$lang.md" 700
	check "each answer has one to three sentences" hand_in sentences "homework.$lang.md"
	check "each step has its command and its picture" hand_in steps "homework.$lang.md"
	if [ "${KCHAOS_ACCEPT:-}" ]; then
		cp "homework.$lang.md" "$top/docs/examples/"
		rm -f "$top/docs/examples/charts/homework.$lang"*.svg
		cp "charts/homework.$lang"*.svg "$top/docs/examples/charts/"
	fi
	check "docs/examples has homework.$lang; else look, then KCHAOS_ACCEPT=1 tests/replay/writeup/scripts.sh" \
		diff "$top/docs/examples/homework.$lang.md" "homework.$lang.md"
	for picture in "charts/homework.$lang"*.svg; do
		check "and $picture" cmp "$top/docs/examples/$picture" "$picture"
	done
	check "its verdict is a pass" grep -qE '^\*\*(Verdict: pass|Итог: пройдено)\*\*' "$top/docs/examples/homework.$lang.md"
done
check "the Russian one is Russian" hand_in russian homework.ru.md runs/homework

check "it names Kafka's own version, and the machine" grep -q '^\*\*Cluster:\*\* Kafka 4\.3\.1 on.*Machine:\*\* 2 CPUs (' homework.en.md
logged=$(grep -c KafkaTimeoutError runs/homework/logs/producer.py.program.log)
told=$(grep -o 'printed .KafkaTimeoutError. [0-9]*' homework.en.md | awk '{n += $3} END {print n}')
check "the answers count all $logged errors of the script" test "$told" = "$logged"
check "nothing is inferred beside them" test -z "$(grep 'inferred\|presumably' homework.en.md)"
check "the probes that stand in for the scripts are named only for their records" \
	test "$(grep 'event-writer\|event-reader' homework.en.md | cut -c1-10)" = '**Yes, for'
"$KCHAOS" report runs/homework -o page.HTML
check "the page has them, too" grep -q "<li.*$logged with KafkaTimeoutError" page.HTML
unpack homework-scripts
"$KCHAOS" report homework-scripts --format short >screen
check "a script is running or prints errors, and is never available" grep -qE '^program producer.py +(─)+!+(─)+$' screen
check "the screen shows the nodes that were down" grep -qE '^nodes down .*\|k1,k2' screen

# This script sent 346 messages, and again after each of 23 timeouts. It resumed in the last second of step 5c.
kept_runs --also=course-late-script en.json en.md ru.md en.details en.text en.html
late=$kept/reports/course-late-script
answer() { grep -A2 "^### $2" "$late/$1.md" | grep -qE -- "$3"; } # LANGUAGE QUESTION PATTERN
check "a script that resumed within the step did so after a pause" \
	answer en 5c.1 '^\*\*Yes, after a pause.\*\* Writing to .critical_data. resumed after [0-9.]+ s \(outage: 46.33 s\); Kafka was not ready for the first 32.8'
check "the details have its records" grep -q 'got 19 records, the first at +224.6' "$late/en.details"
check "its stall has the reason of its own partition" answer en 5b.1 '^\*\*No\.\*\* Writing to .critical_data. stopped for 46.33 s: a partition had no running leader'
check "its output is quoted as success, error, success" \
	test "$(sed -n '/^## Step 5a/,/kchaos:end/p' "$late/en.md" | grep -oE '(Sent:|Error sending) [0-9]+' | tr '\n' ,)" = 'Sent: 235,Error sending 236,Sent: 236,'
check "the details say that the counts include the wait for the kill" grep -q '^The counts include the 10\.[0-9]* s until the action took effect' "$late/en.details"
check "the CPUs limited the load test" answer en 4.1 'CPUs limited the test: they were overloaded 100 %'
check "the tag of the image is not taken for the version" grep -q '^\*\*Cluster:\*\* the image .jin-kafka:3.3.1. on three nodes.*Machine:\*\* 2 CPUs' "$late/en.md"
check "the yes about duplicates is about kchaos' client" answer en 5d.3 "^\*\*Yes, for kchaos' client .event-writer"
check "and the script's topic has its count" answer en 5d.3 'data got 369 records, which kchaos did not check.*timed out may still arrive'
check "also in Russian" answer ru 5d.3 'data получил 369 записей; kchaos их не проверял'
check "the conclusions say whose records were not lost" grep -q "^- \*\*No acknowledged record of kchaos' clients was lost" "$late/en.md"
check "and with details, the count" grep -q '^- In all, .* got 369 records, which kchaos did not check' "$late/en.details"
check "the text report has each phase" grep -qE '^ +5c: two nodes of three +19$' "$late/en.text"
check "the page has the count" grep -q 'topic critical_data got 369 records' "$late/en.html"
check "results.json has both" python3 -c '
import json, sys
topic, = json.load(open(sys.argv[1]))["watched"]
sys.exit(topic["got"] != 369 or topic["got_by_phase"] != [14, 188, 2, 57, 20, 0, 0, 0, 19, 40, 15])' "$late/en.json"

for missing in pdf:chromium docx:pandoc; do
	PATH=/nonexistent "$KCHAOS" report runs/homework -o "report.${missing%:*}" 2>said
	check "without ${missing#*:}, one line says what to install" grep -q "apt install ${missing#*:}" said
	check "and no file is written" test ! -e "report.${missing%:*}"
done
