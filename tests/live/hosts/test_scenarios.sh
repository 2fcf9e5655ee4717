#!/bin/bash
# Every scenario for several hosts passes, TIMES of TIMES (default 1), and leaves nothing on any host. SCENARIOS names some.
# Covers: scenarios/hosts/$SCENARIOS.yaml
set -uo pipefail
# shellcheck source=tests/live/hosts/lib.sh
. "$(dirname "$0")/lib.sh"

times=${TIMES:-1}
for file in "$top"/scenarios/hosts/*.yaml; do
	name=$(basename "$file" .yaml)
	case " ${SCENARIOS:-$name} " in *" $name "*) ;; *) continue ;; esac
	for i in $(seq "$times"); do
		began=$SECONDS
		on_hosts "$name-$i" "$file"
		check "$name, run $i of $times: $((SECONDS - began)) s" is "$rc" 0 "$name-$i"
		check "$name, run $i: nothing is left on any host" bare_hosts
	done
done
