#!/bin/bash
# The main job: minority-outage passes, its directory alone gives the same results again, and
# nothing is left behind. Told as events, they are those that were recorded.
# Covers: src/runner/run/ src/runner/load/ scenarios/minority-outage.yaml
# Covers: src/cli/main src/cli/open/open src/cli/open/fitted_scenario src/cli/open/plan_options src/cli/process/open_files
# Covers: src/cli/process/run_checks
# Covers: src/runner/cluster/cluster. src/runner/cluster/docker_cluster src/runner/cluster/docker_node_calls src/runner/cluster/docker_up. src/runner/cluster/parallel
# Covers: src/docker/call src/docker/containers src/docker/endpoint src/docker/http src/docker/json src/docker/loglines src/docker/networks
# Covers: src/docker/spec src/docker/state src/docker/volumes src/runner/admin/new_topics src/runner/admin/node_ src/runner/fault/job src/runner/fault/wait
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

run minority --json "$top/scenarios/minority-outage.yaml"
check "minority-outage passes" is "$rc" 0 minority
live check "nothing of it is left" nothing_left
check "results.json says pass" test "$(field minority 'r["verdict"]')" = pass
live check "run.json names the build" grep -qF "\"build\": \"$("$KCHAOS" --version | sed -n 's/^build //p')\"" "$work/minority/run.json"
check "no record that all replicas had acknowledged is lost" \
	test "$(field minority '[s["lost"] for s in r["settlement"] if s["workload"] == "checkout"]')" = "[0]"
check "every record is accounted for" \
	test "$(field minority 'sum(s["unaccounted"] + s["unverified"] for s in r["settlement"])')" = 0
check "the records of more than 20 s were produced, found again and settled" \
	test "$(field minority 'r["settled"] and all(s["acked_found"] > 20 * 12 for s in r["settlement"])')" = True
check "the stop is proven and its node left the ISR" \
	test "$(field minority 'r["actions"][0]["effective_ns"] > r["actions"][0]["requested_ns"] and min(s["min_isr"] for s in r["topics"][0]["isr"]) == 2')" = True

live env PYTHONPATH="$top/tests/replay/lib" "$("$top/compose/host/packages.sh" --python)" -W ignore "$top/tests/replay/commands/schema.py" \
	--stream "$KCHAOS" "$work/minority.out" "$work/minority" || failed=1

cp "$work/minority/results.json" "$work/first.json"
mv "$work/minority" "$work/moved"
"$KCHAOS" analyse -q "$work/moved" >"$work/again"
check "analyse works from the directory alone" test $? = 0
check "and gives the same results byte for byte" cmp "$work/first.json" "$work/moved/results.json"
is_refused_once_changed() { # FILE : its first time or offset
	rm -rf "$work/changed" && cp -R "$work/moved" "$work/changed" || return
	if [[ $1 == *.jsonl ]]; then
		sed -i '1s/^{"t":\(-\?\)[0-9]*/{"t":\17/' "$work/changed/$1"
	else
		printf '\377\1' | dd of="$work/changed/$1" bs=1 seek=16 conv=notrunc status=none
	fi
	grep -q "$1 has changed.*K806" <("$KCHAOS" analyse -q "$work/changed" 2>&1)
}
for file in events.jsonl observer.jsonl settle/found; do
	live check "a changed $file is refused by its checksum" is_refused_once_changed $file
done
mv "$work/moved" "$work/minority"
