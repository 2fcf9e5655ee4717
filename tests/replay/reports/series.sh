#!/bin/bash
# `compare` of series that are put together from kept runs.
# shellcheck disable=SC2317 # check calls the functions
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

for run in shop-fails shop-passes live-causes-near-limit; do unpack $run; done
cd "$work" || exit 3

# place FOLDER/RUN=KEPT... : each copy gets an id of its own
place() {
	local one
	for one; do
		mkdir -p "${one%/*}"
		cp -R "${one#*=}" "${one%=*}"
		jq ".run_id = $((++ids))" "${one#*=}/run.json" >"${one%=*}/run.json"
	done
}
ids=0
# compares EXIT_CODE PATTERN FOLDER...
compares() {
	"$KCHAOS" compare --fail-on-regression "${@:3}" >out 2>&1
	[ $? = "$1" ] && grep -qE -- "$2" <(tr -s ' \n' ' ' <out) && return
	cat out
	return 1
}

place whole/{A1,A2,A3,B2}=shop-passes whole/{B1,B3}=shop-fails
check "a loss in two of three runs is said, and fails a pipeline" compares 1 'lost .* only with B, in 2 of 3 runs' whole
check "the runs that would decide are counted" compares 1 'in 2 of 3 runs; undecided; needs about [0-9]+ more runs each' whole

place first/{A1,A3}=shop-passes first/{B1,B3}=shop-fails second/{A2,B2}=shop-passes
echo 1/2 >first/shard
echo 2/2 >second/shard
check "two shards give the table of one series" cmp <("$KCHAOS" compare whole) <("$KCHAOS" compare second first)
check "a missing shard leaves a pipeline undecided" compares 4 'shards that are not here: 1/2' second
check "a folder counts once" compares 2 'the same run' first first
place other/{A1,B1}=live-causes-near-limit
check "another series is not joined" compares 2 'different scenarios' whole other
check "nor a single run" compares 2 'name only series' whole shop-fails

place fixed/{A1,A2,A3,A4,A5,A6}=shop-fails fixed/{B1,B2,B3,B4,B5,B6}=shop-passes
check "six runs of each decide" compares 0 'better: verdict, lost' fixed

place equal/{A1,A2,B1,B2}=shop-passes
check "the chart of equal variants shows a value that is not 0" compares 0 'longest outage of users \(• a run.* A \| ●\| .* B \| ●\|' equal

# hunt FOLDER SHARD KILLS PAUSES [FOUND]
hunt() {
	mkdir "$1"
	jq -n --argjson shard "$2" --argjson kills "$3" --argjson pauses "$4" --arg found "${5:-}" '
		def fault(what; n): {target: "controller", fault: what, has_length: true, times: n, shortest_ns: ($shard * 1e9), longest_ns: ($shard * 1e9)};
		{scenario: "x", seed: "1", shard: $shard, shards: 2, is_conclusive: true, episodes: ($kills + $pauses), overlapping: 0, left_out: 0,
		 undecided: 0, faults: [fault("killed"; $kills), fault("paused"; $pauses), fault("cut off"; 0)]} + if $found == "" then {} else {found: $found} end' >"$1/hunt.json"
}
hunt one 1 1 0
hunt two 2 2 1
hunt lucky 2 1 0 '3 records lost.'
check "the shards of a hunt add up" compares 0 'killed 3 1 to 2 s controller paused 1 2 s .*not tried controller: cut off NOTHING FOUND in 4 episodes' one two
check "a hunt without one of its shards is undecided" compares 4 'no answer 2/2 INCONCLUSIVE' one
check "a failure of one shard is that of the hunt" compares 1 'FOUND in lucky: 3 records lost' one lucky
check "a shard counts once" compares 2 'same seed and shard' two lucky
check "a series is no shard of a hunt" compares 2 'name only hunts' one whole
echo '{"scenario": "x"}' >two/hunt.json
check "a damaged summary is named" compares 2 'two/hunt.json.* is not as' one two
exit $bad
