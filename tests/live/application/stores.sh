#!/bin/bash
# On PostgreSQL and MariaDB: large tables, binary UUIDs and unusual logins are read, each reader and branch is judged by
# itself, and a PASS names what it does not cover. The workers' logs are the truth. CASES chooses some.
# Covers: src/application/fault/expire_sessions src/application/fault/hang_kill src/application/arrival/table_ src/application/arrival/stage_roles src/application/run/run_tables src/application/stores/ tests/data/applications/stores/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/application/frameworks_lib.sh
. "$here/frameworks_lib.sh"
# shellcheck source=tests/live/application/stores_lib.sh
. "$here/stores_lib.sh"

kept_name() { echo "stores-$1"; }

check_stores() { record "$name" check_project "$name" --compose kafka.yaml --compose services.yaml --body '{uuid}' "$@"; }
fail_databases() { run "$name" "$work/$name-project/databases.yaml"; }

problems() { field "$name" '" ".join(sorted({c["name"] + ":" + p["kind"] for c in r["application"]["clients"] for p in c["problems"] if p["risk"] == '"$1"'}))'; }
says() { grep -qE -- "$1" <(tr -s ' \n' ' ' <"$work/$name.out") || is 1 0 "$name"; }
given_up() { grep -ho "gave up $1 .*" "$work/$name"/logs/{first,second}.log | sort -u | wc -l; }

loses_as_logged() {
	local lost
	lost=$(field "$name" "[s['lost'] for s in r['arrivals'][0]['stages'] if s['name'] == 'table $1'][0]")
	echo "# $1: $lost lost, $(given_up "$1") logged"
	[ "$lost" -gt 0 ] && [ "$lost" = "$(given_up "$1")" ] && says "\\(table $1\\)"
}

second_group() {
	INVOICES=80000 live prepare_stores "$name" 'worker.py billing retry invoices' 'worker.py shipping drop отправки'
	check_stores --topic orders
	check "the second of two groups that drops records fails" is $rc 1 "$name"
	check "it alone is blamed: $(problems False)" test "$(problems False)" = second:skipped-after-error
	check "for what it has logged" loses_as_logged отправки
	check "both groups are checked" test "$(field "$name" '[x["state"] for x in r["coverage"] if x["kind"] == "group"]')" = "['checked', 'checked']"
	live check "the path has writers and roles" grep -q 'first → table invoices (keeps); topic orders → second → table отправки (keeps)' "$work/$name.err"
	live check "the saved scenario is valid" "$KCHAOS" validate -q "$work/$name-project/kchaos-check.yaml"
}

branches() {
	local table
	INVOICES=80000 EVENTS=12000 SHIPMENTS=25000 LETTERS=25000 live prepare_stores "$name" \
		'worker.py billing drop invoices documents events' 'worker.py shipping drop отправки letters'
	fail_databases
	check "readers that drop records fail, whatever their tables are like" is $rc 1 "$name"
	for table in invoices documents events отправки letters; do check "$table is counted by itself" loses_as_logged $table; done
	check "a request counts once" says "FAIL $(grep -h 'gave up' "$work/$name"/logs/{first,second}.log | awk '{ print $NF }' | sort -u | wc -l) of"
}

unseen_reader() {
	live prepare_stores "$name" 'worker.py billing retry invoices totals' 'worker.py audit drop nothing'
	fail_databases
	check "a reader without results makes the run inconclusive" is $rc 4 "$name"
	check "the verdict names it, and the way out" says 'INCONCLUSIVE the results of group audit were not found.*--arrives topic:orders'
	check "the other reader does not vouch for it" says 'skipped after errors \(for second\)'
}

dead_letters() {
	live prepare_stores "$name" 'worker.py billing set-aside invoices' 'worker.py alerts drop nothing'
	live sed -i 's/^    find_path:/    dead_letters: [topic: orders-failed, topic: never-made]\n&/' "$work/$name-project/databases.yaml"
	fail_databases
	check "dead letters that the scenario names pass" is $rc 0 "$name"
	check "and are counted" says " $(given_up invoices) set aside in orders-failed"
	check "the capture has seen the poison record go there" python3 -c \
		'import sys; sys.exit(not any(flags & 4 for flags in open(sys.argv[1], "rb").read()[75::76]))' "$work/$name/capture/writes"
}

emptied() {
	live prepare_stores "$name" 'worker.py billing retry invoices' 'worker.py shipping retry отправки' RANDOM_ROOT=yes FORGETS=/var/lib/mysql
	check_stores --topic orders
	check "a database that comes back empty fails" is $rc 1 "$name"
	check "it is blamed, and not its client: $(problems False)" test "$(problems False)" = mariadb:emptied-store
	check "with the fault that emptied it" says "lost in 'database( mariadb)? fails' not"
}

