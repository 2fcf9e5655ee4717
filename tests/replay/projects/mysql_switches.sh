#!/bin/bash
# The script of MySQL and MariaDB knows a read-only server, whether its switches are numbers or words.
# shellcheck disable=SC2317,SC2329 # check and the script call the functions
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
# shellcheck source=/dev/null
. src/application/stores/mysql.sh

# SQLite stands in for the server: it also takes a word for 0.
sql() {
	local query=${1//@@read_only/$read_only}
	python3 -c '
import sqlite3, sys
db = sqlite3.connect(":memory:")
db.create_function("concat", -1, lambda *parts: "".join(map(str, parts)))
db.create_function("connection_id", 0, lambda: 7)
print(*db.execute(sys.argv[1]).fetchone())' "${query//@@global.$key/$other}"
}

key=tx_read_only
while read -r read_only other refuses; do
	check "read_only $read_only, $key $other" test "$(look)" = "refuses=$refuses saved=7"
done <<'ROWS'
0 0 0
1 0 1
0 1 1
'OFF' 0 0
'ON' 0 1
'NO_LOCK_NO_ADMIN' 0 1
ROWS
other="'ON'"
check "a word confirms the fault" confirm
exit $bad
