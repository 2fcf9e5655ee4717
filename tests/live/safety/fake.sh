#!/bin/bash
# The long form of what the unit tests do on a cluster in memory: every action there is, with each call
# of the engine failing or lying in turn; and SIGKILL at KILLS random moments (default 100).
# CALLS chooses a half of the calls: even or odd.
# Covers: src/runner/fault/undo src/runner/fault/journal src/runner/fault/heal
set -uo pipefail
cd "$(dirname "$0")/../../.." || exit 3
unit=${BUILD:-build/release}/unit
export KCHAOS_TORTURE_CALLS=${CALLS:-even} KCHAOS_KILLS=${KILLS:-100}

for suite in runner/fault/module_torture runner/fault/module_torture_kill; do
	out=$(CK_RUN_SUITE=$suite "$unit" 2>/dev/null)
	rc=$?
	echo "$out" | sed -n 's/^torture: /# /p'
	[ "$rc" = 0 ] || echo "$out" | grep -v '^torture: ' | tail -n 20 | sed 's/^/# /'
	if [ "$rc" = 0 ]; then echo "ok - $suite: nothing is left"; else echo "not ok - $suite" && failed=1; fi
done
exit "${failed:-0}"
