#!/usr/bin/env bash
# A server of the test is a database outside the project, and has a broker's port. Clients that kchaos cannot block do not start.
# Covers: src/compose/nodes/outside src/compose/nodes/store_addresses src/cli/open/outside_check
# shellcheck disable=SC2016,SC2317
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
cd "$work" || exit 3
export CI=true
exec 3< <(exec python3 "$here/outside.py")
server=$!
trap 'kill "$server"; end' EXIT
read -r port <&3

echo "DATABASE_URL=postgres://shop:hunter2@127.0.0.1:$port/shop" >.env
echo "while :; do echo >/dev/tcp/127.0.0.1/$port; sleep 1; done" >client.sh
sed "s/KAFKA1_PORT:-9092/KAFKA1_PORT:-$port/" "$top/compose/localhost-3.yaml" >taken.yaml
cat >database.yaml <<YAML
services:
  kafka: {image: "apache/kafka:4.4.0"}
  api: {image: "kchaos/helper:3", network_mode: host, env_file: .env, entrypoint: [bash, -c, "$(<client.sh)"]}
  worker: {image: "kchaos/helper:3", network_mode: host, volumes: ["./worker.yml:/worker.yml"]}
YAML
echo "brokers: [localhost:$port]" >worker.yml

says() { tr -s '\r\n ' ' ' <out | grep -qF -- "$1" || { sed 's/^/# /' out && false; }; }
lacks() { ! grep -qF -- "$1" out; }
try() { "$KCHAOS" "$@" --project "$project" >out 2>&1; }
was_refused() { says '[K353]' && [[ ! -e runs && ! -e reached ]] && nothing_left; }
# A run directory below a broken link ends the command right behind that check.
ln -s missing broken
went_on() { lacks K353 && says broken/run; }

try check database.yaml
check "an outside database is named" says "service 'api' names a database outside the project: 127.0.0.1:$port, in DATABASE_URL"
check "the option has a Kafka in a mounted file, too" says "'--allow-outside 127.0.0.1:$port,localhost:$port'"
check "without a password" lacks hunter2
check "nothing has started, also in CI" was_refused
try run kchaos-check.yaml
check "nor does run start" was_refused
try check database.yaml -o broken/run --allow-outside "127.0.0.1:$port"
check "each address must be allowed" was_refused
try check database.yaml -o broken/run --allow-outside "127.0.0.1:$port,localhost"
check "then it goes on" went_on
try run kchaos-check.yaml -o broken/run
check "and so does the saved scenario" went_on
try check database.yaml -o broken/run --yes
check "--yes allows them all" went_on
"$KCHAOS" validate kchaos-check.yaml >out 2>&1
check "validate gives no plain ok" says 'ok, but its settings name servers outside the project'
"$KCHAOS" validate --json kchaos-check.yaml >out
check "in JSON it is a warning" says K352

try check taken.yaml --program "bash client.sh"
check "a taken port is named" says "localhost:$port is taken, so service 'kafka1' gets port"
check "a program that names it does not start" was_refused
try run minority-outage --compose taken.yaml -o broken/run
check "a run with only the clients of kchaos goes on" went_on
check "without a warning" lacks K352
