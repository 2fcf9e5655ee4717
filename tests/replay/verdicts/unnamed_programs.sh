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

forget_programs() { # RUN
	local notes=$work/$1/capture/notes.jsonl
	check "$1 knows the programs of its connections" grep -q '"kind":"program"' "$notes"
	sed -i.old '/"kind":"program"/d' "$notes"
	sed -i.old -E "s|(capture/notes.jsonl\",\"length\":)[0-9]+|\\1$(($(wc -l <"$notes")))|" "$work/$1/events.jsonl"
}

for name in dead-coordinator kafka-go-bugs kafka-go-correct live-accept-known steps-slow-whole; do
	unpack "$name"
	named=$(outcome "$name")
	forget_programs "$name"
	check "without them it is still: $named" [ "$(outcome "$name")" = "$named" ]
done

# Its two programs have one client id, so nobody can say which of them did not come back.
unpack consumer-ends
forget_programs consumer-ends
check "without them it still fails, and blames no client" [ "$(outcome consumer-ends)" = fail ]
