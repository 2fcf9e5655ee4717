#!/usr/bin/env bash
# A marker stands in every place that takes text, and is searched for in every output.
# Covers: src/base/secret src/base/harmless src/runner/record/ src/runner/scenario/secret src/compose/mounted_secrets
# shellcheck disable=SC2016,SC2317
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
mkdir "$work/in" "$work/out"
cd "$work/in" || exit 1

# No name says that its value is a secret. The last two are passwords that occur in every log.
for i in $(seq 20); do export "V$i=MARKER-$i-variable"; done
export ADDRESS=postgres://shop:MARKER-url@db/shop SESSION=7000 WORD=kafka DIGIT=1
export OUT=$work/out GITHUB_ACTIONS=true GITHUB_STEP_SUMMARY=$work/out/summary

echo 'DOTENV=MARKER-dotenv' >.env
echo 'FROM_FILE=MARKER-env-file' >node.env
echo 'MARKER-secret-file' >secret.txt
echo 'MAPS=MARKER-mounted-env' >mounted.env
printf '%s\n' '[partner]' 'password = MARKER-mounted-ini' >settings.ini
echo 'payment = None' >app.py
chmod a+r mounted.env settings.ini app.py
printf '%s\n' security.protocol=PLAINTEXT ssl.key.password=MARKER-client-file >client.properties
echo 'services: {kafka1: {environment: [OVER=MARKER-override]}}' >compose.override.yaml
cat >compose.yaml <<'END'
# OLD: MARKER-comment
x-unused: MARKER-extension
x-used: &used MARKER-anchor
services:
  kafka1:
    image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
    hostname: kafka1
    ports: ["127.0.0.1:${BROKER:-29091}:9092", "127.0.0.1:${CONTROLLER:-29191}:9093"]
    env_file: node.env
    labels: {a: MARKER-label}
    healthcheck: {test: "true --login MARKER-health", interval: 1h}
    configs: [{source: users, target: /tmp/users}]
    secrets: [file, variable]
    volumes: ["./mounted.env:/app/.env:ro", "./settings.ini:/app/settings.ini:ro", "./app.py:/app/app.py:ro"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:19092,CONTROLLER://:9093,HOST://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:19092,HOST://127.0.0.1:${BROKER:-29091}
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
      KAFKA_BROKER_SESSION_TIMEOUT_MS: ${SESSION}
      KAFKA_HEAP_OPTS: -Xms256m -Xmx256m
      KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=4
      KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
      KAFKA_OPTS: -Da=MARKER-jvm
      KAFKA_SSL_KEYSTORE_KEY: "-----BEGIN PRIVATE KEY----- MARKER-pem -----END PRIVATE KEY-----"
      A: ${V1} ${DOTENV} ${GIVEN} ${PASSED}
      B: ${UNSET:-MARKER-default}
      C: *used
      D: ${ADDRESS}
      E: ${WORD}
      F: ${DIGIT}
      G: controller
      H: MARKER/p@ss
      V2:
      lower.case: MARKER-lower
      BLOCK: |
        a: MARKER-block
        b: MARKER-second-line
  app:
    profiles: [unused]
    build: {context: "https://MARKER-build@localhost/a", args: {A: MARKER-argument}}
    command: [serve, MARKER-command, "${V3}"]
    entrypoint: start MARKER-entrypoint
    logging: {driver: splunk, options: {splunk-token: MARKER-logging}}
volumes:
  unused: {driver_opts: {o: "username=a,password=MARKER-volume"}}
configs:
  users:
    content: |
      KafkaServer { Module required user_app="MARKER-jaas"; };
secrets:
  file: {file: secret.txt}
  variable: {environment: V4}
END
cat >scenario.yaml <<'END'
name: secrets   # password=MARKER-comment-2
about: about ${V5}, with token=MARKER-about
question: question ${V6}
cluster:
  compose: compose.yaml
  variables: {GIVEN: MARKER-given, PASSED: "${V7}"}
  client: {security.protocol: PLAINTEXT, sasl.password: MARKER-client, ssl.key.password: "${V8}"}
topics: {kafka: {partitions: 1, replication: 1}}
workloads:
  writer: {produce: kafka, rate: 10/s, late_after: 5s, config: {sasl.password: "${V9}", ssl.key.password: MARKER-config}}
  shell: {ask: command, command: "echo ${V10} ${WORD}", contains: "${V10}", every: 500ms, timeout: 5s, late_after: 5s}
  web: {ask: http, url: "http://127.0.0.1:${WEB}/${V11}?a=${V12}", method: POST, body: "${V13}", status: 501, every: 500ms, timeout: 5s, late_after: 5s}
  typed: {ask: http, url: "http://127.0.0.1:${WEB}/?api_key=MARKER-query", method: POST, body: '{"password": "MARKER-body"}', status: 501, every: 500ms, timeout: 5s, late_after: 5s}
setup:
  - run: echo MARKER-default ${UNSET:-MARKER-default-2} -u me:MARKER-user >typed; ADMIN_TOKEN=MARKER-setup true
phases:
  - name: print
    do:
      - note: note ${V14}
      - command: {run: "echo ${V15} | tee received", undo: "echo ${V16} | tee undone"}
      - command: {run: "cp -r $$XDG_STATE_HOME $$OUT/state"}
      - command: {on: kafka1, run: "(env; cat /tmp/users /run/secrets/* /app/.env /app/*; echo) | tee /proc/1/fd/1"}
      - command: {on: kafka1, run: "(echo $$H | sed s,/,%2F,; printf shop:$$H | base64) | tee /proc/1/fd/1"}
    for: 1s
expect: [lost: 0, invariant: {run: "true --password MARKER-invariant"}]
questions:
  - {id: a, ask: "ask ${V17}", answer: [settings]}
END
cat >adopt.yaml <<'END'
name: adopt
cluster: {compose: unknown.yaml}
topics: {adopted: {partitions: 1, replication: 1}}
workloads: {writer: {produce: adopted, rate: 10/s, late_after: 5s}}
phases:
  - name: fail
    do:
      - command: {run: "cat client.properties; cp -r $$XDG_STATE_HOME $$OUT/adopt-state"}
      - command: {on: kafka1, run: "(env; cat /app/.env /run/secrets/file) >/proc/1/fd/1; echo $$C ${V18}; exit 7"}
    for: 1s
END
sed 's|- note: .*|- restart: {node: kafka1, config: {a.b: MARKER-restart, c.d: "${V19}"}}|' scenario.yaml >restart.yaml
sed 's|http://|http://me:${V20}@|; s|rate: 10/s|rat: 1|' scenario.yaml >wrong.yaml
echo 'services: {a: {environment: {A: MARKER-excerpt}, imag: b}}' >wrong-compose.yaml

python3 -u -m http.server --bind 127.0.0.1 0 >web.log 2>&1 &
server=$!
trap 'kill "$server"; end' EXIT
until WEB=$(grep -m1 -oE 'port [0-9]+' web.log); do
	kill -0 "$server" || exit 1
	sleep 0.1
done
export WEB=${WEB#port }

# keep EXIT_CODES ARGS... : runs kchaos and keeps what it prints
outputs=0
keep() {
	local want=$1 name=out/$((++outputs))
	shift
	"$KCHAOS" "$@" >"$work/$name.out" 2>"$work/$name.err"
	rc=$?
	[[ $rc =~ ^[$want]$ ]] || is "$rc" "$want" "$name" || not_ok "kchaos $*"
}

# Also in Base64, behind 0, 1 and 2 other bytes.
has_no_marker() {
	grep -raE 'MARKER|TUFSS0VS|1BUktFU|NQVJLRV' "$OUT" "$XDG_STATE_HOME" | cut -c1-300 | sed 's/^/# /'
	[ "${PIPESTATUS[0]}" = 1 ]
}

for command in validate plan explain; do keep 0 "$command" restart.yaml; done
keep 0 plan --json scenario.yaml
keep 2 validate wrong.yaml
keep 2 validate --json wrong.yaml
keep 2 validate --compose wrong-compose.yaml scenario.yaml
keep 0 run -vv --keep --allow-outside db --project "$project" -o "$OUT/run" scenario.yaml
for command in status describe; do keep 0 "$command" --json "$project"; done
keep 134 run --json --adopt "$project" --client-config client.properties -o "$OUT/adopt" adopt.yaml
for format in text short summary json junit tap csv html md; do keep 0 report "$OUT/run" --format "$format" -o "$OUT/report.$format"; done
keep 0 plan "$OUT/run"
keep 0 compare "$OUT/run" "$OUT/adopt"

check "no output has a marker" has_no_marker
check "commands got the values" test "$(cat received undone | xargs)" = "$V15 $V16"
check "the server got the values" grep -qF "/$V11?a=$V12" web.log
check "and those that were typed" test "$(grep -c 'api_key=MARKER-query' web.log)" -gt 0 -a "$(cat typed)" = 'MARKER-default MARKER-default-2 -u me:MARKER-user'
check "source code stays readable" grep -qF 'payment = None' "$OUT/run/logs/kafka1.log"
check "Base64 is masked" grep -qF 'c2hvcDp***' "$OUT/run/logs/kafka1.log"
check "a command is recorded as written" grep -qF 'echo ${V10} ${WORD}' "$OUT/run/run.json"
check "the undo journal has it as written" grep -rqF '${V16}' "$OUT/state"
check "the node's log is masked" grep -qF 'FROM_FILE=***' "$OUT/run/logs/kafka1.log"
check "the error of a command is masked" grep -qF 'exit code 7: *** ***' "$OUT/adopt/events.jsonl"
check "a harmless variable is reported" grep -q 'variable SESSION.*7000' <("$KCHAOS" report "$OUT/run" --format md --verbose)
check "short passwords leave the log readable" grep -q ' controller ' "$OUT/run/logs/kafka1.log"
check "and leave names alone" grep -qF '"node":1,"topic":"kafka"' "$OUT/run/observer.jsonl"
