#!/bin/bash
# The advice in the words of a library cures: a program of each library has the problems, and has none after it has
# followed the advice. LIBRARIES_UNDER_TEST and VARIANTS choose some. Needs Maven, a JDK and Go.
# Covers: src/runner/advice/libraries tests/data/applications/cures/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
readonly cures=$top/tests/data/applications/cures
live "$top/compose/image/helper.sh" || exit 3

in_go="sarama franz-go kafka-go"
if is_live && ! command -v go >/dev/null; then
	skip "$in_go" "Go is not installed"
	in_go=
fi
read -ra chosen <<<"${LIBRARIES_UNDER_TEST:-java spring confluent-kafka kafka-python aiokafka kafkajs $in_go}"

for variant in ${VARIANTS:-bugs cured}; do
	live "$cures/prepare.sh" "$variant" "$work/$variant-project" "${chosen[@]}" || exit 3
	run "$variant" "$work/$variant-project/cures.yaml"
	if [ "$variant" = bugs ]; then check "bugs: it fails" is $rc 1 bugs; else check "cured: it passes" is $rc 0 cured; fi
	python3 "$cures/judge.py" "$variant" "$work/$variant/results.json" "${chosen[@]}" || failed=1
	live check "$variant: nothing is left" nothing_left
done
