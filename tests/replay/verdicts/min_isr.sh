#!/bin/bash
# Kept runs, as if min.insync.replicas were set on the brokers only: the outages stay the same,
# whether the snapshots or only the Compose file have the value. Without both, it is unknown.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

outages() { # RUN
	"$KCHAOS" report --format json "$work/$1" | python3 -c '
import json, sys
print(json.dumps([{**w, "phases": None} for w in json.load(sys.stdin)["workloads"]]))'
}

for name in acks-compare split-brain; do
	run=$work/$name
	unpack "$name"
	before=$(outages "$name")
	check "$name has outages with reasons" grep -q '"reason"' <<<"$before"
	sed -i.old 's/"min\.insync\.replicas"/"retention.ms"/' "$run/run.json"
	mv "$run/compose.yaml" "$work"
	check "$name: the snapshots have the value" [ "$(outages "$name")" = "$before" ]
	rm "$run/snapshots.jsonl"
	check "$name: without a source it is unknown" \
		grep -q 'min.insync.replicas is unknown' <<<"$(outages "$name")"
	mv "$work/compose.yaml" "$run"
	check "$name: the Compose file has the value" [ "$(outages "$name")" = "$before" ]
done
check "acks-compare is below min ISR" \
	grep -q 'below min ISR' <<<"$("$KCHAOS" report "$work/acks-compare")"
exit $bad
