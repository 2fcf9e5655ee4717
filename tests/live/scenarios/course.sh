#!/bin/bash
# `homework` and `minority-outage` give true answers on clusters as people build them. CLUSTERS names files of course/,
# and SCENARIOS the scenarios, with commas.
# Covers: src/runner/run/failover_wait tests/live/scenarios/course/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

if is_live; then TOOLS_IMAGE=$("$top/compose/image/helper.sh" --print) || exit 1; fi
export TOOLS_IMAGE
cd "$work" && cp "$top"/compose/{combined-3,dedicated-1c3b}.yaml "$here"/course/*.yaml . || exit 3

says() { grep -qE "$1" "$name/report.md"; }
never_says() { [ -s "$name/report.md" ] && ! says "$1"; }
answers() { grep -qE "$2" <(sed -n "/^### $1\\. /,/kchaos:end/p" "$name/report.md"); }

judge_homework() {
	check "$name: writing goes on without one node" answers 5a.1 '^\*\*Yes'
	check "$name: the ISR has shrunk by then" answers 5a.2 'shrank from 3 to 2'
	check "$name: writing stops without two" answers 5b.1 '^\*\*No\.'
	check "$name: the conclusions say the same" says 'With one of (three|four) nodes down [^*]*, writing (worked|went on)'
}

IFS=, read -ra clusters <<<"${CLUSTERS:-no-exec,long-session,silent-dns,dedicated-no-exec}"
IFS=, read -ra scenarios <<<"${SCENARIOS:-homework,minority-outage}"
for cluster in "${clusters[@]}"; do
	for scenario in "${scenarios[@]}"; do
		name=$cluster-${scenario%-outage}
		options=(--compose combined-3.yaml)
		[[ $cluster != dedicated* ]] || options=(--compose dedicated-1c3b.yaml)
		[ "$scenario" != homework ] || options+=(--records 10000)
		run "$name" "$scenario" "${options[@]}" --compose "$cluster.yaml"
		if [ "$name" = dedicated-no-exec-minority ]; then
			check "$name: one voter has no minority" says '^\*\*Verdict: FAIL.*the quorum has 1 voter'
			check "$name: nothing is said of writing" answers 1 '^No answer'
			continue
		fi
		check "$name has a verdict" test "$rc" -le 1
		check "$name: no step is cut short" never_says 'cut short|timed out after|Not known'
		if [ "$scenario" = homework ]; then judge_homework; else check "$name: writes and reads go on" answers 1 '^\*\*Yes'; fi
		if [[ $cluster == *no-exec ]]; then
			check "$name: the kill is explained" says 'SIGTERM did not reach Kafka.*To fix this, start Kafka with .exec'
		else
			check "$name: SIGTERM is not blamed" never_says 'SIGTERM did not'
		fi
		live check "$name: nothing is left" nothing_left
	done
done