two_records() {
	live prepare_stores "$name" 'api.py twice' 'worker.py billing retry invoices'
	check_stores --url http://first:8080/ --skip database,poison
	check "two careless records for each request fail" is $rc 1 "$name"
	check "identical copies are a warning" grep -q first:identical-copies <(problems True)
	check "the findings count requests, and add up" test "$(field "$name" 'r["arrivals"][0]["lost"]')" = \
		"$(field "$name" 'sum(p["count"] for c in r["application"]["clients"] for p in c["problems"] if p["kind"] in ("acks-1", "unchecked-send"))')"
	check "no record counts beside its request" says 'FAIL [0-9]+ of [0-9]+ accepted requests lost ✗'
	check "the fix is to wait for the result" says 'Fix: report success only after the result'
	live check "the path has the copies" grep -q 'topic orders ×2' "$work/$name.err"
}

replayed() {
	live prepare_stores "$name" 'worker.py billing retry invoices' 'worker.py shipping retry отправки letters'
	live replay_instead "$work/$name-project/databases.yaml"
	fail_databases
	check "a letter for each delivery fails" is $rc 1 "$name"
	check "its writer alone is blamed: $(problems False)" test "$(problems False)" = second:not-idempotent
	check "the replay adds no duplicates" test "$(field "$name" 'r["arrivals"][0]["duplicated"]')" = 0
}

sessions() {
	live prepare_stores "$name" 'worker.py billing commit-low letters' 'worker.py shipping hang invoices'
	live expire_instead "$work/$name-project/databases.yaml"
	fail_databases
	check "a reader that hangs after a refused commit fails, although a restart follows" is $rc 1 "$name"
	check "each has its finding: $(problems False)" test "$(problems False)" = "first:processed-twice second:never-back"
	check "the hang is dated, and its error quoted" says "since [^;]* in 'sessions expire'.*Log: the commit failed"
	check "a commit that is one too low is a cause of its own" test "$(problems True)" = first:commit-too-low
	check "which explains the duplicates" says 'Seen: its commits are one too low'
	check "and is no lag" test "$(field "$name" '[g["end_lag"] for g in r["watched"] if g["name"] == "billing"]')" = "[0]"
}

held() {
	live prepare_stores "$name" 'api.py late' 'worker.py billing retry invoices clean-up'
	live request_instead "$work/$name-project/databases.yaml"
	fail_databases
	check "ids that wait in the writer, and rows that a job deletes, are not lost" is $rc 4 "$name"
	check "none is counted" test "$(field "$name" 'r["arrivals"][0]["lost"]')" = 0
	check "although the topic lacks three, and the table more" test "$(field "$name" \
		'[min(a["accepted"] - s["found"], 4) for a in r["arrivals"] for s in a["stages"]]')" = "[3, 4]"
	check "the verdict names the table, and the way out" says 'INCONCLUSIVE table invoices lacks early ids.*role: keeps'
}

commit_first() {
	live prepare_stores "$name" 'worker.py billing commit-first invoices' 'worker.py shipping commit-first parcels'
	live kill_instead "$work/$name-project/databases.yaml" 'hang: 1500ms'
	fail_databases
	check "readers that commit each record before their work fail" is $rc 1 "$name"
	check "whether they write to a table or a topic: $(problems False)" test "$(problems False)" = "first:early-commit second:early-commit"
}

commit_last() {
	live prepare_stores "$name" 'worker.py billing commit-last invoices' 'worker.py shipping commit-last parcels'
	live kill_instead "$work/$name-project/databases.yaml" 'backlog: true' 'hang: 1500ms'
	fail_databases
	check "readers that commit each record after their work pass" is $rc 0 "$name"
	check "and that order was tried in both" test "$(field "$name" '[x["state"] for x in r["coverage"] if x["name"] == "early-commit"]')" = "['checked']"
}

prepare_tls() {
	local login='"security.protocol": "SASL_SSL", "sasl.mechanism": "PLAIN", "sasl.username": "alice", "sasl.password": "alice-secret"'
	prepare_stores "$name" 'api.py careful' 'worker.py billing retry invoices' \
		"KAFKA={\"bootstrap.servers\": \"kafka1,kafka2,kafka3\", $login, \"ssl.ca.location\": \"/app/security/ca.pem\", \"ssl.endpoint.identification.algorithm\": \"none\"}"
	cp -R "$top/tests/data/security" "$here/../start/secured-start.sh" "$work/$name-project"
	sed 's,\.\./\.\./data/,./,; s/^  TZ: UTC/  KAFKA_DEFAULT_REPLICATION_FACTOR: 3\n  KAFKA_MIN_INSYNC_REPLICAS: 2/' \
		"$here/../start/secured.yaml" >"$work/$name-project/kafka.yaml"
}

tls() {
	live prepare_tls
	check_stores --url http://first:8080/
	check "with TLS, ids alone give a pass" is $rc 0 "$name"
	check "which names what TLS hides" says 'PASS .*recovered.* had nothing to judge.*not checked: .*TLS traffic'
}

cases=${CASES:-second-group,branches,unseen-reader,dead-letters,emptied,two-records,sessions,held,commit-first,commit-last,tls}
for name in ${cases//,/ }; do
	"${name//-/_}"
	live check "$name: nothing is left" nothing_left
done
