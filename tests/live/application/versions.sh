#!/bin/bash
# `kchaos check` fails released client versions with a published failover bug, and passes the versions with the fix.
# The programs of PAIRS run side by side; at most one may have transactions. VARIANTS chooses broken or fixed.
# Covers: src/application/cli/check_phases src/application/analyse/clients/application_failover tests/data/applications/versions/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/application/frameworks_lib.sh
. "$here/frameworks_lib.sh"
readonly versions=$top/tests/data/applications/versions folder=${LIBRARIES:-$top/build/libraries}/versions
IFS=', ' read -ra pairs <<<"${PAIRS:-aiokafka-coordinator,sarama-backoff,sarama-one-write,kafkajs-restart,java-commits,kafka-python-expiry,sarama-muted}"
! is_live || command -v go >/dev/null || skip_all "Go is not installed"

check_versions() {
	local pair options=(--topic orders --body order)
	"$top/compose/image/helper.sh" && "$top/compose/host/packages.sh" image && "$versions/prepare.sh" "$folder" "${pairs[@]}" || exit 3
	mkdir "$work/$1-project"
	for pair in "${pairs[@]}"; do
		options+=(--program "$folder/$pair-$1")
		! grep -q "^$pair .* slow " "$versions/pairs.txt" || options+=(--slow-faults)
	done
	check_project "$1" "${options[@]}"
}

failures() { field "$1" "' '.join(p['kind'] for c in r['application']['clients'] for p in c['problems'] if not p['risk'] and '$2' in c['name'])"; }

# Sarama's hang needs a race inside the client, so its program says whether there was one to find.
has_escaped() {
	local log=$work/broken/logs/$1.program.log
	[ "$1" = sarama-muted-broken ] && [ "$(grep -c 'a call hangs' "$log")" -eq "$(grep -c 'the call returned' "$log")" ]
}

for variant in ${VARIANTS:-broken fixed}; do
	record "$variant" check_versions "$variant"
	if [ "$variant" = broken ]; then wanted=(1 -n); else wanted=(0 -z); fi
	check "$variant: the verdict" is "$rc" "${wanted[0]}" "$variant"
	for pair in "${pairs[@]}"; do
		found=$(failures "$variant" "$pair")
		if has_escaped "$pair-$variant"; then
			check "$pair-$variant did not hang: ${found:-no failure}" test -z "$found"
		else
			check "$pair-$variant: ${found:-no failure}" test "${wanted[1]}" "$found"
		fi
	done
	live check "$variant: nothing is left" nothing_left
done
