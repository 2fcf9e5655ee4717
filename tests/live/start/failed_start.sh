#!/bin/bash
# A cluster that cannot start gets one message with the cause, and nothing of it is left.
# Covers: src/runner/cluster/docker_up.
set -uo pipefail
# shellcheck source=tests/live/start/refusal_lib.sh
. "$(dirname "$0")/refusal_lib.sh"

scenario fine "$top/compose/combined-3.yaml"
export KAFKA_IMAGE=127.0.0.1:9/none:1
wants 3 "127.0.0.1:9/none:1.*\[K408\]$" run -o "$work/r2" --project "$project" "$work/fine.yaml"
unset KAFKA_IMAGE
check "nothing of that is left" nothing_left

# A port that somebody else holds.
python3 -c '
import socket, sys, time
s = socket.socket(); s.bind(("127.0.0.1", 0)); s.listen(1)
print(s.getsockname()[1], flush=True); time.sleep(60)' >"$work/port" &
holder=$!
for _ in $(seq 50); do
	[ -s "$work/port" ] && break
	sleep 0.1
done
export KAFKA1_PORT
KAFKA1_PORT=$(cat "$work/port")
wants 3 "port $KAFKA1_PORT.*\[K414\]$" run -o "$work/r3" --project "$project" "$work/fine.yaml"
unset KAFKA1_PORT
kill "$holder"
check "nothing of that is left either" nothing_left

# A node that never starts: its log says why.
sed 's|^\( *\)CLUSTER_ID: .*|&\n\1KAFKA_NUM_IO_THREADS: many|' "$top/compose/combined-3.yaml" >"$work/broken-cluster.yaml"
scenario broken "$work/broken-cluster.yaml"
wants 3 "kafka[123].*\[K508\]$" run -o "$work/r4" --project "$project" "$work/broken.yaml"
check "nothing of a cluster that never started is left" nothing_left

mkdir "$work/full" && touch "$work/full/something"
wants 2 "not an empty folder \[K107\]$" run -o "$work/full" --project "$project" "$work/fine.yaml"
wants 2 "cannot create run directory .*: Not a directory \[K107\]$" run -o "$work/full/something/run" --project "$project" "$work/fine.yaml"
