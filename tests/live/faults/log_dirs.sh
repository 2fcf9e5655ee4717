#!/bin/bash
# slow-disk and fail-log-dir on a real cluster, seen by the clients and in the broker's own log.
# Covers: src/runner/fault/slow_disk src/runner/fault/fail_log_dir
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

run dirs "$here/faults_log_dirs.yaml"

p50() { field dirs "r['workloads'][$1]['phases'][$2]['latency']['p50_ns']"; }
proof() { field dirs "[a for a in r['actions'] if a['action'] == '$1'][$2]['proof']"; }
log=$work/dirs/logs/kafka2.log

check "the run passes" is "$rc" 0 dirs
check "no action failed" test "$(field dirs '[a["action"] for a in r["actions"] if a["failed"]]')" = "[]"
echo "# $(proof slow-disk 0); median of the topic that flushes: $(p50 0 0) ns, then $(p50 0 1) ns"
check "records that are flushed take 5 times as long" test "$(p50 0 1)" -gt $((5 * $(p50 0 0)))
check "the broker reports the directory" grep -q 'as offline' <<<"$(proof fail-log-dir 0)"
check "its log says so, too" grep -q 'Stopping serving logs in dir' "$log"
check "it ends with its last directory" grep -q 'all log dirs in .* have failed' "$log"
check "the other broker has no failure" test -z "$(grep 'Stopping serving logs' "$work/dirs/logs/kafka1.log")"
live check "nothing of it is left" nothing_left
