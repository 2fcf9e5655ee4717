#!/bin/bash
# The oldest Kafka that is supported, the last of 3.x and the current one give the same verdict and explanations.
# VERSIONS names others that compose/image/get.sh can get.
# Covers: src/kafka/protocol/ src/runner/observe/controller_log src/runner/observe/probe
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

for version in ${VERSIONS:-$("$top/compose/image/build.sh" --versions)}; do
	image=$(KAFKA_IMAGE=apache/kafka:$version live "$top/compose/image/get.sh" --print) || exit 3
	run "$version" --image "$image" "$here/versions.yaml"
	check "Kafka $version survives the death of its controller" is "$rc" 0 "$version"
	for words in "became the active controller" "fenced broker"; do
		check "Kafka $version: the results say '$words'" grep -q "$words" "$work/$version/results.json"
	done
done
live check "nothing is left" nothing_left
