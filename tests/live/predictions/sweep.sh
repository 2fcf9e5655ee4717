#!/bin/bash
# `kchaos sweep --run`: Ctrl-C ends the current run in order, the same command continues, and what has a result is
# not run again.
# Covers: src/predict/cli/sweep_runs src/predict/cli/cmd_sweep
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
cd "$top" || exit 1

sweep() { env --default-signal=INT "$KCHAOS" sweep combined-3 --faults "kill a broker" -o "$work/sweep" "$@"; }
folder=$work/sweep/combined-3-kill-a-broker

sweep --run --project "$project" >"$work/first.out" 2>"$work/first.err" &
pid=$!
for _ in $(seq 1200); do
	grep -qs '"step":"done"' "$folder/events.jsonl" && break
	sleep 0.1
done
sweep --run --project "$project-2" >"$work/second.out" 2>"$work/second.err"
rc=$?
check "a second one does not start beside it" is "$rc" 3 second
kill -INT "$(pgrep -P "$pid" -x kchaos || echo "$pid")"
wait "$pid"
rc=$?
check "Ctrl-C interrupts it" is "$rc" 130 first
check "nothing of its cluster is left" nothing_left
check "the interrupted run is said to be inconclusive" grep -q "inconclusive: combined-3, kill a broker: " <(sweep)

sweep --run --project "$project" --json >"$work/again.out" 2>"$work/again.err"
rc=$?
check "the same command continues" is "$rc" 0 again
check "the table has what was measured" python3 - "$work/again.out" <<'PY'
import json, sys
cases = {c["acks"]: c for c in json.load(open(sys.argv[1]))["cases"]}
print("#", {acks: c["measured"] for acks, c in cases.items()})
assert 4 < cases["all"]["measured"]["outage_s"] < 30, cases["all"]
assert cases["all"]["measured"]["lost"] == 0, cases["all"]
PY
check "it stays as it is" test "$(sweep --run --json 2>&1)" = "$(cat "$work/again.out")"
