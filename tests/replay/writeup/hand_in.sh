#!/bin/bash
# The document of two kept runs can be handed in: it is short, answers what was asked, and its
# commands work. tests/replay/browser/print.sh counts its pages.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
"$top/compose/host/packages.sh" writeup || exit 3
hand_in() { python3 "$top/tests/replay/writeup/hand_in.py" "$@"; }

mkdir "$work/runs" "$work/bin"
cd "$work" || exit 3
unpack homework-waits runs/homework
unpack homework-document runs/busy
unpack minority-outage-document runs/minority-outage
passes() { "$KCHAOS" analyse -q "$1" >/dev/null; }
check "the run passes" passes runs/homework
"$KCHAOS" analyse -q runs/minority-outage >/dev/null

for limit in homework:700 minority-outage:450; do
	name=${limit%:*}
	for lang in en ru; do
		check "$name.$lang is written" "$KCHAOS" report "runs/$name" --format md --lang $lang -o "$name.$lang.md"
		check "$name.$lang has at most ${limit#*:} words of prose" hand_in words "$name.$lang.md" "${limit#*:}"
		check "each answer of $name.$lang has one to three sentences" hand_in sentences "$name.$lang.md"
		check "each step of $name.$lang has its command and its picture" hand_in steps "$name.$lang.md"
	done
	check "$name.ru is Russian" hand_in russian "$name.ru.md" "runs/$name"
done
"$KCHAOS" report runs/homework --verbose -o details.md
check "each question of the assignment has its answer" hand_in homework details.md runs/homework
check "quoted lines are those of the logs" hand_in quotes details.md runs/homework
check "without details, each has the same yes or no" \
	diff <(grep -oE '^\*\*(Yes|No|Only)[^*]*' details.md) <(grep -oE '^\*\*(Yes|No|Only)[^*]*' homework.en.md)

has_one_length() {
	"$KCHAOS" report "runs/$1" --format md --verbose >lengths.md && "$KCHAOS" report "runs/$1" --format short >screen &&
		hand_in lengths lengths.md screen
}
for name in homework busy minority-outage; do check "an outage of $name has one length" has_one_length $name; done
check "small numbers are words in Russian" grep -q 'Без двух узлов из трёх' homework.ru.md
check "both languages have at most 3200 words in all" test "$(cat homework.{en,ru}.md | LC_ALL=C.UTF-8 wc -w)" -le 3200

has_one_numbering() {
	grep -q '>5a<\|>5a: ' charts/homework.en.svg && ! grep -q '[0-9] — [0-9]\|>11<' charts/homework.en.svg &&
		grep -q '\*\*phase 5a: controller stopped\*\*' <("$KCHAOS" report runs/homework --format md --verbose)
}
shows_each_isr() { for size in 3 2 1; do grep -q ">\(ISR \)\?$size<" charts/details.svg || return; done; }
check "phases have the scenario's numbers and no others" has_one_numbering
check "with details, the timeline names each size of the ISR" shows_each_isr

# A run would take minutes: `validate` reads the same file.
cat >bin/kchaos <<SCRIPT
#!/bin/bash
[ "\$1" != run ] || { echo "\$*" >"$work/ran"; exec "$KCHAOS" validate "\$2"; }
exec "$KCHAOS" "\$@"
SCRIPT
chmod +x bin/kchaos
"$KCHAOS" init --template homework >/dev/null 2>&1
commands_work() {
	local seed
	seed=$(python3 -c 'import json; print(json.load(open("runs/homework/run.json"))["plan"]["seed"])')
	cp -R runs/homework "runs/it's mine"
	"$KCHAOS" report "runs/it's mine" --format md | grep '^kchaos \(run\|report\) ' >commands &&
		PATH=$work/bin:$PATH bash -e commands >/dev/null &&
		[ "$(cat ran)" = "run homework.yaml --seed $seed" ] && grep -q '^## Chronology' details.md
}
check "its commands work when they are pasted" commands_work

there_and_back() {
	cp homework.en.md kept
	"$KCHAOS" report runs/homework --format md --verbose -o homework.en.md &&
		"$KCHAOS" report runs/homework --format md -o homework.en.md && cmp kept homework.en.md
}
keeps_notes_of_earlier_release() {
	printf '%s\n' '<!-- kchaos:begin questions -->' '## Questions' '<!-- kchaos:end questions -->' '<!-- kchaos:begin question-7 -->' old \
		'<!-- kchaos:end question-7 -->' 'My note on the load test.' '<!-- kchaos:begin question-8 -->' old '<!-- kchaos:end question-8 -->' >mine.md
	"$KCHAOS" report runs/homework -o mine.md &&
		[ "$(grep -oE '^(### 4\.3|My note|## Step 5a|### 5a\.1)' mine.md | tr '\n' ,)" = '### 4.3,My note,## Step 5a,### 5a.1,' ]
}
check "a note in a file without steps stays with its answer" keeps_notes_of_earlier_release
check "written with --verbose and again without, a file is as before" there_and_back
