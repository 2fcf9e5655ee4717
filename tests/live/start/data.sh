#!/bin/bash
# A node with its log on no volume keeps it in a new container, and a stop during its start is no kill.
# Covers: src/cluster/docker_data src/cluster/log_dirs src/cluster/docker_stop
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

name=data
run $name "$here/data.yaml"
check "no record is lost, and the replicas are read" is "$rc" 0 $name
check "the starting node ends by SIGTERM" grep -qF 'exited (143)' <<<"$(step stop 1 effective)"
check "nothing is left" nothing_left
