#!/usr/bin/env bash
# A server of the test is a database outside the project, and has a broker's port. It gets no traffic unannounced.
# Covers: src/nodes/outside src/nodes/store_addresses src/cli/open/outside_check
# shellcheck disable=SC2016,SC2317
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
cd "$work" || exit 3
unset CI
exec 3< <(exec python3 "$here/outside.py" serve)
server=$!
trap 'kill "$server"; end' EXIT
read -r port <&3

echo "DATABASE_URL=postgres://shop:hunter2@127.0.0.1:$port/shop" >.env
echo "while :; do echo >/dev/tcp/127.0.0.1/$port; sleep 1; done" >client.sh
sed "s/KAFKA1_PORT:-9092/KAFKA1_PORT:-$port/" "$top/compose/localhost-3.yaml" >taken.yaml
cat >database.yaml <<YAML
services:
  kafka: {image: "apache/kafka:4.4.0"}
  api: {image: "kchaos/helper:2", network_mode: host, env_file: .env, entrypoint: [bash, -c, "$(<client.sh)"]}
  worker: {image: "kchaos/helper:2", network_mode: host, volumes: ["./worker.yml:/worker.yml"]}
YAML
echo "brokers: [localhost:$port]" >worker.yml

says() { tr -s '\r\n ' ' ' <out | grep -qF -- "$1" || { sed 's/^/# /' out && false; }; }
lacks() { ! grep -qF -- "$1" out; }
answer() { python3 "$here/outside.py" answer "$1" "$KCHAOS" check --project "$project" "${@:2}" >out; }
was_declined() { says '[K353]' && [[ ! -e runs && ! -e reached ]] && nothing_left; }
# A run directory below a broken link ends the command right behind the question.
ln -s missing broken
went_on() { says '[K352]' && says broken/run; }

answer n database.yaml
check "an outside database is named" says "service 'api' names a database outside the project: 127.0.0.1:$port, in DATABASE_URL"
check "so is a Kafka in a mounted file" says "localhost:$port, in brokers of a mounted file"
check "without a password" lacks hunter2
check "after a no, nothing has started" was_declined
answer y database.yaml -o broken/run
check "a yes goes on" went_on
answer n database.yaml -o broken/run --yes
check "--yes does not ask" went_on
CI=true answer n database.yaml -o broken/run
check "nor does a job with a terminal" went_on
python3 "$here/outside.py" answer n "$KCHAOS" run kchaos-check.yaml -o broken/run >out
check "nor does run" went_on
"$KCHAOS" validate kchaos-check.yaml >out 2>&1
check "validate gives no plain ok" says 'ok, but traffic may leave the project'
"$KCHAOS" validate --json kchaos-check.yaml >out
check "in JSON it is a warning" says K352

answer '' taken.yaml -- bash client.sh
check "a taken port is named" says "localhost:$port is taken, so service 'kafka1' gets port"
check "the default answer is no" was_declined
"$KCHAOS" run minority-outage --compose taken.yaml -o broken/run >out 2>&1
check "a run with only the clients of kchaos goes on" says broken/run
check "without a warning" lacks K352

"$KCHAOS" check --project "$project" taken.yaml -- bash client.sh </dev/null >out 2>&1 &
pid=$!
while [ ! -e reached ] && kill -0 "$pid" 2>/dev/null; do sleep 0.1; done
kill "$pid"
wait "$pid"
check "without a terminal it warns" says "localhost:$port is taken"
check "and goes on" test -e reached
check "nothing is left" nothing_left
