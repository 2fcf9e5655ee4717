#!/bin/bash
# The user's own data: a run leaves every byte of it, and with the data in place it takes writes afterwards.
# PARTS, with commas: guards, stored, or a `kchaos check` as MODE:SIGNAL:ACTION, which gets the signal during that
# action; MODE alone runs to its end.
# Covers: src/runner/cluster/own_data src/runner/cluster/storage src/runner/fault/stored src/compose/nodes/data_store
# Covers: src/application/fault/poison src/runner/admin/write_record
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

export THEIRS=theirs-$$
readonly postgres=kchaos/test-postgres:1 volumes=("$THEIRS"-{kafka,db}-{external,named})
"$top/tests/data/applications/databases.sh" postgres || exit 3
mkdir "$work/project" && cd "$work/project" || exit 3

# in_storage SCRIPT : as root, with all of the user's storage below /all and /var/lib
in_storage() {
	local volume mounts=(-v "$PWD/data:/all/folders" --volumes-from "$THEIRS-kafka" --volumes-from "$THEIRS-db")
	for volume in "${volumes[@]}"; do mounts+=(-v "$volume:/all/$volume"); done
	docker run --rm --network none "${mounts[@]}" "$postgres" bash -O globstar -O dotglob -c "$1"
}

remove_theirs() {
	"$KCHAOS" down --force "$project"
	docker rm -f "$THEIRS-server"
	in_storage 'rm -rf /all/folders/*'
	docker rm -fv "$THEIRS-kafka" "$THEIRS-db"
	docker volume rm "${volumes[@]}"
} >/dev/null 2>&1
trap 'remove_theirs; end' EXIT

# Names, owners, modes, times and contents.
# shellcheck disable=SC2016 # for the shell in the container
fingerprint() {
	in_storage 'set -- /all/*/** /var/lib/{kafka,postgresql}/data/**; stat -c "%n %u %g %a %s %y" "$@"
		for file; do [ ! -f "$file" ] || files+=("$file"); done; cksum "${files[@]}"'
}
is_untouched() { [ "$(wc -l <"$work/before")" -gt 5000 ] && fingerprint | diff "$work/before" - | sed -n '1,10s/^/# /p'; }
says() { tr -s '\n ' ' ' <"$work/$1.err" | grep -E -- "$2" >/dev/null; }
up() { "$KCHAOS" up compose.yaml --project "$project" --data in-place >"$work/up.out" 2>"$work/up.err" || is 1 0 up; }
down() { "$KCHAOS" down -q "$project"; }

sql() {
	for _ in $(seq 100); do
		if docker exec "$1" pg_isready -q -h 127.0.0.1; then break; fi
		sleep 0.2
	done
	docker exec "$1" psql -qAt -v ON_ERROR_STOP=1 -U postgres -c "$2"
}

takes_writes() {
	local n
	for n in 1 2 3 4 5; do
		sql "$project-db$n-1" 'create table if not exists mine (n int); insert into mine values (1)' 2>/dev/null || return
	done
	echo hello | docker exec -i "$project-kafka1-1" /opt/kafka/bin/kafka-console-producer.sh --sync \
		--bootstrap-server kafka1:9092 --topic billed >/dev/null 2>&1
}
takes_writes_again() {
	up && takes_writes
	local status=$?
	down && return $status
}

# start NAME ARGS... : kchaos in the background, as `begin` does
start() {
	name=$1
	env --default-signal=INT "$KCHAOS" "${@:2}" --in-place results --project "$project" -o "$work/$name" >"$work/$name.out" 2>"$work/$name.err" </dev/null &
	pid=$!
}

# end_by SIGNAL ACTION
end_by() {
	check "$name: '$2' takes effect" await "$2" 1 effective
	kill "-$1" "$pid"
	wait "$pid" 2>/dev/null
	watchdog_ends
}

part_check() {
	local mode signal action options=()
	IFS=: read -r mode signal action <<<"$1"
	[ "$mode" = copy ] || options=(--data "$mode")
	fingerprint >"$work/before"
	rm -f results/found
	start "${1//:/-}" check --profile application --topic orders --body 'order {id}' --arrives topic:billed "${options[@]}"
	if [ -n "$signal" ]; then
		end_by "$signal" "$action"
	else
		wait "$pid"
		check "$name: it ends with a verdict" test $? -le 1
		check "$name: a service that has ended is not paused" grep -q 'migrate has ended' <<<"$(step pause 1 'done')"
		check "$name: no poison record is in the user's brokers" in_storage '! grep -rq kchaos-poison /all /var/lib/kafka'
		if [ "$mode" = copy ]; then
			check "$name: the copy was poisoned" test -n "$(step poison 1 'done')"
		else
			check "$name: poison is left out" says "$name" "left out: Kafka works on your own data"
		fi
	fi
	check "$name: nothing is left" is_gone
	if [ "$mode" != copy ]; then
		check "$name: databases and topic take writes" takes_writes_again
		return
	fi
	check "$name: every byte is as before" is_untouched
	check "$name: one line says what was done" says "$name" \
		'your data: the run works on copies of ./data/kafka-folder \(kafka1\).*, ./data \(migrate\).*; used in place: ./results \(migrate\) '
	check "$name: the copies have the content, and results arrive" test "$(xargs <results/found)" = "db1 db2 db3 db5"
}

