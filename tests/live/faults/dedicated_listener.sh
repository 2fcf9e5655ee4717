#!/bin/bash
# A partition of one listener works on a cluster whose nodes have different listeners.
# Covers: src/runner/fault/net.c
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

run dedicated "$here/dedicated-listener.yaml"
check "a broker that is cut off from the controller loses its partitions" is "$rc" 0 dedicated
check "nothing is left" nothing_left
