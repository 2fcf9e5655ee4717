# refusal_lib.sh - shared by the tests of what kchaos says to bad input, with and without Docker. Sourced.
# shellcheck shell=bash
# shellcheck source=tests/live/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/../lib.sh"

# wants CODE TEXT ARGS... : kchaos ARGS ends with CODE and says TEXT (an extended expression)
wants() {
	local code=$1 text=$2
	shift 2
	"$KCHAOS" "$@" >"$work/out" 2>&1
	local got=$?
	if [ "$got" = "$code" ] && grep -qE -- "$text" "$work/out"; then
		ok "kchaos $(echo "$*" | sed "s|$work/||g; s|$top/||g") gives $code: $(grep -oE -m 1 -- "$text" "$work/out")"
	else
		not_ok "kchaos $* gives $got instead of $code, or does not say '$text'"
		sed 's/^/# /' "$work/out" | head -n 20
	fi
}

scenario() { # NAME COMPOSE : a small valid scenario on a Compose file
	cat >"$work/$1.yaml" <<-EOF
		name: $1
		cluster: {compose: $2}
		topics: {t: {partitions: 1, replication: 1}}
		workloads: {w: {produce: t, rate: 10/s, acks: 1}}
		phases:
		  - {name: only, for: 1s}
	EOF
}
