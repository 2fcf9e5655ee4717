#!/bin/bash
# The last screen of every kept run on a terminal of 80 columns and 24 lines: see screen.py.
# shellcheck source=tests/replay/kept_lib.sh
. "$(dirname "$0")/kept_lib.sh"
for archive in tests/data/runs/*.tar.xz tests/data/runs/advice/*.tar.xz; do tar -C "$work" -xJf "$archive" || exit 3; done
python3 tests/replay/screen.py "$KCHAOS" "$work"/*
