#!/bin/bash
# An application starts as with `docker compose up`: builds, replicas, profiles, several files. What cannot start is
# named beside the verdict. The only broker has its settings in a Dockerfile and advertises no host.
# Covers: src/runner/cluster/docker_build src/runner/cluster/docker_start src/docker/build_context src/compose/build
# Covers: src/docker/dockerignore src/docker/image_build
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

tools=$("$top/compose/image/helper.sh" --print) || exit 1
kafka=$(docker images --filter reference=kchaos/kafka --filter label=io.kchaos.stands-for=apache/kafka:4.4.0 --format '{{.Repository}}:{{.Tag}}' | head -n 1)
kafka=${KAFKA_IMAGE:-${kafka:-apache/kafka:4.4.0}}
built=()
trap 'docker rmi -f "${built[@]}" "$project"-{app,kafka,stale} >/dev/null 2>&1; end' EXIT

long=$(printf 'folder-%s/' {1..20})file
mkdir -p "$work"/shop/{kafka,app/{cache,"${long%/*}"}} && cd "$work/shop" || exit 1
touch app/{a.log,keep.log,cache/b,"$long"}
ln -s "$long" app/link
printf '%s\n' '**/*.log' '!keep.log' cache >app/.dockerignore
cat >app/Recipe <<DOCKERFILE
FROM $tools AS wanted
ARG WORD
COPY . /app
RUN echo "\$WORD" >/word
FROM wanted
RUN false
DOCKERFILE
cat >kafka/Dockerfile <<DOCKERFILE
FROM $kafka
ENV KAFKA_NODE_ID=1 KAFKA_PROCESS_ROLES=broker,controller \\
    KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka:9093 KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
ENV KAFKA_LISTENERS="PLAINTEXT://:9092,CONTROLLER://:9093" KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://:9092
ENV KAFKA_LISTENER_SECURITY_PROTOCOL_MAP PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
DOCKERFILE
cat >compose.yaml <<YAML
name: $project
services:
  kafka:
    build: kafka
    environment: {CLUSTER_ID: kchaosAAAAAAAAAAAAAAAA, KAFKA_HEAP_OPTS: -Xms256m -Xmx256m}
  app:
    build: {context: app, dockerfile: Recipe, target: wanted, args: [WORD]}
    command: [sleep, "600"]
    stop_signal: SIGKILL
    deploy: {replicas: 2}
  idle: {image: "$tools", scale: 0}
  stale:
    build: {dockerfile_inline: "FROM $tools\\nRUN echo no compiler here; exit 3"}
    command: [sleep, "600"]
  extra: {image: "$tools", profiles: [extra], command: [sleep, "600"], stop_signal: SIGKILL}
YAML
echo 'services: {kafka: {environment: {KAFKA_BROKER_SESSION_TIMEOUT_MS: 7000}}}' >faster.yaml
echo 'services: {kafka: {depends_on: [stale]}}' >broken.yaml
echo WORD=hello >.env

in_app() { docker run --pull never --rm --network none --entrypoint sh "$project-app" -c "$1"; }
names() { grep -qF -- "$2" "$1" || { sed 's/^/# /' "$1" | head -n 60 && false; }; }

# builds MODE : all images are built before the failure of one ends the start
builds() {
	echo "source of $1" >app/main
	KCHAOS_BUILD=$1 "$KCHAOS" up compose.yaml broken.yaml >"$work/up.out" 2>"$work/up.err"
	check "$1: a failed build that a node depends on is an error" is $? 3 up
	built+=("$(docker images -q "$project-app")")
	check "$1: with the output of the build" names "$work/up.err" 'no compiler here'
	check "$1: the image has today's source, and the argument" test "$(in_app 'cat /app/main /word' | xargs)" = "source of $1 hello"
	check "$1: .dockerignore is obeyed" test "$(in_app 'ls /app' | xargs)" = "Recipe folder-1 keep.log link main"
	check "$1: long names and links arrive" in_app "test -L /app/link -a -f /app/link -a -f /app/$long"
}
builds engine
if docker compose version >/dev/null 2>&1; then
	builds plugin
	COMPOSE_COMPATIBILITY=true builds other-names # the plugin would leave the old image under the usual name
else
	skip "the Compose plugin builds" "it is not installed"
fi
echo "source of the run" >app/main
docker tag "$tools" "$project-stale" # as an earlier build would have left it

cat >start.yaml <<'YAML'
name: start
cluster: {compose: compose.yaml, merge: [faster.yaml]}
topics: {t: {partitions: 1, replication: 1}}
workloads: {writer: {produce: t, rate: 5/s}}
phases:
  - name: look
    do:
      - command: {on: "app, app-2", run: "grep -q 'source of the run' /app/main"}
      - command: {on: extra, run: 'test "$$(getent ahostsv4 app | cut -d" " -f1 | sort -u | wc -l)" = 2'}
      - command: {on: kafka, run: 'test "$$KAFKA_BROKER_SESSION_TIMEOUT_MS" = 7000'}
      - command: {run: 'test -z "$$(docker ps -aq -f name=$$KCHAOS_PROJECT-stale -f name=$$KCHAOS_PROJECT-idle)"'}
    for: 3s
expect: [lost: 0]
YAML
run start start.yaml --profile extra
check "both replicas run the changed source under one name; the profile and the second file count" is "$rc" 0 start
without='ran without stale (its build failed: '
check "the verdict names the service whose build failed, although an old image is there" names <(tail -n 4 "$work/start.out" | tr -s '\n ' ' ') "$without"
for format in json html md junit tap summary; do
	"$KCHAOS" report --format "$format" -o "$work/report.$format" "$work/start" >/dev/null 2>&1
	check "$format names it" names "$work/report.$format" "$without"
done
check "the second file is recorded" names "$work/start/compose-2.yaml" 7000
check "nothing is left" nothing_left
