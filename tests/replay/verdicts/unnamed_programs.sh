#!/bin/bash
# Kept runs as on a system that does not tell which program has a connection: only the names become less exact.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

outcome() { # RUN
	"$KCHAOS" report --format json "$work/$1" | python3 -c '
import json, sys
results = json.load(sys.stdin)
print(results["verdict"], *sorted({problem["kind"] for client in results["application"]["clients"] for problem in client["problems"]}))'
}

for name in consumer-ends dead-coordinator kafka-go-bugs kafka-go-correct live-accept-known steps-slow-whole; do
	unpack "$name"
	notes=$work/$name/capture/notes.jsonl
	named=$(outcome "$name")
	check "$name knows the programs of its connections" grep -q '"kind":"program"' "$notes"
	sed -i.old '/"kind":"program"/d' "$notes"
	unnamed=$(outcome "$name")
	check "without them it is still: $named" [ "$unnamed" = "$named" ]
	[ "$unnamed" = "$named" ] || echo "# it is: $unnamed"
done
