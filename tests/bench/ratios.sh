# ratios.sh - limits that do not depend on the speed of the machine. Sourced; the caller has set `here` and `work`.
# shellcheck shell=bash disable=SC2034,SC2154

# judge WHAT REFERENCE MOST FILE : each line of FILE has a figure, and that of the reference measured beside it.
# Sets `failed` if the median of their ratios is above MOST, or if a figure is missing. An empty MOST is no limit.
judge() {
	awk '{ print (NF == 2 && $2 > 0 ? $1 / $2 : "missing"), $1, $2 }' "$4" | sort -g | awk -v what="$1" -v reference="$2" -v most="$3" '
		{ ratio[NR] = $1; pairs = pairs sprintf(" %g/%g", $2, $3) }
		$1 == "missing" { is_missing = 1 }
		END {
			if (!NR || is_missing) {
				print "not ok - " what ": a figure is missing"
				exit 1
			}
			median = ratio[int(NR / 2) + 1]
			is_over = most != "" && median > most
			printf("%s: %.2f times %s (%s); pairs:%s%s\n", what, median, reference,
				most == "" ? "no limit" : "at most " most, pairs, is_over ? "  NOT OK" : "")
			exit is_over
		}' || failed=1
}

# judge_cpu WHAT MOST COMMAND... : COMMAND prints its seconds; it alternates with reference.py, PAIRS (3) times
judge_cpu() {
	local own reference
	for _ in $(seq "${PAIRS:-3}"); do
		reference=$("$here/reference.py") && own=$("${@:3}") || exit 3
		echo "$own $reference"
	done >"$work/pairs"
	judge "$1, in s" "the reference sort" "$2" "$work/pairs"
}
