#!/bin/bash
# How long `kchaos check` takes on the shipped shop and on a Spring Boot service, from the first record to its exit.
# Much of it is configured waits. The rest is mostly restarts of JVMs, so it is compared with a start of three nodes.
# ONLY_SHOP=1 leaves out Spring Boot.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
# shellcheck source=tests/bench/ratios.sh
. "$here/ratios.sh"
# shellcheck source=tests/live/application/frameworks_lib.sh
. "$top/tests/live/application/frameworks_lib.sh"
"$top/compose/image/helper.sh" || exit 3
python=$("$top/compose/host/packages.sh" --python) || exit 3
image=$("$top/compose/image/get.sh" --print) || exit 3
readonly waits_s=95
readonly first_record='min(c["first_success_ns"] for c in r["capture"]["clients"]
	if c["topics_written"] and c["first_success_ns"] and not c["own"])'

# measure NAME EXIT-CODE COMMAND...
measure() {
	local seconds start
	start=$("$python" "$here/plain_start.py" "$image") || exit 3
	record "$1" "${@:3}"
	is "$rc" "$2" "$1" && seconds=$(seconds_since "$1" "$first_record") || return 1
	echo "check of $1: $seconds s from the first record to the exit"
	judge "its seconds beyond $waits_s" "a start by Docker alone" 2.5 <(echo "$((seconds - waits_s)) $start")
}

cp -R "$top/compose/shop" "$work/shop-project"
measure shop 1 check_project shop --url http://api:8080/orders --body 'order {id}' --arrives topic:orders || failed=1
if [ -z "${ONLY_SHOP:-}" ]; then
	measure spring-bugs 1 check_framework spring bugs || failed=1
	measure spring-correct 0 check_framework spring correct || failed=1
fi
