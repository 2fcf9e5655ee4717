#!/bin/bash
# `kchaos check` names the three bugs of the shipped shop, and passes it after the changes that it advises.
# BUGS_RUN and CORRECT_RUN name other kept runs for a replay.
# Covers: src/application/cli/cmd_check src/application/cli/check_text compose/shop/
# Covers: src/application/cli/check_project src/cli/open/project_folder
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

readonly bugs=${BUGS_RUN:-shop-bugs} correct=${CORRECT_RUN:-shop-correct}

cp -R "$top/compose/shop" "$work/shop"
cd "$work/shop" || exit 3

check_shop() {
	"$KCHAOS" check --project "$project" -o "$work/$1" --url http://api:8080/orders --body 'order {id}' \
		--arrives topic:orders >"$work/$1.out" 2>"$work/$1.err"
}

kept_name() { echo "$1"; }
problems() { field "$1" '" ".join(sorted(c["name"] + ":" + p["kind"] for c in r["application"]["clients"] for p in c["problems"]))'; }
comebacks() { field "$1" '" ".join(c["name"] + ":" + c["came_back"] for c in r["application"]["clients"])'; }

is_wrong_request_told() {
	"$KCHAOS" check --project "$project" -o "$work/wrong" --url http://api:8080/order --body 'order {id}' 2>&1 |
		tr -s '\n ' ' ' | grep 'status 404: .*No context found.*K716' >/dev/null
	[ "${PIPESTATUS[*]}" = "3 0 0" ]
}
live check "a wrong URL ends the run with the status and the answer" is_wrong_request_told

record "$bugs" check_shop "$bugs"
check "the shop fails" is "$rc" 1 "$bugs"
check "its three bugs are named" test "$(problems "$bugs")" = "api:acks-1 api:no-idempotence api:unchecked-send"
check "the advice is in the words of Java's client" grep -qF 'send(record).get()' "$work/$bugs.out"
live check "the scenario that is left is valid" "$KCHAOS" validate -q kchaos-check.yaml

echo "# mine" >>kchaos-check.yaml
sed -i 's/"false"/"true"/; s/ACKS: "1"/ACKS: all/' compose.yaml
record "$correct" check_shop "$correct"
check "the mended shop passes" is "$rc" 0 "$correct"
check "it has no problem" test -z "$(problems "$correct")"
check "both clients came back" test "$(comebacks "$correct")" = "api:yes packing:yes"
live check "an edited scenario is kept" grep -qx "# mine" kchaos-check.yaml
live check "nothing is left" nothing_left
