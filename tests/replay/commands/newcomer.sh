#!/bin/bash
# What a newcomer types: guessed words, `homework` for their cluster, their scripts, and `validate` instead of `run`.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

cd "$work" || exit 3
cp "$top"/tests/data/applications/student/*.py .
"$KCHAOS" init -q
says() { # PATTERN ARGS...
	"$KCHAOS" "${@:2}" >said 2>&1
	grep -qE -- "$1" said || { sed 's/^/# /' said && false; }
}
errors() { grep -c '^guess.yaml:.* error: ' said; }

# ---- wrong guesses ----

guess() { # ACTIONS [EXPECTATIONS [WORKLOAD]]
	printf '%s\n' 'name: guess' 'cluster: {compose: compose.yaml}' 'topics: {orders: {}}' \
		"workloads: {writer: {${3:-produce: orders}}}" "phases: [{name: a, for: 5s, do: [$1]}]" "expect: [${2:-lost: 0}]" >guess.yaml
}
for pair in latency:delay disk-full:fill-disk freeze:pause sleep:wait run:command bandwidth:rate pod-kill:kill reset_peer:lose-responses; do
	guess "${pair%:*}: kafka1"
	check "${pair%:*} leads to ${pair#*:}" says "did you mean '${pair#*:}'" validate guess.yaml
done
guess "teleport: kafka1"
check "any other word gets the whole list" says 'known: stop, .* storm\)' validate guess.yaml
guess "freeze: kafka1, stop: broker-1, kill: writer" "availability: 99%"
check "an expectation is found by its meaning" says "did you mean 'available'" validate guess.yaml
check "the same pass lists the nodes" grep -q "'broker-1' (the nodes are kafka1, kafka2, kafka3)" said
check "and names kill-client" grep -q 'use kill-client' said
check "with one error for each mistake" test "$(errors)" = 4
guess "kill: kafka1" "outage: {workload: writer, at_most: 5s}" "run: python producer.py"
check "'run' in a workload is 'program'" says "did you mean 'program'" validate guess.yaml
check "and has no follow-up error" test "$(errors)" = 1
guess "kill: controller, start: controller"
check "a start that cannot work is refused" says "write 'start: stopped'" validate guess.yaml

# ---- the cluster ----

fits() { # CLUSTER PATTERN [RESERVATION]
	"$KCHAOS" init -q "$1" --template homework --compose "$top/compose/$1.yaml" && grep -q "$2" "$1/homework.yaml" &&
		says ": ok${3:-}\$" validate "$1/homework.yaml" && says "^homework: ok${3:-}\$" validate homework --compose "$1"
}
check "homework fits three nodes" fits combined-3 'one node of three is left'
check "four" fits combined-4 'two nodes of four are left'
check "five" fits combined-5 'stop: minority'
check "one controller with three brokers" fits dedicated-1c3b 'The only controller is stopped' ', but the cluster has risks'
check "three and three" fits dedicated-3c3b 'three controllers and three brokers'
check "its file for one shape is refused on another" says K250 validate combined-3/homework.yaml --compose combined-4
check "a scenario that cannot fit names one that does" says "scenario 'homework' fits" validate split-brain --compose combined-3
check "also for one node" says "scenario 'one-broker' fits" validate homework --compose combined-1
check "a cluster that is too small gets no plain ok" says 'ok, but a run fails' validate minority-outage --compose combined-1

# ---- scripts ----

scripts=(--program "python3 confluent_producer.py" --program "python3 consumer.py")
check "init quotes its next commands" says "kchaos run 'my work/homework.yaml'" init "my work" --template homework --records 5000 "${scripts[@]}"
for line in 'KAFKA1_PORT: 9092' "topics: \['events'\]" 'role: consumer' 'records: 5000' "dir: '..'"; do
	check "the scenario has $line" grep -q "$line" "my work/homework.yaml"
done
check "kchaos writes to a topic of its own" says 'kchaos-critical_data' explain "my work/homework.yaml"
check "every shipped scenario takes scripts" "$KCHAOS" validate -q "$top"/scenarios/*.yaml "${scripts[@]}"
echo "servers = os.getenv('KAFKA_SERVERS', 'kafka:9092')" >variable.py
"$KCHAOS" init -q variable --program "python3 variable.py"
check "a script's own variable gets the address" grep -q 'export KAFKA_SERVERS=..KCHAOS_BOOTSTRAP' variable/minority-outage.yaml
check "a missing script is refused" says "no script 'nosuch.py'" validate homework --program "python3 nosuch.py"
check "init names the variable of a secret" says 'set KCHAOS_SECRET_PASSWORD' init secret --program "PASSWORD=hunter2secret python3 producer.py"
check "and writes no secret" test -z "$(grep -rl hunter2secret secret)"
check "--records needs a load test" says 'has no load test' validate minority-outage --records 5
sed 's/[$]{KAFKA[0-9]_PORT:-\([0-9]*\)}/\1/; s/"127.0.0.1:/"/' compose.yaml >fixed.yaml
check "an address that the cluster lacks is named" says 'localhost:9092.*K251' validate homework --compose fixed.yaml "${scripts[@]}"
check "ports on all addresses are no news" test -z "$(grep K309 said)"
check "but with --verbose" says K309 validate -v homework --compose fixed.yaml
sends_to() { echo "KafkaProducer(bootstrap_servers='$1').send('ticks', b'x')" >to.py; }
for ports in 39101,39102,39103 29192,29292,29392; do
	sends_to "localhost:${ports//,/,localhost:}"
	"$KCHAOS" init -q "to-$ports" --template homework --program "python3 to.py"
	check "the brokers take $ports" grep -q "KAFKA1_PORT: ${ports%%,*}, .*KAFKA3_PORT: ${ports##*,}" "to-$ports/homework.yaml"
	check "and the scenario is valid" says ': ok$' validate "to-$ports/homework.yaml"
done
check "a controller's port is no broker's" says 'to.py names localhost:29192,.*write 127.0.0.1:29091.*K251' \
	validate homework --compose fixed.yaml --program "python3 to.py"
sends_to kafka1:9092
check "nor is the name of a service" says 'names kafka1:9092.*K251' validate homework --program "python3 to.py"
sends_to localhost:29092
echo "p = KafkaProducer(bootstrap_servers='localhost:7001'); p.send(name(), b'x')" >untold.py
check "a script without a known topic is named" says 'no topic was found in the text of untold.py.*--create-topic' validate homework --program "python3 untold.py"
check "a script that fits gets no warning" test -z "$("$KCHAOS" validate homework --compose fixed.yaml --program "python3 to.py" 2>&1 | grep K251)"
sed -i 's/^workloads:$/&\n  mine: {program: python3 ..\/producer.py}/; s/answer: \[log\]/answer: [errors: mine]/' combined-3/homework.yaml
check "a script on a topic of kchaos is pointed out" says "also writes to topic 'critical_data'" validate combined-3/homework.yaml
check "a question can name it" grep -q ': ok$' said

# ---- which file is meant ----

check "a shipped file is not taken silently" says "there is no 'homework.yaml' here" validate homework.yaml
echo 'services: [' >broken.yaml
check "the last line names the file with the error" says 'error: broken.yaml has 1 error' validate minority-outage --compose broken.yaml
check "a small number in a header is no secret" says '^wrote ' \
	init "$(cp -R "$top/compose/shop" . && echo shop)" --template ci --url http://api:8080/orders --header 'X-Tenant-Id: 7'

# ---- validate instead of run ----

mkdir dry && cd dry || exit 3
export DOCKER_HOST=unix://$work/no-daemon.sock
echo 'cluster: {bootstrap: "127.0.0.1:9"}' >../external.yaml
printf '%s\n' 'name: calm' 'cluster: {compose: compose.yaml}' 'topics: {t: {}}' 'workloads: {w: {produce: t}}' \
	'phases: [{name: a, for: 5s}]' 'expect: [throughput: {workload: w, at_least: 1/s}]' >../calm.yaml
sed 's/compose.yaml/nowhere.yaml/' ../calm.yaml >../elsewhere.yaml
validates() { # CODE PATTERN ARGS...
	"$KCHAOS" validate "${@:3}" >../said 2>&1
	[ $? = "$1" ] && grep -qE -- "$2" ../said && return
	sed 's/^/# /' ../said && false
}
refused_as_by_run() { # PATTERN ARGS...
	"$KCHAOS" run "${@:2}" >../ran 2>&1
	[ $? = 2 ] && validates 2 "$@" && diff <(tail -n 1 ../ran) <(tail -n 1 ../said)
}

mapfile -t options < <("$KCHAOS" run --help | sed -nE '/^with every/q; s/^(  -., |      )(--[a-z-]+)( [A-Z])?.*/\2\3/p' | sed 's/ .$/=x/')
check "run has options" test "${#options[@]}" -ge 30
for option in "${options[@]}"; do
	check "validate takes and lists ${option%=x}" validates 0 "^(  -., |      )${option%=x}( |$)" --help "$option"
