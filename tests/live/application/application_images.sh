#!/bin/bash
# The only broker has its settings in the ENV of its image, COMPOSE_FILE names files of a folder below, and a missing
# image is pulled only for a service that is needed. The pull needs Debian's docker-registry, which listens on 127.0.0.1.
# Covers: src/runner/cluster/docker_up_images src/compose/nodes/image_settings
# Covers: src/runner/cluster/docker_image src/runner/cluster/docker_requirements src/docker/images src/docker/image_steps src/docker/registry_login
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

kafka=$(docker images --filter reference=kchaos/kafka --filter label=io.kchaos.stands-for=apache/kafka:4.4.0 --format '{{.Repository}}:{{.Tag}}' | head -n 1)
kafka=${KAFKA_IMAGE:-${kafka:-apache/kafka:4.4.0}}
port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
needed=127.0.0.1:$port/needed:1
other=127.0.0.1:$port/other:1
registry=
trap '[ -z "$registry" ] || kill "$registry"; docker rmi -f "$project-own" "$needed" "$other" >/dev/null 2>&1; end' EXIT

is_here() { docker image inspect "$1" >/dev/null 2>&1; }
is_missing() { ! is_here "$1"; }
says() { cat "$work/images.out" "$work/images.err" | tr -s '\n ' ' ' | grep -qF -- "$1"; }

# Moves both images from this machine to a registry.
publish() {
	cat >"$work/registry.yml" <<YAML
version: 0.1
storage: {filesystem: {rootdirectory: "$work/registry"}}
http: {addr: "127.0.0.1:$port"}
YAML
	docker-registry serve "$work/registry.yml" >"$work/registry.log" 2>&1 &
	registry=$!
	for _ in $(seq 300); do
		! grep -q 'listening on' "$work/registry.log" || break
		sleep 0.1
	done
	docker push -q "$needed" >/dev/null && docker push -q "$other" >/dev/null && docker rmi "$needed" "$other" >/dev/null
}

mkdir -p "$work/shop/deploy" && cd "$work/shop" || exit 1
{ echo /bin/sleep && ldd /bin/sleep | grep -o '/[^ ]*'; } | tar -chf - -T - 2>/dev/null | docker import - "$needed" >/dev/null || exit 1
if command -v docker-registry >/dev/null; then
	docker tag "$needed" "$other"
	check "the images are only in the registry" publish
else
	skip "a missing image is pulled" "there is no docker-registry"
fi
container=$(docker create "$kafka") || exit 1
docker commit -c 'ENV KAFKA_NODE_ID=5 KAFKA_PROCESS_ROLES=broker,controller CLUSTER_ID=kchaosAAAAAAAAAAAAAAAA' \
	-c 'ENV KAFKA_CONTROLLER_QUORUM_VOTERS=5@bus:9093 KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER' \
	-c 'ENV KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093 KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://bus:9092' \
	-c 'ENV KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT' \
	-c 'LABEL io.kchaos.stands-for=' "$container" "$project-own" >/dev/null
docker rm -v "$container" >/dev/null

echo "services: {bus: {image: $project-own}}" >deploy/base.yaml
cat >deploy/more.yaml <<YAML
services:
  bus: {environment: {KAFKA_HEAP_OPTS: -Xms256m -Xmx256m, WORD: "\${WORD}"}}
  needed: {image: "$needed", command: [/bin/sleep, "600"], stop_signal: SIGKILL}
  other: {image: "$other", command: [/bin/sleep, "600"], stop_signal: SIGKILL}
YAML
printf '%s\n' COMPOSE_FILE=deploy/base.yaml:deploy/more.yaml WORD=outer >.env
echo WORD=inner >deploy/.env
cat >images.yaml <<'YAML'
name: images
cluster: {compose: deploy/base.yaml}
topics: {t: {partitions: 1, replication: 1}}
workloads: {writer: {produce: t, rate: 5/s}}
phases:
  - name: look
    do:
      - command: {on: bus, run: 'test "$$WORD" = outer'}
      - kill: needed
    settle: false
    for: 3s
expect: [lost: 0]
YAML
run images images.yaml --compose .
check "the broker is known by its image, and has the second file and the outer .env" is "$rc" 0 images
check "the image of the service that a fault names is here" is_here "$needed"
[ -z "$registry" ] || check "it was pulled" says "fetching $needed"
check "the other image is not pulled" is_missing "$other"
check "the verdict names that service" says "ran without other (its image"
check "nothing is left" nothing_left
