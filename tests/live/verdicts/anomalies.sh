#!/bin/bash
# An unclean election makes records vanish that a consumer had read, and gives their offsets to others. A healthy cluster
# shows none of the three anomalies, although its consumers go back. The independent checker agrees with both.
# Covers: src/runner/load/received_records
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

verdicts() { field "$1" '" ".join(x["verdict"] for x in r["expectations"])'; }
checker_agrees() { python3 -B "$top/tests/generated/random/check.py" "$work/$1" | sed 's/^/# /'; }

run unclean "$here/anomalies-unclean.yaml"
check "an unclean election fails the run" is "$rc" 1 unclean
echo "# $(field unclean '{key: r["settlement"][0][key] for key in ("lost", "vanished", "inconsistent_offsets")}')"
check "records vanished, their offsets hold others, and the consumer had a reason to go back" test "$(verdicts unclean)" = "fail fail pass"
check "only lost records vanished" test "$(field unclean '20 < r["settlement"][0]["vanished"] <= r["settlement"][0]["lost"]')" = True
check "the screen says so" grep -q 'records of checkout vanished' "$work/unclean.out"
check "the checker agrees" checker_agrees unclean

run healthy "$here/anomalies-healthy.yaml"
check "a healthy cluster passes" is "$rc" 0 healthy
check "although records were delivered again" test "$(field healthy 'r["workloads"][2]["run"]["redelivered"] > 0')" = True
check "the checker agrees" checker_agrees healthy

cp -R "$work/healthy" "$work/unexplained"
sed -i -E '/"fact":"(assigned|started|restarted)"/d' "$work/unexplained/load.jsonl"
sed -i -E 's/,"files":\[[^]]*\]//' "$work/unexplained/events.jsonl" # or the edit would count as a cut
"$KCHAOS" analyse -q "$work/unexplained" >/dev/null
check "without their starts and assignments, its members went back for no reason" test "$(verdicts unexplained)" = "pass pass fail"
check "the checker agrees" checker_agrees unexplained
live check "nothing is left" nothing_left
