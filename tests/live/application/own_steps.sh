#!/bin/bash
# own_steps.sh [CASE...] : an API behind a token, and a sender of Avro with a registry, under faults.
# The logs of the services are the truth.
# Covers: src/runner/run/user_setup src/runner/load/drivers/request_pipe tests/data/applications/steps/
# shellcheck disable=SC2317 # cases are called by name
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

prepare() {
	local applications=$top/tests/data/applications libraries
	"$top/compose/image/helper.sh" && "$applications/databases.sh" && "$applications/image.sh" &&
		libraries=$("$applications/libraries.sh" "${LIBRARIES:-}" python stores avro) || exit 3
	export LIBRARIES=$libraries PYTHONPATH=$libraries/python:$libraries/avro
	cp -R "$applications/steps" "$work/folder" && cd "$work/folder" && cp "$applications/stores/kafka.yaml" . || exit 3
}

says() { grep -qE -- "$1" <(cat "$work/$name".{out,err} | tr -s ' \n' ' ') || is 1 0 "$name"; }
lacks() { ! grep -rqE -- "$1" "$work/$name"{,.out,.err}; }
logged() { grep -c "$2" "$work/$name/logs/$1.log"; }
is_checked() { field "$name" "[x for x in r['coverage'] if x.get('name') == '$1']" | grep -q "'checked'"; }

case_correct() {
	BUG='' run correct faults.yaml
	check "the correct services pass" is "$rc" 0 correct
	check "although writes were refused" test "$(logged api 'could not write')" -gt 0
	check "the reader of the orders is checked" is_checked billing
	check "and so is the reader of Avro" is_checked ledger
}

case_bugs() {
	BUG=1 run bugs faults.yaml
	check "the services with bugs fail" is "$rc" 1 bugs
	check "for each write that the API has ignored" says " $(logged api 'could not write') lost"
	check "and each payment that the reader has dropped" says " $(logged ledger dropped) lost"
}

live prepare
[ $# -gt 0 ] || set -- correct bugs
for name; do
	"case_$name"
	live check "$name: ids are followed through Avro" says 'topic payments → ledger → table entries'
	check "$name: the token is written nowhere" lacks token-of-test
done
live check "nothing is left" nothing_left
