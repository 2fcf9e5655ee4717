#!/bin/bash
# Kept runs give the verdicts and counts that the version which recorded them found: see kept_counts.py.
# shellcheck source=tests/replay/kept_lib.sh
. "$(dirname "$0")/kept_lib.sh"
python3 tests/replay/kept_counts.py
