#!/bin/bash
# `kchaos explain` knows every term that kchaos prints: see terms.py.
# shellcheck source=tests/replay/kept_lib.sh
. "$(dirname "$0")/kept_lib.sh"
python3 tests/replay/terms.py
