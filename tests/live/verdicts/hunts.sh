#!/bin/bash
# A hunt finds the failure that a scenario of hunts/ allows, and shrinks it. HUNTS=a,b selects some, SEED the schedules, and JOBS is --jobs.
# All but `retries` can take 35 minutes, which no row of parts.txt allows.
# Covers: src/hunt/ src/hunt/cli/cmd_hunt src/hunt/cli/hunt_runs src/hunt/cli/hunt_
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

says() { grep -qE -- "$1" <(tr -s ' \n' ' ' <"$name.out") || is 1 0 "$name"; }

cd "$work" || exit 3
hunts=${HUNTS:-retries}
for name in ${hunts//,/ }; do
	[ "$name" != controllers ] || KAFKA_IMAGE=apache/kafka:3.3.2 "$top/compose/image/get.sh" || exit 3
	sed "s#\.\./\.\./\.\./\.\.#$top#" "$here/hunts/$name.yaml" >"$name.yaml"
	recorded+=("$name")
	quick=()
	[ "$name" != retries ] || quick=(--set broker.session.timeout.ms=3s --set broker.heartbeat.interval.ms=500)
	"$KCHAOS" hunt "$name.yaml" "${quick[@]}" --project "$project" -o "$name" --seed "${SEED:-1}" --jobs "${JOBS:-1}" >"$name.out" 2>"$name.err"
	check "$name: a failure is found" is $? 1 "$name"
	sed 's/^/# /' "$name".{err,out} "$name-found.yaml"
	check "$name: at most three faults show it, three times of five" says "FOUND .* With [1-3] faults?, $name-found.yaml failed [3-5] of 5 times"
	[ "${JOBS:-1}" = 1 ] || [ "$(nproc)" = 1 ] ||
		check "$name: the first runs of the search are side by side" grep -qPz 'run 2: searching.*\nrun 3: searching.*\n' "$name.err"
	check "$name: compare repeats the finding" grep -q "FOUND in $name: " <("$KCHAOS" compare "$name")
	check "$name: the result is an ordinary scenario" "$KCHAOS" validate -q "$name-found.yaml"
done
check "nothing is left" nothing_left
project=$project-2 check "nor of a second job" nothing_left
