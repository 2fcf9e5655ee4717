#!/bin/bash
# Makes sure that there is an image with Python and Node.js, from this system's packages. It finds the client
# libraries if the folder of libraries.sh is mounted at /libraries.
set -euo pipefail
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin
top=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
readonly tag=kchaos/test-programs:1
# shellcheck source=compose/image/root.sh
. "$top/compose/image/root.sh"

if docker image inspect $tag >/dev/null 2>&1; then exit 0; fi
"$top/compose/host/packages.sh" helper
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unpack_packages "$work/root.tar" python3 nodejs dash coreutils >"$work/log" 2>&1 || { tail "$work/log" >&2 && exit 3; }
docker import --change 'ENV PATH=/usr/bin:/bin PYTHONPATH=/libraries/python NODE_PATH=/libraries/node/node_modules' \
	"$work/root.tar" $tag >/dev/null
