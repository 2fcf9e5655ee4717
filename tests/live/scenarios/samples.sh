#!/bin/bash
# The samples of README.md and docs/ that need a cluster, in the order of their page, compared by their words: see
# tests/replay/manual/samples.py.
# Covers: docs/guides/restarts.md docs/guides/troubleshooting.md docs/guides/own-tests.md src/cli/commands/cmd_doctor
# Covers: src/runner/cluster/checkup
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
cd "$top" || exit 3
compose/host/packages.sh witness || exit 3
project=tutorial # of docs/guides/restarts.md; taken down at the end if a sample did not
PYTHONPATH=$top/tests/replay/lib python3 tests/replay/manual/samples.py --live "$KCHAOS" README.md docs/{getting-started,guides,reference,explanation,internals}/*.md || failed=1
check "nothing of them is left" nothing_left
