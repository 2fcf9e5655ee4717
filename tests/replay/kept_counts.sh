#!/bin/bash
# Kept runs keep their verdicts and counts: see kept_counts.py.
# shellcheck source=tests/replay/kept_lib.sh
. "$(dirname "$0")/kept_lib.sh"
python3 tests/replay/kept_counts.py
