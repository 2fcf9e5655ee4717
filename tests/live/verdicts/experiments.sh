#!/bin/bash
# One series answers each question of experiments/ and of `which_role`, and a variant does not differ from itself. PARTS=a,b selects some.
# Covers: src/cli/process/vary src/runner/report/compare/series src/runner/report/compare/interval scenarios/rebalance-role.yaml scenarios/unclean-role.yaml
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

# series OPTION... : of $name, with short broker sessions
series() {
	rm -rf "${work:?}/$name"
	recorded+=("$name")
	run_live "$name" "$here/experiments/$name.yaml" --repeat 2 --set broker.session.timeout.ms=3s --set broker.heartbeat.interval.ms=500 "$@"
	sed 's/^/# /' "$work/$name.out"
}

says() { grep -qE -- "$1" <(tr -s ' \n' ' ' <"$work/$name.out") || is 1 0 "$name"; }
verdicts_are() { [ "$(jq -r .verdict "$work/$name"/*/results.json | xargs)" = "$1" ] || is 1 0 "$name"; }

durability() {
	series --vary acks=1,all --vary min.insync.replicas=1,2
	check "only both settings together keep the records" verdicts_are "fail fail fail fail fail fail pass pass"
	check "which costs time" says 'D acks=all min.insync.replicas=2 against A: .*WORSE: .*lost .* only with A'
}

# role SETTING : the shipped scenario of $name, as a user runs it
role() {
	rm -rf "${work:?}/$name"
	run "$name" "$top/scenarios/$name-role.yaml"
	sed 's/^/# /' "$work/$name.out"
	check "only the controller's $1 counts" verdicts_are "fail fail pass pass"
	check "the series says so" says "pass: $1 belongs on the controllers"
	check "and has passed" is "$rc" 0 "$name"
}

rebalance() {
	role auto.leader.rebalance.enable=false
}

unclean() {
	role unclean.leader.election.enable=true
	check "it loses records" says 'failed only with A.*lost .* only with B'
}

versions() {
	KAFKA_IMAGE=apache/kafka:3.9.1 "$top/compose/image/get.sh" || exit 3
	series --vary "image=apache/kafka:3.9.1,apache/kafka:$(cat "$top/compose/image/VERSION")"
	check "neither version loses records" verdicts_are "pass pass pass pass"
	check "the first variant ran the older one" grep -q 'Kafka version: 3\.9\.1' "$work/$name/A1/logs/kafka1.log"
}

itself() {
	series --vary acks=all,all
	check "a variant does not differ from itself" test -z "$(grep -E 'better|WORSE' "$work/$name.out")"
}

parts=${PARTS:-durability,rebalance,unclean,versions,itself}
for name in ${parts//,/ }; do
	"$name"
done
check "nothing is left" nothing_left
