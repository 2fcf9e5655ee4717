#!/bin/bash
# The Russian page and write-up of every kept run (tests/data/runs) have no English: see russian.py.
# shellcheck source=tests/replay/kept_lib.sh
. "$(dirname "$0")/kept_lib.sh"
for archive in tests/data/runs/*.tar.xz; do tar -C "$work" -xJf "$archive" || exit 3; done
python3 -B tests/replay/russian.py "$KCHAOS" "$work"/*
