#!/bin/bash
# An application writes records of its own, and sends them again when its wait for Kafka times out. Its reader's log is the truth.
# Covers: src/application/analyse/capture/captured_repeats src/application/run/request_pause src/application/run/reader_pace
# Covers: src/application/fault/replay tests/data/applications/own_traffic/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

prepare() {
	local applications=$top/tests/data/applications libraries
	"$top/compose/image/helper.sh" && "$applications/databases.sh" postgres && "$applications/image.sh" &&
		libraries=$("$applications/libraries.sh" "${LIBRARIES:-}" python stores) || exit 3
	cp -R "$applications/own_traffic" "$work/project"
	cp "$applications/stores/kafka.yaml" "$work/project"
	echo "LIBRARIES=$libraries" >"$work/project/.env"
}

# records CLIENT MEMBER
records() { field meter "next(c['records']['$2'] for c in r['capture']['clients'] if c['client_id'] == '$1')"; }
problems() { field meter '" ".join(sorted(c["name"].split()[0] + ":" + p["kind"] for c in r["application"]["clients"] for p in c["problems"]))'; }
further_copies() { grep -o 'got reading-.*' "$work/meter/logs/reader.log" | sort -u | awk 'seen[$2]++ { n++ } END { print n + 0 }'; }
has_fact() { grep -q "\"fact\":\"$1\"" "$work/meter/events.jsonl"; }

live prepare
run meter "$work/project/meter.yaml"
copies=$(further_copies)
check "at least once, the run passes" is "$rc" 0 meter
check "the topic has duplicates ($copies)" test "$copies" -gt 1
# The last copy may have been made just after the acknowledgement of the others.
certain=$(records readings duplicated) unknown=$(records readings maybe_duplicated)
check "the capture has all: $certain, and $unknown not known" test "$certain" -gt 0 -a $((certain + unknown)) = "$copies"
check "heartbeats are no duplicates" test "$(records beats duplicated)" = 0
check "only the writer has a problem: $(problems)" test "$(problems)" = writer:sent-again
check "the rate is lowered" has_fact rate_lowered
check "the replay does not wait for the end of the other records" has_fact replayed
live check "nothing is left" nothing_left
