#!/bin/bash
# Each refusal of a Kafka that can be replaced has a command that works when it is pasted; init hides no file.
set -uo pipefail
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"

mkdir "$work/my shop"
readonly file="$work/my shop/docker-compose.yml"
kchaos() { "$KCHAOS" "$@"; }

# advises NODES ARGS...
advises() {
	local command
	command=$(kchaos "${@:2}" 2>&1 | sed -n 's/^  \(kchaos .*--nodes [0-9]\)$/\1/p')
	[[ $command == *"--nodes $1" ]] && eval "$command" >"$work/said" 2>&1 && grep -q "^$1 KRaft nodes" "$work/said"
}

for broker in 'image: wurstmeister/kafka, environment: [KAFKA_ZOOKEEPER_CONNECT=zoo]' 'image: spotify/kafka' \
	'image: redpandadata/redpanda' 'image: apache/kafka'; do
	echo "services: {kafka: {$broker}}" >"$file"
	check "validate: $broker" advises 3 validate minority-outage --compose "$file"
done
check "plan, with too few nodes" advises 3 plan leader-kill --compose "$file"
check "a scenario that needs more nodes gets more" advises 4 validate four-nodes --compose "$file"
echo "services: {kafka: {image: spotify/kafka}}" >"$file"
check "sweep" advises 3 sweep "$file"
kchaos up "$file" 2>"$work/said"
check "up" grep -qxF "  kchaos up '$file' --nodes 3" "$work/said"
kchaos validate minority-outage --compose "$file" --nodes 10 2>"$work/said"
check "ten nodes are refused" grep -q 'must be 1 to 9' "$work/said"

kchaos init -q "$work/my shop" --compose "$file" --nodes 5
check "init writes no file that Compose would prefer" test "$(cd "$work/my shop" && echo *)" = \
	"docker-compose.yml kafka-cluster.yaml minority-outage.yaml"
check "its file has five nodes" test "$(grep -c KAFKA_NODE_ID "$work/my shop/kafka-cluster.yaml")" = 5
check "its scenario is valid" kchaos validate -q "$work/my shop/minority-outage.yaml"
