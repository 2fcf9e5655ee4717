#!/bin/bash
# The time of bench_ids.c, beside that of reference.py. No cluster is started.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
# shellcheck source=tests/bench/ratios.sh
. "$here/ratios.sh"

ids_seconds() {
	local line status
	line=$("${BUILD:-$top/build/release}/bench_ids")
	status=$?
	echo "$line" >&2
	[ $status = 0 ] && sed -nE 's/.* stages: ([0-9.]+) s.*/\1/p' <<<"$line"
}

judge_cpu "a million ids" 4 ids_seconds
