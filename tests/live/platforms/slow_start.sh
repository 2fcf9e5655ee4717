#!/bin/bash
# The first scenario passes on nodes whose class-data archive is broken, as it has been in Apache's image: they start slowly.
# Covers: src/runner/cluster/ready scenarios/minority-outage.yaml
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
readonly image=kchaos/$project:4

printf 'FROM %s\nCOPY broken.jsa /opt/kafka/kafka.jsa\nCOPY broken.jsa /opt/kafka/storage.jsa\n' "$("$top/compose/image/get.sh" --print)" >"$work/Dockerfile"
head -c 4096 /dev/zero >"$work/broken.jsa"
echo 'LABEL io.kchaos.stands-for=""' >>"$work/Dockerfile"
docker build -q -t "$image" "$work" >/dev/null 2>&1 || exit 3
KAFKA_IMAGE=$image run run "$top/scenarios/minority-outage.yaml"
docker rmi "$image" >/dev/null
check "the nodes had that image" grep -qF "$image" "$work/run/run.json"
check "it passes" is "$rc" 0 run
check "nothing is left" nothing_left
