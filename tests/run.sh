#!/bin/sh
# run.sh WHAT... : runs tests; see run.sh --help
exec python3 -B "$(dirname "$0")/support/runner/main.py" "$@"
