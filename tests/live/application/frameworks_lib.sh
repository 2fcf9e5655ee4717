# frameworks_lib.sh - timed runs of `kchaos check`. Sourced after lib.sh.
# shellcheck shell=bash disable=SC2154
readonly frameworks=$top/tests/data/applications/frameworks

# check_project NAME OPTION... : checks the project $work/NAME-project, into $work/NAME
check_project() {
	local status
	(cd "$work/$1-project" && "$KCHAOS" check -p "$project" -o "$work/$1" "${@:2}") >"$work/$1.out" 2>"$work/$1.err"
	status=$?
	ended_ns=$(date +%s%N)
	return "$status"
}

# check_framework APP bugs|correct
check_framework() {
	local options bugs=0
	"$frameworks/prepare.sh" "$1" "$2" "$work/$1-$2-project" || exit 3
	mapfile -t options <"$frameworks/$1/options"
	[ "$2" != bugs ] || bugs=1
	BUGS=$bugs check_project "$1-$2" "${options[@]}"
}

# seconds_since NAME EXPRESSION : from that instant of the last run to the exit of kchaos
seconds_since() { field "$1" "round(($ended_ns - r['wall_start_ns'] - $2) / 1e9)"; }
