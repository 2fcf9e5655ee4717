#!/bin/bash
# `kchaos check` on five applications that keep the defaults of their frameworks: each bug is named, and each correct
# version passes. APPS and VARIANTS choose some. Needs Maven, a JDK and Go.
# Covers: src/application/cli/cmd_check src/application/cli/check_text tests/data/applications/frameworks/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/application/frameworks_lib.sh
. "$here/frameworks_lib.sh"
live "$top/compose/image/helper.sh" || exit 3

kept_name() { echo "$1"; }

for app in ${APPS:-spring streams fastapi kafka-go kafkajs}; do
	if is_live && [ "$app" = kafka-go ] && ! command -v go >/dev/null; then
		skip "$app" "Go is not installed"
		continue
	fi
	for variant in ${VARIANTS:-bugs correct}; do
		name=$app-$variant
		record "$name" check_framework "$app" "$variant"
		if [ "$variant" = bugs ]; then check "$name: it fails" is $rc 1 "$name"; else check "$name: it passes" is $rc 0 "$name"; fi
		python3 "$frameworks/judge.py" "$app" "$variant" "$work/$name/results.json" || failed=1
		if is_live; then echo "# $name: $(seconds_since "$name" 'r["phases"][0]["begin_ns"]') s from the first phase to the exit"; fi
		live check "$name: nothing is left" nothing_left
	done
done
