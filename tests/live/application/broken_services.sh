#!/bin/bash
# Services that cannot work: a Dockerfile that the builder would spoil, a dependency that keeps crashing, and one that
# needs what the replaced broker served.
# Covers: src/runner/cluster/docker_build src/runner/cluster/docker_depends src/compose/nodes/replace_check
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

tools=$("$top/compose/image/helper.sh" --print) || exit 1
trap 'docker rmi "$project-good" >/dev/null 2>&1; end' EXIT
mkdir "$work/shop" && cd "$work/shop" || exit 1
says() { tr -s '\n ' ' ' <"$work/$1" | grep -qF -- "$2" || { sed 's/^/# /' "$work/$1" | tail -n 30 && false; }; }

printf '%s\n' "FROM $tools" 'RUN cat <<EOF >/greeting' hello EOF >Dockerfile
docker tag "$tools" "$project-good"
cat >crash.yaml <<YAML
services:
  kafka: {image: "apache/kafka:4.4.0", ports: ["9092"], depends_on: {db: {condition: service_healthy}}}
  db:
    image: $tools
    restart: always
    command: [sh, -c, "echo opening the data; echo FATAL: no such folder; exit 7"]
    healthcheck: {test: "false"}
  built: {build: ., image: $project-good}
YAML
DOCKER_BUILDKIT=0 "$KCHAOS" up -p "$project" crash.yaml >"$work/up.out" 2>"$work/up.err"
check "a dependency that keeps crashing ends the start" is $? 3 up
check "it is reported at its first restarts" grep -qE "service 'db' keeps crashing \([3-6] restarts" "$work/up.err"
check "the error has its last lines" says up.err "opening the data | FATAL: no such folder"
check "a here-document does not reach the classic builder" says up.err "has a here-document, which needs BuildKit"
check "the good image keeps its name" test "$(docker images -q "$project-good")" = "$(docker images -q "$tools")"
check "nothing is left of that start" nothing_left

cat >compose.yaml <<YAML
services:
  redpanda: {image: redpandadata/redpanda, command: "redpanda start --schema-registry-addr 0.0.0.0:8081"}
  app:
    image: $tools
    depends_on: [redpanda]
    command: [sh, -c, "until [ -e /tmp/go ]; do sleep 0.2; done; sleep 2; socat -u TCP:redpanda:8081 -"]
YAML
cat >registry.yaml <<'YAML'
name: registry
cluster: {compose: compose.yaml, nodes: 1, image: "apache/kafka:4.4.0"}
topics: {t: {partitions: 1, replication: 1}}
workloads: {writer: {produce: t, rate: 5/s, late_after: 5s}}
phases:
  - {name: ask, do: [command: {on: app, run: touch /tmp/go}], for: 6s}
expect: [exited: 0]
YAML
run registry registry.yaml
check "an address that is gone is named before the run" says registry.err "does not work for them: app (redpanda:8081)"
check "the end of that service is no FAIL, and no PASS" is "$rc" 4 registry
check "the verdict says why" says registry.out "app may have failed because Kafka was replaced (redpanda:8081)"
check "nothing is left" nothing_left
