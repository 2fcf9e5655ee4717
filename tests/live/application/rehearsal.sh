#!/bin/bash
# rehearsal.sh [CASE...] : what `kchaos check` does before its first fault: set-up, a sender, cold starts, the rate.
# Covers: src/runner/run/user_setup src/runner/run/cold_start src/application/run/rehearsal src/application/run/fit_rate src/application/run/reader_pace src/runner/load/drivers/request_pipe
# shellcheck disable=SC2016,SC2317 # commands are for other shells; cases are called by name
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

applications=$top/tests/data/applications
"$top/compose/image/helper.sh" && "$applications/databases.sh" && "$applications/image.sh" &&
	libraries=$("$applications/libraries.sh" "${LIBRARIES:-}" python node java stores) || exit 3
export LIBRARIES=$libraries PYTHONPATH=$libraries/python
cp -R "$applications/steps" "$work/folder" && cd "$work/folder" && cp "$applications/stores/kafka.yaml" . || exit 3

# try NAME OPTION...
try() { "$KCHAOS" check --project "$project" -o "$work/$1" --compose kafka.yaml "${@:2}" >"$work/$1.out" 2>"$work/$1.err"; }
says() { grep -qE -- "$2" "$work/$1".{out,err} || { tail -n 30 "$work/$1".{out,err} | sed 's/^/# /' && false; }; }
lacks() { ! grep -rqE -- "$2" "$work/$1"{,.out,.err}; }

case_token() {
	record token try token --compose token.yaml --url http://api:8080/orders --body '{id}' --header 'Authorization: Bearer {{TOKEN}}' \
		--setup 'db:psql -U postgres -c "create table invoices (id text primary key)"' \
		--setup 'test "$KCHAOS_ADDRESS_DB_5432" && token=$(curl -sSf --noproxy "*" "$KCHAOS_URL") && sleep 1 && echo "TOKEN=$token"'
	check "an application that needs a migration and a token passes" is "$rc" 0 token
	check "the service that needs the table is started again" says token 'api ended during the start'
	check "its log is quoted after the set-up" says token 'when api ended, its log said: .*[a-z]'
	check "the path is found" says token 'path: .*topic orders.*table invoices'
	check "the token is written nowhere, although the service logs it" lacks token token-of-test
	check "a reader that commits every 5 s keeps the rate" lacks token 'records behind; the requests pause'
}

case_send() {
	record send try send --rehearse --compose cold.yaml --setup 'echo TOPIC=orders' --send 'python3 send.py' --rate 20/s
	check "a sender gets through" is "$rc" 0 send
	check "its ids are followed" says send 'path: .*topic orders'
	check "KafkaJS is started again" says send 'reader ended during the start.*does not host'
	check "what is not checked is said" says send 'will not check: what the readers of topic orders'
	check "a rehearsal is no pass" lacks send '\bPASS\b'
	"$KCHAOS" analyse -q "$work/send" >/dev/null 2>&1
	check "nor is its analysis" is $? 4 send
	check "it has no fault and no crash" test "$(field send 'r["actions"] + r.get("exits", [])')" = "[]"
}

case_slow() {
	record slow try slow --rehearse --topic orders --body '{id}' -- python3 slow_reader.py 0.7
	check "a slow reader gets through" is "$rc" 0 slow
	check "its pace is measured" says slow 'group slow processes about 1\.[2-5] '
	check "the scenario has the rate" grep -qE 'every: 1[0-9]{3}ms' kchaos-check.yaml
}

case_rare() {
	CLASSPATH="$libraries/java/*" record rare try rare --rehearse --topic orders --body '{id}' -- java RareReader.java 1
	check "a reader that commits every 30 s gets through" is "$rc" 0 rare
	check "without a pause, because it keeps polling" lacks rare 'records behind; the requests pause'
}

case_dying() {
	record dying try dying --rehearse --compose dying.yaml --url http://api:8080/
	check "a service that keeps ending ends the run" is "$rc" 3 dying
	check "after four more starts" test "$(grep -c '"cold_start"' "$work/dying/events.jsonl")" = 4
	check "with the line that says why" says dying 'depends_on.*Unable to bootstrap.*K506'
}

case_wrong() {
	record wrong try wrong --rehearse --send true --setup 'echo KEY=key-0f-test; echo bad key-0f-test >&2; exit 5'
	check "a failed set-up ends the run" is "$rc" 3 wrong
	check "with its error, masked" says wrong 'set-up command 1 .*exit code 5: bad \*\*\*.*K718'
}

[ $# -gt 0 ] || set -- token send slow rare dying wrong
for name; do "case_$name"; done
check "nothing is left" nothing_left
