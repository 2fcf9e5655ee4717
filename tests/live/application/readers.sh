#!/bin/bash
# Readers that keep no id of a request are judged by their logs, or by the event ids of headers. CASES chooses some.
# Covers: src/application/arrival/stage_log src/application/arrival/path_logs src/model/plan/id_aliases tests/data/applications/readers/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/application/frameworks_lib.sh
. "$here/frameworks_lib.sh"

kept_name() { echo "readers-$1"; }

# prepare ROLE : that of service `other`
prepare() {
	local applications=$top/tests/data/applications to=$work/$name-project libraries
	"$top/compose/image/helper.sh" && "$applications/databases.sh" && "$applications/databases.sh" redis:1 &&
		"$applications/image.sh" && libraries=$("$applications/libraries.sh" "${LIBRARIES:-}" stores) || exit 3
	cp -R "$applications/readers" "$to"
	cp "$applications/stores/kafka.yaml" "$to"
	printf '%s\n' "LIBRARIES=$libraries" "OTHER=$1" >"$to/.env"
}

says() { grep -qE -- "$1" <(tr -s ' \n' ' ' <"$work/$name.out") || is 1 0 "$name"; }
accounts() { field "$name" "[x for x in r['coverage'] if x.get('name') == '$1']" | grep -q "$2"; }
path_has() { grep 'path: ' "$work/$name.err" | grep -qF "$1"; }
loses_only_at() { [ "$(field "$name" "','.join(s['name'] for s in r['arrivals'][0]['stages'] if s['lost'])")" = "$1" ]; }
has_no_alias() { ! grep -rlE 'event-[0-9a-f]{8}' --exclude=postgres.log "$work/$name" "$work/$name".{out,err}; }

found() {
	live prepare early
	record "$name" check_project "$name" --compose kafka.yaml --compose services.yaml --body '{uuid}' --url http://api:8080/ \
		--skip refused-writes
	check "a reader that commits before it prints fails" is $rc 1 "$name"
	check "and is the only one" loses_only_at 'the log of other'
	check "a log shows only receipt" accounts noisy 'only receipt'
	live check "a writer's own lines do not count" path_has "log api, lines with 'consumed'"
	live check "the inbox is found" path_has 'inbox → table inbox by key or header'
	live check "so are keys beside a deleted one" path_has 'keys → table seen:* by key or header'
	live check "the saved scenario is valid" "$KCHAOS" validate -q "$work/$name-project/kchaos-check.yaml"
}

named() {
	live prepare buffered
	run "$name" "$work/$name-project/named.yaml"
	check "correct readers pass" is $rc 0 "$name"
	check "the verdict names the logs" says 'up to the logs of'
	check "what a buffer has lost is unknown" accounts other 'may be buffered'
	check "all lines of a writer cover no reader" accounts api 'only the reader prints'
}

cases=${CASES:-found,named}
for name in ${cases//,/ }; do
	"$name"
	live check "$name: no header value is written" has_no_alias
	live check "$name: nothing is left" nothing_left
done
