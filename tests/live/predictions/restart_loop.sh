#!/bin/bash
# The loop of docs/guides/restarts.md restarts 3 controllers and 3 brokers under load, ROUNDS times.
# Covers: src/predict/what_if/restart_order src/predict/cli/what_if_wait
# shellcheck disable=SC2317 # check calls the functions
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/predictions/restarts_lib.sh
. "$here/restarts_lib.sh"
export ROUNDS=${ROUNDS:-3}

documented rolling-restart
cat >bin/all-rounds <<'END'
#!/bin/sh
for round in $(seq "$ROUNDS"); do
	sh "$work/rolling-restart" "$KCHAOS_BOOTSTRAP" restart-nodes >"$work/round-$round.out" 2>"$work/round-$round.err" || exit
	mv "$work/restarted" "$work/restarted-$round"
done
END
chmod +x bin/all-rounds

# has_restarted_all ROUND : each node once, the brokers first, the controller that was active last
has_restarted_all() {
	local order active
	order=$(paste -sd ' ' "restarted-$1")
	active=$(sed -n 's/.*node \([0-9]*\) (active controller)$/\1/p' "round-$1.out")
	echo "# round $1: $order"
	sed 's/^/# /' "round-$1.err"
	[ "$(sort -n "restarted-$1" | paste -sd ' ')" = "1 2 3 11 12 13" ] && [[ $order == "1 2 3 "*" $active" ]]
}

# The client would hide such a refusal by its retries; brokers log it.
no_write_was_refused() {
	local id
	for id in 1 2 3; do docker logs "$(container-of "$id")" 2>&1; done >brokers.log
	grep -q 'Kafka Server started' brokers.log && ! grep -m 3 NotEnoughReplicas brokers.log
}

run loop --keep "$here/restart-loop.yaml"
check "no record is rejected, lost or unaccounted for" is "$rc" 0 loop
[ -e round-1.out ] || exit 1
for round in $(seq "$ROUNDS"); do
	check "round $round restarts all six in order, none while another of its role is away" has_restarted_all "$round"
done
check "no broker has refused a write for lack of replicas" no_write_was_refused
sed 's/^/# /' loop.out
exit $failed
