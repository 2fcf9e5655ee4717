#!/bin/bash
# `kchaos check` judges order, a replay and an invariant, on a bank whose parts are correct or have one bug. CASES chooses some.
# Covers: src/application/fault/replay src/application/fault/backlog_kill src/application/fault/reading_parts src/application/fault/store_contents src/runner/admin/offset_client
# Covers: src/application/run/invariants src/application/run/request_pause src/application/run/fit_relay src/application/analyse/ids/id_order tests/data/applications/bank/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/application/frameworks_lib.sh
. "$here/frameworks_lib.sh"
readonly applications=$top/tests/data/applications
readonly books="postgres:psql -U postgres -Atc 'select coalesce(sum(cents), 0) - 10 * (select count(*) from payments) from balances' | grep -x 0"

kept_name() { echo "bank-$1"; }

# check_bank RELAY FIRST SECOND OPTIONS...
check_bank() {
	local to=$work/$name-project libraries
	"$top/compose/image/helper.sh" && "$applications/databases.sh" postgres && "$applications/image.sh" &&
		libraries=$("$applications/libraries.sh" "${LIBRARIES:-}" stores) || exit 3
	cp -R "$applications/bank" "$to"
	cp "$applications/stores/kafka.yaml" "$to"
	printf '%s\n' "LIBRARIES=$libraries" "RELAY=relay $1" "FIRST=$2" "SECOND=$3" >"$to/.env"
	check_project "$name" --url http://api:8080/ --body '{"id": "{id}", "account": {key}}' "${@:4}"
}

# The kills repeat a record only by chance.
problems() { field "$name" '" ".join(sorted({c["name"].split()[0] + ":" + p["kind"] for c in r["application"]["clients"] for p in c["problems"] if p["kind"] not in ("sent-again", "processed-twice")}))'; }
state_of() { field "$name" '[x["state"] for x in r["application"]["checklist"] if x["bug"] == "'"$1"'"][0]'; }
says() { grep -qE -- "$1" <(tr -s ' \n' ' ' <"$work/$name.out") || is 1 0 "$name"; }

correct() {
	record "$name" check_bank careful 'billing once' projection --invariant "$books"
	check "a bank with an audit log, updated_at and rejects does not fail" is "$rc" 4 "$name"
	check "only its projection, which keeps no ids, is undecided" says 'INCONCLUSIVE the results of group projection were not found'
	check "without a warning: $(problems)" test -z "$(problems)"
	check "order and the replay were tried" test "$(state_of out-of-order) $(state_of not-idempotent)" = "not-found not-found"
	check "its rejects are set aside" says '[0-9]+ set aside in declined'
	live check "the service of the URL begins the path" grep -q 'path: api → table outbox' "$work/$name.err"
	live check "a path that lacks a reader is not saved" grep -q 'find_path: true' "$work/$name-project/kchaos-check.yaml"
	live check "the saved scenario is valid" "$KCHAOS" validate -q "$work/$name-project/kchaos-check.yaml"
}

bugs() {
	record "$name" check_bank postpones 'billing each' projection --invariant "$books"
	check "a balance that is charged again fails" is "$rc" 1 "$name"
	check "both bugs are named: $(problems)" test "$(problems)" = "first:not-idempotent relay:out-of-order"
	check "with a row before and after" says 'rows of .balances. changed .* such as .*cents=[0-9]+.* to .*cents=[0-9]+'
	check "the history of its example names the later request" grep -q 'topic payments, behind the later request kc' \
		<("$KCHAOS" history "$work/$name" "$(field "$name" '[p["example"] for c in r["application"]["clients"] for p in c["problems"] if p["kind"] == "out-of-order"][0]')")
	check "the invariant names a phase" says "it broke after '"
}

pool() {
	record "$name" check_bank slow 'pool each' 'pool batch' --skip refused-writes,database,deployment
	check "workers that commit over each other fail" is "$rc" 1 "$name"
	check "the careful pool is not blamed: $(problems)" test "$(problems)" = first:early-commit
	live check "the rate fits the relay" grep -q 'topic payments gets only about [3-5]' "$work/$name.err"
}

# Only as a kept run: its reader is 50 records behind at the poison record, and stalls before it gets there.
lags() {
	record "$name" false
	check "a stall before the poison record is no pass" is "$rc" 4 "$name"
	check "and is not blamed on that record" test -z "$(problems)"
}

IFS=, read -ra cases <<<"${CASES:-correct,bugs,pool}"
for name in "${cases[@]}"; do "$name"; done
live check "nothing is left" nothing_left
