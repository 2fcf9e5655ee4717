#!/bin/bash
# The Russian page and write-up of every kept run (tests/runs) have no English: see russian.py.
# shellcheck source=tests/golden/kept_lib.sh
. "$(dirname "$0")/kept_lib.sh"
for archive in tests/runs/*.tar.xz; do tar -C "$work" -xJf "$archive" || exit 3; done
python3 -B tests/golden/russian.py "$KCHAOS" "$work"/*
