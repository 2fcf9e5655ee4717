#!/bin/bash
# `kchaos check` on compose/connect: real Kafka Connect, with Debezium on PostgreSQL and a sink. CASES chooses some.
# Covers: src/application/connect/ src/application/run/run_connect src/application/analyse/clients/connectors compose/connect/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/application/frameworks_lib.sh
. "$here/frameworks_lib.sh"

kept_name() { echo "connect-sink-$1"; }

prepare() {
	cp -R "$top/compose/connect" "$work/$name-project"
	echo POSTGRES_IMAGE=kchaos/test-postgres:1 >"$work/$name-project/.env"
	"$top/compose/image/helper.sh" && "$top/tests/data/applications/databases.sh" postgres &&
		mvn -q -B -f "$work/$name-project/pom.xml" package >&2 || exit 3
}

check_example() { check_project "$name" --url http://api:8080/orders --body '{id}' "$@"; }

# With the printed fix. The set-up registers the connectors instead of the project's service.
check_fixed() {
	prepare
	sed -i 's/"max.retries": "0"/"max.retries": "60"/' "$work/$name-project/connectors/shipping.json"
	sed -i '/# Registers the connectors/,$d' "$work/$name-project/compose.yaml"
	# shellcheck disable=SC2016
	check_example --setup 'for file in connectors/*; do curl -fsS -o /dev/null -H "Content-Type: application/json" -d "@$file" "$KCHAOS_ADDRESS_CONNECT_8083/connectors" || exit; done'
}

says() { grep -qE -- "$1" <(tr -s ' \n' ' ' <"$work/$name.out") || is 1 0 "$name"; }
problems() { field "$name" '" ".join(sorted({p["kind"] for c in r["application"]["clients"] for p in c["problems"] if p["risk"] == '"$1"'}))'; }
states() { field "$name" '" ".join(s["state"] for c in r["application"]["connectors"] if c["name"] == "'"$1"'" for s in c["states"])'; }

dies() {
	live prepare
	record "$name" check_example --skip restart,poison
	check "a sink whose task dies fails" is "$rc" 1 "$name"
	check "by that alone: $(problems False)" test "$(problems False)" = never-back
	check "the task is named with its phase" says "connect \(shipping-0\): task 0 failed at .* in 'database warehouse fails'"
	check "and with the root of its trace" says 'Trace: .*caused by: .*read-only transaction'
	check "the fix names the connector's own setting" says 'Fix: let connector shipping retry for longer .* max.retries=0, retry.backoff.ms=1000'
	check "the timeline shows the failure" grep -qE 'connector shipping .*─x' <("$KCHAOS" report "$work/$name")
	check "the outbox gets no fix that it has already" test -z "$(problems True | grep unchecked-send)"
	check "the other connector has not failed: $(states outbox)" test -z "$(states outbox | grep failed)"
	check "the password of the connectors is nowhere" test -z "$(grep -rl example-password "$work/$name")"
}

retries() {
	record "$name" check_fixed
	check "with the fix it passes" is "$rc" 0 "$name"
	check "ids travel from the table into the sink" says 'table outbox \(keeps\) → connect → topic orders → connect → table shipments'
	check "what Debezium repeats after a kill is a warning: $(problems True)" grep -qw sent-again <(problems True)
	check "the worker's own clients are not judged" test "$(field "$name" 'sorted(c["name"] for c in r["application"]["clients"])')" = "['connect (outbox-0)', 'connect (shipping-0)']"
	check "the sink was running again after the kills: $(states shipping)" grep -q 'unknown.* running' <(states shipping)
}

IFS=, read -ra cases <<<"${CASES:-dies,retries}"
for name in "${cases[@]}"; do "$name"; done
live check "nothing is left" nothing_left