done
while read -r pattern line; do
	read -ra words <<<"$line"
	check "validate refuses $line as run does" refused_as_by_run "$pattern" minority-outage "${words[@]}"
done <<'END'
K103 --repeat 0
K103 --vary acks=1
K103 --vary acks=1,all --repeat 101
K105 --vary acks=1,all --keep
acks --vary acks=1,many
language --lang de
language --lang de -o report.md
K103 --retry many
K105 --retry 1 --keep
K103 --seed -1
K103 --data move
K103 --try-fixes soon
K105 --try-fixes 5m --repeat 2
K105 --try-fixes 5m --adopt shop
K105 --adopt shop --nodes 3
K105 --step --quiet
error --project Shop
END
check "a whole command line is accepted" validates 0 '^homework: ok$' homework --capture --step --keep --seed 7 --strict \
	--complete --data empty --project shop --lang ru -o report.md --program "python3 ../producer.py"
check "so is a series" validates 0 '^leader-kill: ok$' leader-kill --repeat 2 --retry 1 -o series
check "and --try-fixes" validates 0 '^leader-kill: ok$' leader-kill --try-fixes 5m
check "each variant has its line" validates 0 '^leader-kill with acks=all: ok$' leader-kill acks1-loss --vary acks=1,all
check "for each file" test "$(grep -c ' with acks=.*: ok$' ../said)" = 4
check "a run directory that is taken is refused" validates 2 K107 leader-kill -o ..
check "so is an expectation that --step would falsify" validates 2 'count your waiting' ../calm.yaml --step
check "--adopt needs neither Docker nor the Compose file" validates 0 'ok; its nodes' ../elsewhere.yaml --adopt shop
check "which is needed without it" validates 2 K301 ../elsewhere.yaml
for cluster in --adopt=shop --cluster=../external.yaml; do
	check "with $cluster, a script is accepted" validates 0 ': ok' ../calm.yaml "$cluster" --program "python3 ../producer.py"
	check "and a missing one is not" validates 2 'no script' ../calm.yaml "$cluster" --program "python3 nosuch.py"
done
for option in --capture --try-fixes=5m; do
	check "$option needs containers" validates 2 K105 ../calm.yaml --cluster ../external.yaml "$option"
done
check "the advice of a variant repeats its setting" validates 0 ' --set acks=all --nodes 3$' \
	minority-outage --compose combined-1 --vary acks=1,all
check "--json reports a wrong option" validates 2 '"code": *"K103"' leader-kill --json --repeat 0
check "and a wrong variant" validates 2 '"valid": *false' leader-kill --json --vary acks=1,many
check "it goes with a series" validates 0 '"valid": *true' leader-kill --json --vary acks=1,all
check "and remarks that it does not for run" grep -q "for 'kchaos run', '--json' is for a single run" ../said
check "nothing was written" test -z "$(ls -A)"
