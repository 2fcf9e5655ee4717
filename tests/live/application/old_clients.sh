#!/bin/bash
# The capture reads Produce 0 to 2, Fetch 0 to 3 and SaslHandshake 0, and finds their records in the logs of Kafka 3.
# Covers: src/application/capture/decoder_
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

export KAFKA_IMAGE=apache/kafka:3.9.1
applications=$top/tests/data/applications
"$top/compose/image/get.sh" && "$top/compose/image/helper.sh" && "$applications/image.sh" &&
	libraries=$("$applications/libraries.sh" "${LIBRARIES:-}" old_python) || exit 3

sed -e '/PROTOCOL_MAP/s/$/,OLD:SASL_PLAINTEXT/' -e '/_LISTENERS/s|$|,OLD://kafka1:19094|' "$top/compose/combined-1.yaml" - >"$work/compose.yaml" <<YAML
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_LISTENER_NAME_OLD_PLAIN_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required user_app="example-password";
  app:
    image: kchaos/test-programs:1
    init: true
    command: sleep 600
    environment: {PYTHONPATH: /libraries}
    volumes: ["$applications/captured:/app:ro", "$libraries/old_python:/libraries:ro"]
YAML
cat >"$work/old.yaml" <<YAML
name: old
cluster: {compose: compose.yaml}
capture: true
topics:
  old0: {partitions: 1, replication: 1}
  old1: {partitions: 1, replication: 1, config: {message.timestamp.type: LogAppendTime}}
  old2: {partitions: 1, replication: 1, config: {message.timestamp.type: LogAppendTime}}
  old3: {partitions: 1, replication: 1}
phases:
  - name: write and read
    do: [command: {run: 'docker exec $project-app-1 python3 /app/old_clients.py kafka1:19092 kafka1:19094', timeout: 60s}]
    for: 1s
expect: [lost: 0]
YAML

run old "$work/old.yaml"
check "all was observed, and nothing is lost" is "$rc" 0 old
check "each client has its records" test "$(field old "[c['records']['acknowledged'] for c in r['capture']['clients']]")" = "[6, 6, 6, 6]"
check "no password is in the run directory" test -z "$(grep -rl example-password "$work/old")"
