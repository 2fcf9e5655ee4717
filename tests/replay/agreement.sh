#!/bin/bash
# Terminal, page and write-up say the same about every kept run (tests/data/runs): see agreement.py.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 3
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
for archive in tests/data/runs/*.tar.xz; do tar -C "$work" -xJf "$archive" || exit 3; done
python3 -B tests/replay/agreement.py "${KCHAOS:-build/release/kchaos}" "$work"/*
