#!/bin/bash
# The last screen of every kept run on a terminal of 80 columns and 24 lines: see screen.py.
# shellcheck source=tests/golden/kept_lib.sh
. "$(dirname "$0")/kept_lib.sh"
for archive in tests/runs/*.tar.xz tests/e2e/advice/*.tar.xz; do tar -C "$work" -xJf "$archive" || exit 3; done
python3 tests/golden/screen.py "$KCHAOS" "$work"/*
