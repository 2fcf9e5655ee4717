#!/bin/bash
# Without --arrives, `kchaos check` finds the path of usual designs, passes the correct ones, and names each bug at its hop.
# DESIGNS chooses some. Needs Maven and a JDK.
# Covers: src/application/arrival/ src/application/run/run_path src/application/analyse/ids/id_ tests/data/applications/designs/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/application/frameworks_lib.sh
. "$here/frameworks_lib.sh"
readonly applications=$top/tests/data/applications

kept_name() { echo "design-$1"; }

# check_design NAME API BILLING
check_design() {
	local options=()
	cp -R "$applications/designs" "$work/$1-project"
	"$top/compose/image/helper.sh" && "$top/compose/host/packages.sh" image && "$applications/databases.sh" postgres &&
		"$applications/compile.sh" "$applications/designs" "$work/$1-project" spring || exit 3
	printf '%s\n' "LIBRARIES=$("$applications/libraries.sh" "${LIBRARIES:-}" spring)" "API=$2" "BILLING=$3" >"$work/$1-project/.env"
	[ "$2" != own-ids ] || options=(--id-from orderId)
	check_project "$1" --url http://api:8080/orders --body '{"id": "{id}"}' "${options[@]}"
}

# The kills repeat a record only by chance.
failures() { field "$1" '" ".join(sorted(c["name"].split()[0] + ":" + p["kind"] for c in r["application"]["clients"] for p in c["problems"] if not p["risk"] and p["kind"] != "processed-twice"))'; }
last_hop() { field "$1" '(lambda s: s[s[-1]["after"]]["name"] + ", " + s[-1]["name"])(r["arrivals"][0]["stages"])'; }

# design NAME API BILLING LAST-PLACE [FAILURE]
design() {
	[[ " ${DESIGNS:-$1} " == *[\ ,]"$1"[\ ,]* ]] || return 0
	record "$1" check_design "$1" "$2" "$3"
	check "$1: its verdict" is "$rc" $(($# - 4)) "$1"
	check "$1: failures: $(failures "$1")" test "$(failures "$1")" = "${5:-}"
	check "$1: last hop: $(last_hop "$1")" test "$(last_hop "$1")" = "topic orders, $4"
	[ "$1" != dead-letters ] || check "$1: some are set aside" grep -q 'set aside in orders-dlt' "$work/$1.out"
	live check "$1: the path is printed" grep -o "path: api → .*topic orders → billing → $4" "$work/$1.err"
	live check "$1: the scenario has it" grep -q -- "- ${4% *}: .\?${4#* }" "$work/$1-project/kchaos-check.yaml"
	live check "$1: and is valid" "$KCHAOS" validate -q "$work/$1-project/kchaos-check.yaml"
	live check "$1: nothing is left" nothing_left
}

design outbox outbox bill-once "table invoices"
design dual-write dual-write bill-once "table invoices" api:dual-write
design no-deduplication outbox bill-each "table invoices" "api:sent-again billing:not-idempotent"
design dead-letters send dead-letters "table invoices"
design chain send forward "topic invoices"
design broken-chain send forward-or-drop "topic invoices" billing:unchecked-send
design own-ids own-ids gives-up "table invoices" billing:skipped-after-error
