#!/bin/bash
# The entry point of kchaos/test/redis.
set -euo pipefail
[[ $1 != -* ]] || set -- redis-server "$@"
exec "$@"
