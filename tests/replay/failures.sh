#!/bin/bash
# Every kind of expectation fails on a run that really took place.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 3
exec python3 tests/replay/failures.py "${KCHAOS:-$PWD/build/release/kchaos}"
