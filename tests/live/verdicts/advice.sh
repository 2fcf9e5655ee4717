#!/bin/bash
# Each kind of advice is applied to a real cluster, and has its effect. The runs that failed are kept runs, with
# their scenarios and Compose files; settings and values are read from what this version advises for them.
#   crash        the active controller, which is a broker too, is killed and stays away
#   replicas     a broker is cut off from the other brokers, and then killed
#   clients      a consumer is killed; then the only replica of a partition loses power
#   transaction  a producer freezes within a transaction
# Covers: src/runner/advice/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

# advised PART KIND[:TOPIC_OR_WORKLOAD]... : the kept run once more, with these next steps of it; sets part
advised() {
	local sets
	part=$1
	shift
	tar -C "$work" -xJf "$top/tests/data/runs/$part.tar.xz" || exit 3
	"$KCHAOS" analyse "$work/$part" >"$work/$part.out" 2>"$work/$part.err"
	check "$part: the kept run failed" is "$?" 1 "$part"
	mapfile -t sets < <(jq -r '[.expectations[].next_steps[] | select([.kind, .of | values] | join(":") | IN($ARGS.positional[]))]
		| unique_by(.kind, .of)[].sets[] | "--set=" + .' "$work/$part/results.json" --args "$@")
	check "$part: each of these steps has its --set" test ${#sets[@]} -ge $#
	run "$part.advised" "$work/$part/scenario.yaml" "${sets[@]}"
	check "$part: the run with them is complete" \
		test "$(field "$part.advised" 'r["settled"] and all(p["ended"] for p in r["phases"])')" = True
}

# effect KIND TEXT VALUE CONDITION : VALUE, a call of advice_measure.py, is `before` and `after` in CONDITION
effect() {
	check "$1: $2" python3 "$here/advice_measure.py" "$work/$part" "$work/$part.advised" "$3" "$4"
}

crash() {
	advised crash controller-election broker-session lower-min-isr:strict replicas-to-serve:single
	effect controller-election "the next controller is active sooner" 'election_s()' 'after < 0.7 * before'
	effect broker-session "the dead broker leaves the ISR sooner" \
		'isr_shrinks_s("orders") - election_s()' 'after < 0.75 * before'
	effect lower-min-isr "writes go on while the broker is away" \
		'is_out_throughout("careful", "still away")' 'before and not after'
	effect replicas-to-serve "all partitions are served while the broker is away" \
		'is_out_throughout("lonely", "still away")' 'before and not after'
}

# Two topics lose records in the same way, and each gets one of the two steps against it.
replicas() {
	advised replicas replica-lag acks:hasty raise-min-isr:alone clean-elections:eager idempotence:checkout
	effect replica-lag "the replica leaves the ISR sooner" 'isr_shrinks_s("orders")' 'after < 0.7 * before'
	effect acks "nothing is lost" 'count("hasty", "lost")' 'before > 0 and after == 0'
	effect raise-min-isr "nothing is lost" 'count("first", "lost")' 'before > 0 and after == 0'
	effect clean-elections "nothing is lost" 'count("second", "lost")' 'before > 0 and after == 0'
	effect idempotence "nothing is stored twice or out of order" \
		'count("checkout", "duplicated") + count("checkout", "reordered")' 'before > 0 and after == 0'
}

clients() {
	advised clients member-session:workers replicas-to-keep:single
	effect member-session "the partition of the dead member is read again sooner" \
		'longest_outage_s("workers", "clients fail")' 'after < 0.75 * before'
	effect replicas-to-keep "nothing is lost" 'count("lonely", "lost")' 'before > 0 and after == 0'
}

transaction() {
	advised transaction transaction-timeout:txn
	effect transaction-timeout "the reader goes on before the producer is back" \
		'waits_for_revert("reader", "pause-client")' 'before and not after'
}

for name in ${PARTS:-crash replicas clients transaction}; do
	case $name in
	crash) crash ;;
	replicas) replicas ;;
	clients) clients ;;
	transaction) transaction ;;
	*) not_ok "there is no part $name" ;;
	esac
done
live check "nothing is left" nothing_left
