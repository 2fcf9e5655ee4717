#!/bin/bash
# In a kept run, more damage, other names or less evidence turn no FAIL into a PASS that claims to cover it.
# First: it analyses some runs many times.
# shellcheck source=tests/replay/kept_lib.sh
. "$(dirname "$0")/kept_lib.sh"
PYTHONPATH=tests/generated/random python3 -B tests/replay/more_damage.py
