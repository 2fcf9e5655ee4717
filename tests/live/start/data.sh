#!/bin/bash
# A node with its log on no volume keeps it in a new container, and a stop during its start is no kill.
# Covers: src/runner/cluster/docker_data src/runner/cluster/log_dirs src/compose/nodes/log_dir_settings src/runner/cluster/docker_stop
# Covers: src/docker/directories src/docker/processes src/docker/tar
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

# A Kafka that shuts down before its start is complete can end with a fatal fault of its own, and exit code 1.
ended_by_sigterm() {
	case $(step stop 1 effective) in
	*'exited (143)'*) ;;
	*'exited (1)'*) grep -E 'Terminating process|Registered signal|fatal fault' "$work/$name/logs/a.log" |
		grep -B1 'fatal fault' | grep -q 'signal SIGTERM' ;;
	*) false ;;
	esac
}

name=data
run $name "$here/data.yaml"
check "no record is lost" is "$rc" 0 $name
check "the replicas are read" test "$(field $name '0 < r["replicas"]["identical"] == r["replicas"]["replicas"]')" = True
check "the starting node ends by SIGTERM" ended_by_sigterm
check "nothing is left" nothing_left
