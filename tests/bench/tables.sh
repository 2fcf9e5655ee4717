#!/bin/bash
# The time that a table of 1 GiB in PostgreSQL, and another one in MariaDB, add to the steps of `kchaos check` that read
# tables. The ids are in an indexed column; with SCAN=1 inside JSON and text without an index, which has no limit.
# DIVIDE makes the tables smaller.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
# shellcheck source=tests/bench/ratios.sh
. "$here/ratios.sh"
# shellcheck source=tests/live/application/stores_lib.sh
. "$top/tests/live/application/stores_lib.sh"

# seconds NAME KIB : from the first phase to the last reading
seconds() {
	if [ "${SCAN:-}" ]; then
		EVENTS=$2 LETTERS=$2 prepare_stores "$1" 'worker.py billing retry events' 'worker.py shipping retry letters' >&2
	else
		INVOICES=$2 SHIPMENTS=$2 prepare_stores "$1" 'worker.py billing retry invoices' 'worker.py shipping retry отправки' >&2
	fi
	run_live "$1" --complete "$work/$1-project/databases.yaml"
	is $? 0 "$1" >&2 || return
	field "$1" "round(($(sed -n 's/^{"t":\([0-9]*\),.*tables_listed.*/\1/p' "$work/$1/events.jsonl" | tail -n 1) - r['begin_ns']) / 1e9, 1)"
}

small=$(seconds small 1) && large=$(seconds large $((1000000 / ${DIVIDE:-1}))) || exit 3
echo "tables: $large s with two large ones, $small s with small ones"
[ "${SCAN:-}" ] || judge "large tables, in s" "small ones" 1.4 <(echo "$large $small")
