#!/bin/bash
# Every kind of expectation fails on a run that really took place: see failures.py.
# shellcheck source=tests/replay/kept_lib.sh
. "$(dirname "$0")/kept_lib.sh"
python3 tests/replay/failures.py
