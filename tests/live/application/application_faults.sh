#!/bin/bash
# The faults of an application, as its clients see them: refused writes, databases, restarts, and lost responses on a
# kernel that cannot destroy sockets.
# Covers: src/runner/fault/refuse_writes src/application/fault/fail_database src/application/fault/restart_application src/runner/fault/net_reset src/runner/admin/group_eviction
# Covers: src/application/stores/ src/docker/exec
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

programs=$top/tests/data/applications
libraries=$("$programs/libraries.sh") && "$programs/image.sh" && "$programs/databases.sh" || exit 1
tools=$("$top/compose/image/helper.sh" --print) || exit 1
seen=$work/seen
mkdir -m 777 "$seen"
chmod 755 "$work"
cp "$here/application_faults.py" "$work/clients.py"
echo 'create table t (n int);' >"$work/init.sql"
echo very-secret-word >"$work/password"

# Without CONFIG_INET_DIAG_DESTROY, `ss -K` does nothing. The image has no label, so that no other run finds it.
cat >"$work/ss" <<'SH'
#!/bin/sh
case $1 in -*K*) ;; *) exec /bin/ss "$@" ;; esac
SH
chmod +x "$work/ss"
trap 'docker rmi -f "$project-helper" >/dev/null; end' EXIT
container=$(docker create "$tools" true)
docker cp "$work/ss" "$container:/ss"
docker export "$container" | docker import -c 'ENV PATH=/:/usr/sbin:/usr/bin:/sbin:/bin' - "$project-helper" >/dev/null
docker rm "$container" >/dev/null

cat >"$work/writers.sh" <<'SH'
repeat() { while echo "$1"; do sleep 0.1; done; }
until [ -e /seen/go ]; do sleep 0.2; done
if command -v psql; then
	repeat "insert into t values (1) returning 'ok';" | psql -Atq -h postgres -U shop >/seen/postgres 2>&1 &
	repeat 'begin read write; insert into t values (1); commit;' | psql -q -h insistent -U shop &
	while sleep 1; do echo 'begin read write; insert into t values (1); commit;'; done | psql -q -h slow -U shop &
else
	repeat "insert into t values (1) returning 'ok';" | mariadb -Nnf -h mariadb -u shop shop >/seen/mariadb.shop 2>&1 &
	while sleep 0.3; do
		repeat "insert into t values (1) returning 'ok';" | mariadb -Nn -h mariadb -u root shop
	done >/seen/mariadb.root 2>&1 &
fi
wait
SH
cat "$top/compose/combined-3.yaml" - >"$work/compose.yaml" <<YAML
  app: &program
    image: kchaos/test-programs:1
    command: python3 /work/clients.py app /seen
    stop_grace_period: 0s
    volumes: [".:/work:ro", "./seen:/seen", "$libraries:/libraries:ro"]
    environment: {KCHAOS_BOOTSTRAP: "kafka1:19092,kafka2:19092", PGPASSWORD: very-secret-word, MYSQL_PWD: very-secret-word}
  spared: {<<: *program, command: python3 /work/clients.py spared /seen}
  postgres-writers: {<<: *program, image: "kchaos/test-postgres:1", command: sh /work/writers.sh}
  mariadb-writers: {<<: *program, image: "kchaos/test-mariadb:1", command: sh /work/writers.sh}
  postgres: &database
    image: kchaos/test-postgres:1
    volumes: ["./init.sql:/docker-entrypoint-initdb.d/init.sql:ro", "./password:/password:ro"]
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: very-secret-word}
  insistent: *database
  slow: *database
  mariadb:
    <<: *database
    image: kchaos/test-mariadb:1
    environment: {MYSQL_ROOT_PASSWORD_FILE: /password, MYSQL_DATABASE: shop, MYSQL_USER: shop, MYSQL_PASSWORD: very-secret-word}
  cache: {image: "$tools", command: [sleep, "600"], stop_signal: SIGKILL}
YAML
# assigned N : a command that waits until the consumers have partitions after their N-th start
assigned() { echo "cd $seen; until ls" {app.{classic,static,newer},host.classic}."$1" ">/dev/null 2>&1; do sleep 0.1; done"; }
cat >"$work/faults.yaml" <<YAML
name: faults
cluster: {compose: compose.yaml, in_place: [seen]}
capture: true
topics: {a: &topic {partitions: 3, replication: 3}, b: *topic, c: *topic, d: *topic, e: *topic}
workloads:
  host: {program: "PYTHONPATH=$libraries/python python3 $work/clients.py host $seen"}
phases:
  - {name: start, do: [command: {run: "touch $seen/go; $(assigned 1)"}], for: 1s}
  - name: errors
    do: [refuse-writes, fail-database: "postgres, insistent, slow, mariadb, cache"]
    for: 7s
    expect: [isr: {topic: a, full: true}]
  - name: lost responses
    do:
      - lose-responses: kafka1
      - command: {run: "cd $seen; until ls app.waiting spared.waiting host.waiting >/dev/null 2>&1; do sleep 0.1; done", timeout: 25s}
    for: 4s
  - name: hang
    do:
      - restart-application: {hang: 2s, evict: true, except: spared}
      - command: {run: "$(assigned 2)", timeout: 25s}
    for: 1s
  - name: a broker is down
    do:
      - stop: kafka3
      - restart-application: {evict: true, except: spared}
    settle: false
    for: 1s
expect: [exited: 0]
YAML

KCHAOS_HELPER_IMAGE=$project-helper run faults "$work/faults.yaml"
witness faults "$seen"
same() { [ "$1" = "$2" ] || { echo "# $1" && false; }; }
course() { sed -nE 's/.*read.only.*/refused/I; /^(ok|refused)$/p' "$seen/$1" | uniq | xargs; }
events() { grep "\"kind\":\"$1\",\"step\":\"effective\"" "$work/faults/events.jsonl" | grep -c "$2"; }

check "the run passes" is "$rc" 0 faults
for writer in app.a app.e postgres mariadb.root mariadb.shop; do
	check "$writer: writes fail, and work again" same "$(course $writer)" "ok refused ok"
done
check "a database whose clients override read-only is stopped" same "$(events fail-database 'stopped: making it')" 1
check "slow writers that override it are noticed, and no others" same "$(grep '"bypassed"' "$work/faults/events.jsonl" | grep -oE '[a-z]+.? was written to' | cut -c1-4)" slow
check "another service is stopped" same "$(events fail-database 'stopped: it is no')" 1
check "the password is written nowhere" test -z "$(grep -rl very-secret-word "$work/faults" "$work/faults.out")"
check "waiting clients are reset, and get no response" same "$(cat "$seen"/*.waiting | xargs)" "reset reset reset"
check "the capture misses nothing by that" same "$(grep -c 'not observed:' "$work/faults.out")" 0
for removed in 'classic: 2' 'static: 1' 'newer: 1'; do
	check "both restarts evict from group $removed" same "$(events restart-application "group $removed member")" 2
done
check "the exception keeps running, and its partitions" same "$(cat "$seen/spared.life")" started
check "nothing of it is left" nothing_left
