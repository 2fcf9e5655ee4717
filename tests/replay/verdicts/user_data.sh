#!/bin/bash
# Which expectation fails by damage to the user's topics and groups, and what the outputs say of it.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

# verdicts RUN [OPTION...] : of healthy, both outages, lost and skipped
verdicts() {
	"$KCHAOS" analyse -q "$work/$1" "${@:2}" >/dev/null
	python3 -c 'import json, sys; print(*(x["verdict"] for x in json.load(open(sys.argv[1]))["expectations"]))' "$work/$1/results.json"
}
has() { tr -s ' \n' ' ' <"$work/$1" | grep -qF -- "$2"; }
lacks() { ! has "$@"; }

for name in unclean retention roll; do unpack "live-user-data-$name" "$work/$name"; done

check "records that were cut off fail only 'lost'" test "$(verdicts unclean)" = "pass pass pass fail pass"
check "the write-up answers that records were lost" has unclean/report.md '**Yes.** The offsets of your topics show a loss: at least'
check "the page has it as a figure" has unclean/report.html 'records of clicks lost'
sed -i 's/"kind": *"lost"/"kind": "duplicated"/' "$work/unclean/run.json"
check "in a scenario without 'lost', they fail 'healthy'" test "$(verdicts unclean)" = "fail pass pass pass pass"
check "which then shows no time for them" lacks unclean/report.html '1 ns'

check "records that were deleted unread fail only 'skipped'" test "$(verdicts retention)" = "pass pass pass pass fail"
check "nothing says that the offsets show no loss" lacks retention/report.md 'show no loss'
sed -i 's/"group":"nightly"/"group":"<script>\\u001b[2J"/' "$work/retention/user-data.jsonl"
sed -i -E 's/,"files":\[[^]]*\]//' "$work/retention/events.jsonl" # or the edit would count as a cut
verdicts retention >/dev/null
check "the name of a group stays text on the page" has retention/report.html 'group &lt;script&gt;'
check "and on the screen" test "$("$KCHAOS" report "$work/retention" --format short | grep -c $'\e')" = 0

check "a batch job that ends fails nothing" test "$(verdicts roll)" = "pass pass pass pass pass"
check "it is not checked" has roll/results.json 'whether the writers of exports, audit still work'
check "so --complete refuses the run" test "$(verdicts roll --complete | cut -d' ' -f1)" = inconclusive
sed -i '$d' "$work/roll/user-data.jsonl"
sed -i -E 's/,"files":\[[^]]*\]//' "$work/roll/events.jsonl"
verdicts roll >/dev/null
check "a list without its end checks nothing" has roll/results.json "not checked: the records in other topics"

unpack live-user-data-later "$work/later"
unpack live-watch-nothing "$work/nothing"
check "a change that will delete unread records fails" test "$(verdicts later)" = "fail pass pass pass pass"
check "its fix names the topic" has later/report.html 'name ledger in'
check "a command that changes nothing is inconclusive" test "$(verdicts nothing)" = "inconclusive pass pass pass pass"

unpack watch-hasty-roll "$work/hasty"
verdicts hasty >/dev/null
check "restarts that overlap are named" has hasty/report.html 'kafka2 went down before kafka3 was back in sync'
check "an older epoch is no new leader" python3 -c 'import json, sys
steps = [x for topic in json.load(open(sys.argv[1]))["topics"] for x in topic["leaders"]]
epochs = [[x["epoch"] for x in steps if x["partition"] == p] for p in range(3)]
sys.exit(not all(len(x) > 1 and x == sorted(x) for x in epochs))' "$work/hasty/results.json"

unpack watch-empty-node "$work/empty"
verdicts empty >/dev/null
check "a node that comes back empty is named" has empty/report.md 'Kafka came back without its data, and topic orders lost'
check "and its loss is not to be ignored" lacks empty/report.html 'if that is intended'
