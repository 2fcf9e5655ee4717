#!/bin/bash
# MySQL's data from a disk that ignores letter case is left out, other data is copied, and no original changes.
# Covers: src/runner/cluster/own_data_copy src/runner/cluster/own_data_fill
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

tools=$("$top/compose/image/helper.sh" --print) || exit 1
printf 'include: [%s]\nservices:\n' "$top/compose/combined-1.yaml" >"$work/compose.yaml"
for n in 1 2; do
	mkdir "$work/db$n"
	printf '\0IS_VERSION=80030;LCTN=%s;\0' "$n" | tee "$work/db$n/mysql.ibd" >"$work/db$n/ibdata1"
	echo "  db$n: {image: '$tools', init: true, entrypoint: [sleep, '600'], volumes: ['./db$n:/var/lib/mysql']}" >>"$work/compose.yaml"
done
before=$(cksum "$work"/db?/*)
cat >"$work/case.yaml" <<YAML
name: case
cluster: {compose: compose.yaml}
topics: {t: {partitions: 1, replication: 1}}
workloads: {w: {produce: t}}
phases: [{name: up, for: 1s}]
expect: [exited: 0]
YAML

run case --keep "$work/case.yaml"
check "the run passes" is "$rc" 0 case
check "data that works anywhere is copied" docker exec "$project-db1-1" test -f /var/lib/mysql/mysql.ibd
check "the other is not" docker exec "$project-db2-1" test ! -e /var/lib/mysql/ibdata1
check "the line says why" grep -q 'ignores' "$work/case.out" "$work/case.err"
check "the originals are as they were" test "$(cksum "$work"/db?/*)" = "$before"
