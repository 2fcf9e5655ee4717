#!/bin/bash
# Terminal, page and write-up say the same about every kept run: see agreement.py.
# shellcheck source=tests/replay/kept_lib.sh
. "$(dirname "$0")/kept_lib.sh"
python3 tests/replay/agreement.py
