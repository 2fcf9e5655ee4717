#!/bin/bash
# A report reads only its run directory: no file that the copy of the Compose file names, and no variable.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
run=$work/run outside=$work/outside

reports() { "$KCHAOS" report "$run" --format json && "$KCHAOS" report "$run" --verbose; }
is_same() { reports | cmp -s - "$work/first"; }

# begin NAME KEY : unpacks the run with this key in each node, and makes its reports while the outside file is empty
begin() {
	rm -rf "$run"
	unpack "$1" "$run"
	sed -i -E "s|^  kafka[0-9]+:$|&\n    $2|" "$run/compose.yaml"
	: >"$outside"
	grep -qF "$outside" "$run/compose.yaml" && reports >"$work/first" && [ -s "$work/first" ]
}

for name in guide-first-run minority-kill; do
	check "$name opens with an env_file" begin "$name" "env_file: $outside"
	printf '%s\n' KAFKA_LOG_CLEANUP_POLICY=compact KAFKA_BROKER_SESSION_TIMEOUT_MS=30000 >"$outside"
	check "what that file has changes nothing" is_same
	rm "$outside"
	check "nor does its removal" is_same
done

check "a run opens with a mounted file" begin minority-kill "volumes: ['$outside:/mnt/shared/config/server.properties']"
printf '%s\n' process.roles=broker,controller broker.session.timeout.ms=30000 >"$outside"
check "what that file has changes nothing" is_same
REPLICA_LAG_TIME_MAX_MS=1000 check "nor does a variable of the Compose file" is_same
