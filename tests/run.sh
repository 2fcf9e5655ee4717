#!/bin/bash
# run.sh GROUP... : runs groups of tests (unit golden e2e long faults scenarios torture packages hosts), shows what they print
# and how long each group took, and ends in one line "N passed, N failed". BUILD names the build tree.
# A script's path may stand for a group. run.sh --list GROUP prints the scripts of a group.
set -uo pipefail
cd "$(dirname "$0")/.." || exit 3
BUILD=${BUILD:-build/release}
[[ $BUILD == /* ]] || BUILD=$PWD/$BUILD
export BUILD KCHAOS=$BUILD/kchaos
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT
passed=0
failed=0

# Test scripts print TAP's "ok - text" and "not ok - text"; a script that ends otherwise than with
# 0 and said nothing of a failure is one.
count() {
	local ok bad
	ok=$(grep -c '^ok' "$1")
	bad=$(grep -c '^not ok' "$1")
	if [ "$2" != 0 ] && [ "$bad" = 0 ]; then
		echo "not ok - $3 ended with exit code $2"
		bad=1
	fi
	passed=$((passed + ok))
	failed=$((failed + bad))
}

# takes_image SCRIPT : is KAFKA_IMAGE for it? Golden texts name the default image, and some tests call programs
# at the paths that they have in Apache's.
takes_image() {
	case $1 in
	tests/replay/*) false ;;
	*/bulk.sh | */image.sh | */long_listeners.sh | */long_oauth.sh | */long_restart_*.sh | */long_topologies.sh) [[ ${KAFKA_IMAGE:-} != *@(confluentinc|bitnami)* ]] ;;
	esac
}

start() { if takes_image "$1"; then "$1"; else env -u KAFKA_IMAGE "$1"; fi; }

script() {
	local log=$out/log begin=$SECONDS rc
	echo "# $1"
	start "$1" 2>&1 | tee "$log"
	rc=${PIPESTATUS[0]}
	echo "# $1 took $((SECONDS - begin)) s"
	count "$log" "$rc" "$1"
}

# in_lane SCRIPT : in the background; what it says is kept until it has ended
in_lane() {
	local log begin=$SECONDS
	log=$out/$(basename "$1")
	start "$1" >"$log" 2>&1
	echo "$? $((SECONDS - begin))" >"$log.end"
}

# show_ended SCRIPT... : of those that have ended since
show_ended() {
	local s log rc took
	for s; do
		log=$out/$(basename "$s")
		[ -s "$log.end" ] || continue
		read -r rc took <"$log.end"
		rm "$log.end"
		echo "# $s"
		cat "$log"
		echo "# $s took $took s"
		count "$log" "$rc" "$s"
	done
}

# side_by_side SCRIPT... : LANES at once, as clusters mostly wait. Scripts with a line "# Alone: WHY" measure times,
# and have the machine for themselves. Those with a line "# First: WHY" take long, and begin before the others.
side_by_side() {
	local s first=() shared=()
	for s; do
		if grep -q '^# Alone: ' "$s"; then
			script "$s"
		elif grep -q '^# First: ' "$s"; then
			first+=("$s")
		else
			shared+=("$s")
		fi
	done
	shared=("${first[@]}" "${shared[@]}")
	for s in "${shared[@]}"; do
		while [ "$(jobs -pr | wc -l)" -ge "${LANES:-2}" ]; do wait -n; done
		show_ended "${shared[@]}"
		in_lane "$s" &
	done
	wait
	show_ended "${shared[@]}"
}

unit() {
	local log=$out/unit line
	echo "# unit and mock-cluster tests"
	env -u KAFKA_IMAGE "$BUILD/unit" >"$log" 2>&1
	local rc=$?
	line=$(grep -E '^unit: [0-9]+ passed' "$log" | tail -n 1)
	if [ -z "$line" ]; then
		tail -n 40 "$log"
		echo "not ok - the unit test program ended with exit code $rc"
		failed=$((failed + 1))
		return
	fi
	[ "$rc" = 0 ] || grep -vE '^(100%|Running|unit: [0-9])' "$log" | tail -n 60
	echo "$line"
	[[ $line =~ ([0-9]+)\ passed,\ ([0-9]+)\ failed ]]
	passed=$((passed + BASH_REMATCH[1]))
	failed=$((failed + BASH_REMATCH[2]))
	if [ "$rc" != 0 ] && [ "${BASH_REMATCH[2]}" = 0 ]; then
		echo "not ok - the unit test program ended with exit code $rc"
		failed=$((failed + 1))
	fi
}

# scripts PATTERN... : those that can be run, one per line
scripts() {
	local s
	for s; do [ ! -x "$s" ] || echo "$s"; done
}

# scripts_of GROUP : one per line
scripts_of() {
	case $1 in
	replay) scripts tests/"$1"/*.sh ;;
	# Those named after faults and adoption, and the long ones, are groups of their own.
	e2e) scripts tests/e2e/*.sh | grep -vE '/(faults|long)_' ;;
	long | faults) scripts tests/e2e/"$1"_*.sh ;;
	# In the bed that tests/live/hosts/run.sh makes, which goes at the end.
	hosts) scripts tests/live/hosts/{bed_test,remake}.sh tests/live/hosts/test_*.sh tests/live/hosts/leave.sh ;;
	tests/*.sh) scripts "$1" ;;
	esac
}

run_group() {
	local s list
	[ "$1" != unit ] || { unit; return; }
	mapfile -t list < <(scripts_of "$1")
	[ ${#list[@]} != 0 ] || { echo "run.sh: no test group or script '$1'" >&2 && exit 2; }
	case $1 in
	replay) side_by_side "${list[@]}" ;;
	*) for s in "${list[@]}"; do script "$s"; done ;;
	esac
}

if [ "${1:-}" = --list ]; then
	scripts_of "$2"
	exit
fi
for group; do
	begin=$SECONDS
	run_group "$group"
	echo "# group $group took $((SECONDS - begin)) s"
done
echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