is_gone() {
	[ -z "$(for kind in 'ps -a' 'network ls' 'volume ls'; do
		# shellcheck disable=SC2086 # two words
		docker $kind -q --filter "label=io.kchaos.project=$project"
	done)" ]
}

# refuses CODE ARGS...
refuses() { ! "$KCHAOS" "${@:2}" --project "$project" >/dev/null 2>"$work/refused.err" && says refused "$1"; }

part_guards() {
	local n
	up
	for n in 1 2 3 4 5; do check "wipe-disk refuses kafka$n" refuses 'not touched.*K610' 'do' wipe-disk "kafka$n"; done
	check "a secret does not stop 'do'" "$KCHAOS" 'do' -q fail-database db1 --for 1h --project "$project"
	check "nor 'status'" "$KCHAOS" status --json "$project" >"$work/status"
	tail -n 1 "$work/status"
	check "nor 'heal'" "$KCHAOS" heal -q "$project"
	down

	docker run -d --name "$THEIRS-server" --network none -v "$PWD/data/db-folder:/var/lib/postgresql/data" "$postgres" >/dev/null
	check "the user's server runs" sql "$THEIRS-server" 'insert into mine values (2)'
	check "data in use is refused in place" refuses "running container '$THEIRS-server'.*K563" run faults.yaml --data in-place
	start beside run faults.yaml
	await fail-database 1 effective
	check "a run beside it has an empty volume" says beside "empty volumes instead of ./data/db-folder \(db1, in use by container $THEIRS-server\)"
	check "only that database is empty" test "$(xargs <results/found)" = "db2 db3 db5"
	check "the user's server takes writes meanwhile" sql "$THEIRS-server" 'insert into mine values (2)'
	end_by INT fail-database
	docker kill "$THEIRS-server" >/dev/null && docker start "$THEIRS-server" >/dev/null
	check "and has its rows after a crash" test "$(sql "$THEIRS-server" 'select count(*) from mine where n = 2')" = 2
	docker stop "$THEIRS-server" >/dev/null

	if in_storage 'fallocate -l 4100M /all/folders/kafka-folder/large'; then
		check "data beyond the limit is refused" refuses 'more than 4 GiB.*--data empty.*K564' run faults.yaml
	else
		skip "data beyond the limit is refused" "no room for a large file"
	fi
	in_storage 'rm -f /all/folders/kafka-folder/large'
	check "nothing is left" is_gone
}

part_stored() {
	local signal
	for signal in INT KILL; do
		start "stored-$signal" run faults.yaml --data in-place
		end_by "$signal" pause
		check "$name: nothing is left" is_gone
		check "$name: databases and topic take writes" takes_writes_again
	done

	start orphan run faults.yaml --data in-place
	await pause 1 effective
	kill -KILL "$(watchdog_of "$pid")"
	end_by KILL pause
	docker rm -f "$project-db2-1" >/dev/null
	docker kill "$project-db3-1" >/dev/null
	down 2>"$work/down.err"
	up
	check "a removed database gets a command that repairs it" docker exec "$project-db2-1" sh -c \
		"$(tr -s '\n ' ' ' <"$work/down.err" | sed -n "s/.*and run: \(psql.*()'\).*/\1/p") -qo /dev/null"
	check "'down' has reverted the rest" takes_writes
	down
}

cp "$here/own_data.compose.yaml" compose.yaml
echo example >password.txt
cat >faults.yaml <<'EOF'
name: faults
cluster: {compose: compose.yaml}
topics: {billed: {partitions: 1, replication: 3}}
workloads: {producer: {produce: billed, rate: 10/s, late_after: 10s}}
phases:
  - name: faults
    do:
      - refuse-writes: {topic: billed, for: 1m}
      - fail-database: {service: [db1, db2, db3, db4, db5], for: 1m}
      - pause: [db1, kafka1, kafka2]
    for: 1m
EOF
mkdir -m 777 results data data/ssd data/{kafka,db}-{folder,device}
{
	docker create --name "$THEIRS-kafka" -v /var/lib/kafka/data "$postgres"
	docker create --name "$THEIRS-db" -v /var/lib/postgresql/data "$postgres"
	docker run --rm --network none --volumes-from "$THEIRS-kafka" "$postgres" sh -c 'cd /var/lib/kafka/data; chmod 777 .'
	docker volume create "$THEIRS-kafka-external"
	docker volume create "$THEIRS-db-external"
} >/dev/null
up
docker exec "$project-db1-1" chown postgres /mnt/ssd
sql "$project-db1-1" "create tablespace ssd location '/mnt/ssd'"
check "a table is in a folder of its own" sql "$project-db1-1" 'create table fast (n int) tablespace ssd'
check "the project gets the user's data" takes_writes
down
check "'down' keeps volumes with a fixed name" docker volume inspect -f '# {{.Name}}' "$THEIRS"-{kafka,db}-named

IFS=, read -ra parts <<<"${PARTS:-guards,stored,copy}"
for part in "${parts[@]}"; do
	case $part in
	guards | stored) "part_$part" ;;
	*) part_check "$part" ;;
	esac
done
