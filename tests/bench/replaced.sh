#!/bin/bash
# How long `kchaos up` takes with three nodes instead of a broker with ZooKeeper, beside combined-3.yaml.
# Both have the same Kafka. They take turns, each of them first in every second pair, and the medians are compared.
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../live/lib.sh"
image=$("$top/compose/image/get.sh" --print) && "$top/compose/image/helper.sh" || exit 3

cat >"$work/old.yaml" <<'YAML'
services:
  zookeeper:
    image: confluentinc/cp-zookeeper:7.5.0
  kafka:
    image: confluentinc/cp-kafka:7.5.0
    depends_on: [zookeeper]
    ports: ["28591:9092"]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:29092,PLAINTEXT_HOST://localhost:28591
      KAFKA_LISTENERS: PLAINTEXT://:29092,PLAINTEXT_HOST://:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
YAML

# turn NAME ARGUMENT... : adds its milliseconds to $work/NAME
turn() {
	local began
	began=$(date +%s%N)
	"$KCHAOS" up -q -p "$project" --image "$image" "${@:2}" >/dev/null || exit 3
	echo $((($(date +%s%N) - began) / 1000000)) >>"$work/$1"
	"$KCHAOS" down -q "$project" || exit 3
}

shipped() { turn shipped "$top/compose/combined-3.yaml"; }

replaced() { turn replaced --nodes 3 "$work/old.yaml"; }

median() { sort -n "$work/$1" | awk '{ all[NR] = $1 } END { print (all[int((NR + 1) / 2)] + all[int(NR / 2) + 1]) / 2 }'; }

for pair in $(seq "${PAIRS:-5}"); do
	if ((pair % 2)); then shipped && replaced; else replaced && shipped; fi
done
echo "ready, in ms: combined-3 $(xargs <"$work/shipped"); replaced $(xargs <"$work/replaced")"
awk -v shipped="$(median shipped)" -v replaced="$(median replaced)" 'BEGIN {
	printf("a replaced cluster is ready in %.2f times the time of combined-3 (limit 1.2)\n", replaced / shipped)
	exit replaced > 1.2 * shipped
}' || failed=1
