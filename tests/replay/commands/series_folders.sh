#!/bin/bash
# Each command that takes a run understands the folder of a series, hunt or sweep, and an unfinished one is never green.
# shellcheck disable=SC2317,SC2329 # check calls the functions
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

unpack leader-kill
cd "$work" || exit 3

# place SECONDS FOLDER... : passing runs that began at this time
place() {
	local folder
	for folder in "${@:2}"; do
		mkdir -p "${folder%/*}"
		cp -R leader-kill "$folder"
		sed -i -E "s/(\"wall_start_ns\": *\"?)[0-9]+/\1${1}000000000/" "$folder/run.json"
	done
}
# gives EXIT_CODE PATTERN ARGUMENT...
gives() {
	"$KCHAOS" "${@:3}" >out 2>&1
	[ $? = "$1" ] && grep -qE -- "$2" <(tr -s ' \n' ' ' <out) && ! grep -q 'remove this' out && return
	head -n 20 out
	return 1
}
# plan KIND FOLDER RUN...
plan() {
	mkdir -p "$2"
	jq -n '{kind: $ARGS.positional[0], scenario: "x", finished: false, verdict: "inconclusive", sentence: "it is unfinished",
		runs: [{name: $ARGS.positional[2:][]}]}' --args "$@" >"$2/series.json"
}

place 1700000100 runs/first
place 1700000200 runs/second
place 1700000300 runs/old/{A1,A2,B1,B2}
check "a series without a plan is listed" gives 0 'old [a-z-]+ 2023-11-14 22:18 - not analysed yet, series of 4 runs second' runs
for command in report compare analyse; do
	check "$command takes the latest series as a whole" gives 0 'latest series: runs/old .* pass: passed 4 of 4' "$command"
done
check "analyse keeps its verdict for the list" gives 0 'pass, series of 4 runs' runs
check "and for programs" test "$("$KCHAOS" runs --json | jq -r '.[0] | .kind + " " + .verdict')" = "series pass"
check "show has its runs" gives 0 'pass, series of 4 runs .* A1 .* B2 .* --format junit' show
check "its chart is no run" test "$("$KCHAOS" runs runs/old --json | jq length)" = 4
check "a finished series adds no test" test "$("$KCHAOS" report --format tap | grep -c '^ok')" = \
	"$("$KCHAOS" report runs/old/[AB]? --format tap | grep -c '^ok')"
choice="is a series, .* choose from A1, A2, B1, B2, as in 'runs/old/A1'"
for command in history 'history x:1' logs 'report --format csv' {history,logs,describe,plan}' runs/old' \
	'describe runs/old -o a.svg' {compare,report}' runs/first runs/old'; do
	# shellcheck disable=SC2086 # several words
	check "$command names the runs to choose from" gives 2 "$choice" $command
done
place 1700000400 runs/third
check "compare passes over an earlier series" gives 0 'latest runs: runs/second runs/third' compare

place 1700000500 runs/cut/{A1,B1}
plan series runs/cut {A,B}{1,2,3}
unfinished='the series is unfinished: this report has 2 of its 6 runs; passed 2 of 6'
check "a killed series is listed as unfinished" gives 0 'inconclusive, unfinished series of 6 runs' runs
check "compare counts the runs that were planned" gives 4 "A: passed 1 of 3 .* inconclusive: $unfinished" compare
for format in text short summary html json md print; do
	check "$format says that it is unfinished" gives 0 "$unfinished" report --format $format
done
check "JUnit has an error" gives 0 "<testsuites [^>]* errors=\"1\".*<error [^>]*$unfinished" report --format junit
check "TAP has a failed test" gives 0 "not ok 1 - x, inconclusive: $unfinished" report --format tap
check "so says the Russian write-up" gives 0 'серия не завершена' report --format md --lang ru
GITHUB_STEP_SUMMARY=$work/summary check "analyse is inconclusive" gives 4 "x: inconclusive: $unfinished" analyse --quiet
for file in summary runs/cut/{series.json,junit.xml,report.md,report.html}; do
	check "and writes that to $file" grep -q "$unfinished" "$file"
done
check "the plan stays" gives 4 "$unfinished" compare

plan series empty A1 A2
for format in text summary json junit tap md print; do
	check "$format of a series without a run" gives 0 'unfinished: this report has 0 of its 2 runs' report empty --format $format
done
check "it has no run to choose" gives 2 'has recorded no run' history empty
"$KCHAOS" analyse empty >/dev/null
place 1700000000 empty/{A1,A2}
check "its files are replaced when it has finished" gives 0 'passed 2 of 2' analyse empty
check "without a trace" test -z "$(grep -l unfinished empty/{series.json,junit.xml,report.md,report.html})"
echo '{"kind": "series"' >empty/series.json
check "a damaged plan is refused" gives 2 'series.json.* is not as kchaos wrote it' compare empty

place 1700000600 runs/hunt/{1,2,10}
check "a folder of runs names them" gives 2 'choose from 1, 2, 10,' report
check "and is shown" gives 0 'holds 3 runs' show
jq -n '{scenario: "x", seed: "1", shard: 0, shards: 0, is_conclusive: false, is_unfinished: true, episodes: 2, overlapping: 0,
	left_out: 0, undecided: 0, faults: []}' >runs/hunt/hunt.json
for command in compare analyse; do
	check "$command of an unfinished hunt is inconclusive" gives 4 'INCONCLUSIVE The hunt is unfinished' $command
done
check "it is listed so" gives 0 'inconclusive, unfinished hunt of 3 runs' runs
check "its JUnit file has an error" grep -q '<error .*The hunt is unfinished' runs/hunt/junit.xml
check "its page says so" gives 0 '<html.*The hunt is unfinished' report --format html
check "logs asks for one of its runs" gives 2 "is a hunt, .* as in 'runs/hunt/1'" logs

place 1700000700 runs/sweep/one
plan sweep runs/sweep one two
check "an unfinished sweep is inconclusive" gives 4 'latest sweep: .*inconclusive: it is unfinished' analyse
exit $bad
