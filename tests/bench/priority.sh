#!/bin/bash
# The throughput of load-test with CPU priority for the containers, beside that with --no-cpu-priority.
# They take turns, each of them first in every second pair, and the medians are compared.
# PAIRS: how many (5). RECORDS: of each run (those of the scenario, a million).
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
image=$("$top/compose/image/get.sh" --print) || exit 3
sed "s/records: 1000000$/records: ${RECORDS:-1000000}/; s|compose: \.\./|compose: $top/|" "$top/scenarios/load-test.yaml" >"$work/load-test.yaml"

# measure NAME STATE OPTION... : adds its records a second to $work/NAME; the run must have recorded STATE
measure() {
	"$KCHAOS" run -q -p "$project" -o "$work/run" --image "$image" "${@:3}" "$work/load-test.yaml" >&2
	[ $? -le 1 ] || exit 3 # a missed limit of throughput is a result, too
	python3 - "$work/run/results.json" "$2" >>"$work/$1" <<'PYTHON' || exit 3
import json, sys
results = json.load(open(sys.argv[1]))
state = results["environment"]["cpu priority"]
if state != sys.argv[2]:
    sys.exit(f"the CPU priority was '{state}', not '{sys.argv[2]}'")
print(round(results["workloads"][0]["bulk"]["per_s"]))
PYTHON
	rm -r "$work/run"
}

with() { measure with given; }

without() { measure without off --no-cpu-priority; }

median() { sort -n "$work/$1" | awk '{ all[NR] = $1 } END { print (all[int((NR + 1) / 2)] + all[int(NR / 2) + 1]) / 2 }'; }

for pair in $(seq "${PAIRS:-5}"); do
	if ((pair % 2)); then with && without; else without && with; fi
done
echo "records a second: with priority $(xargs <"$work/with"); without $(xargs <"$work/without")"
awk -v with="$(median with)" -v without="$(median without)" 'BEGIN {
	printf("with CPU priority load-test has %.2f times the throughput (limit 0.95)\n", with / without)
	exit with < 0.95 * without
}' || failed=1
