#!/bin/bash
# A stored run whose script never reached the cluster, and the language that a run remembers.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

unpack unknown-port
cd "$work" || exit 3
lacks() { [ -s "$2" ] && ! grep -q "$1" "$2"; }

"$KCHAOS" analyse unknown-port | tr -s ' \n' ' ' >said
check "a script that never connected does not fail the run" grep -q 'INCONCLUSIVE minority-kill' said
check "both addresses are named" grep -q 'tried localhost:39101,.*brokers were at 127.0.0.1:29091' said
check "its handling of errors is not blamed" lacks 'handle errors' said
check "a run without a language is English" lacks 'Вердикт' unknown-port/report.md

sed -i 's/^  "format": 1,$/&\n  "language": "ru",/' unknown-port/run.json
"$KCHAOS" analyse -q unknown-port >said
"$KCHAOS" report unknown-port -o later.md
"$KCHAOS" report unknown-port --lang en -o english.md
check "the run's page has its language" grep -q '<html lang="ru"' unknown-port/report.html
check "so has its write-up" grep -q 'не подключилась' unknown-port/report.md
check "and a later one" grep -q 'не подключилась' later.md
check "unless --lang says otherwise" grep -q 'never reached' english.md
"$KCHAOS" describe unknown-port -o own.svg
"$KCHAOS" describe unknown-port --lang ru -o russian.svg
check "a picture has the run's language, too" cmp -s own.svg russian.svg
