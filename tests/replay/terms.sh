#!/bin/bash
# `kchaos explain` knows every term that kchaos prints: see terms.py.
# shellcheck source=tests/replay/kept_lib.sh
. "$(dirname "$0")/kept_lib.sh"
for archive in tests/data/runs/*.tar.xz; do tar -C "$work" -xJf "$archive" || exit 3; done
python3 -B tests/replay/terms.py "$KCHAOS" "$work"/*
