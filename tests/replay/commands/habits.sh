#!/bin/bash
# What people expect of a command line: the latest run by default, suggestions, other spellings, help that fits.
# shellcheck source=tests/replay/lib/kept_lib.sh disable=SC2317
. "$(dirname "$0")/../lib/kept_lib.sh"
cd "$work" || exit 3

gives() { # CODE out|err EXPRESSION ARGUMENT...
	"$KCHAOS" "${@:4}" >out 2>err
	[ $? = "$1" ] && grep -qE -- "$3" "$2" && return
	head -n 5 out err | sed 's/^/# /'
	return 1
}
lacks() { ! grep -E -- "$1" out; }
fits() { # LINES ARGUMENT...
	"$KCHAOS" "${@:2}" 2>&1 | cat >out
	[ -s out ] && [ "$(wc -l <out)" -le "$1" ] && lacks '.{81}'
}
started() { # NAME SECONDS : a passing run that began at this time
	unpack leader-kill "runs/$1"
	sed -i -E "s/(\"wall_start_ns\": *\"?)[0-9]+/\1${2}000000000/" "runs/$1/run.json"
}

check "without a run, report says so" gives 2 err 'no run in runs/.*K104' report
started b 1700000300
check "compare needs two" gives 2 err 'too few runs' compare
started a 1700000100
started c 1700000200
for command in analyse analyze report show; do
	check "$command takes the run that began last" gives 0 err 'latest run: runs/b$' "$command"
done
check "compare takes the latest two, the older first" gives 0 err 'latest runs: runs/c runs/b$' compare
check "a named run is taken" gives 0 out runs/a show runs/a
check "without a remark" test ! -s err
check "several short reports are told apart" gives 0 out '^runs/c$' report runs/a runs/c --format short
check "markdown is md" gives 0 out '^# ' report --format markdown
started cut 1700000400
sed -i '6,$d' runs/cut/events.jsonl
rm -r runs/cut/settle
check "an incomplete run does not give way to an older PASS" gives 4 err 'latest run: runs/cut$' analyse
rm runs/cut/run.json
check "nor does one that cannot be read" gives 2 err "'runs/cut' may be the latest run" analyse
touch -t 202001010000 runs/cut
check "unless it is older" gives 0 err 'latest run: runs/b$' analyse

for pair in rnu:run list:runs chekc:check diff:compare; do
	check "${pair%:*} gets a suggestion" gives 2 err "did you mean '${pair#*:}'" "${pair%:*}"
done
check "version" gives 0 out '^kchaos [0-9]' version
check "run alone fits a screen and a half" fits 36 run
for file in "$top"/scenarios/*.yaml; do
	check "and lists ${file##*/}" grep -qE " $(basename "$file" .yaml)([ ,]|$)" out
done
check "it says how to run one" gives 2 out '^To run one.*: kchaos run minority-outage$' run
check "and does not scold" test ! -s err
check "nor with -v" gives 2 out '^To run one' run -v
check "where it is silent on stderr, too" test ! -s err
check "a scenario that is missing beside options is an error" gives 2 err 'requires SCENARIO.*K104' run --seed 1
for option in --json --quiet; do
	check "run $option alone is one, too" gives 2 err 'requires SCENARIO.*K104' run "$option"
	check "and prints no list" test ! -s out
done

for form in --help help ''; do
	check "'kchaos $form' fits one screen, with the prompt" fits 23 ${form:+"$form"}
	check "and has the main commands" test "$(grep -cE '^  (run|check|watch|report|init) ' out)" = 5
	check "and says where the rest is" grep -q 'kchaos help -v. lists all commands' out
done
check "help that was asked for is no error" gives 0 out '^usage' help
check "without a command it is one" gives 2 err '^usage'
"$KCHAOS" run --help >whole
check "the first screen of run's help has its usual options" \
	test "$(head -n 23 whole | grep -cE '^ +(-., )?--(compose|program|set|out|lang) ')" = 5
check "the whole help fits 80 columns" fits 60 help -v
mv out whole
mapfile -t commands < <("$KCHAOS" manual commands.md | sed -n 's/^## \([a-z]\)/\1/p')
check "there are commands" test "${#commands[@]}" -ge 20
for command in "${commands[@]}"; do
	check "help -v lists $command once" test "$(grep -cE "^  $command( |$)" whole)" = 1
	check "$command --help fits 80 columns" fits 72 "$command" --help
	check "explain knows $command" gives 0 out "^$command \(command\)" explain "$command"
done

mapfile -t terms <"$top/tests/replay/commands/explained_terms.txt"
check "explain knows the ${#terms[@]} terms of earlier versions" gives 0 out . explain -- "${terms[@]}"
check "and the words of check" gives 0 out . explain 'given up' abandoned 'not seen' 'not tried' stalled fix \
	'client recovery' 'lost in' 'not traced' undecided replaced finding warning
check "unaccounted is explained" gives 0 out 'recorded no outcome' explain unaccounted
check "and is not unknown" lacks 'unknown outcome'
check "scenarios are explained" gives 0 out 'broker-and-voter: one broker' explain "$top"/scenarios/*.yaml
check "without the syntax of selectors" lacks 'SELECTOR|TOPIC/PARTITION|\[of '
check "plan remarks on an old Kafka" gives 0 out 'older version' plan one-broker --image apache/kafka:3.7.0
check "plan takes Kafka 3.9" gives 0 out '^Kafka 3.9' plan one-broker --image apache/kafka:3.9.1
check "without that remark" lacks 'older version'
