#!/bin/bash
# The review of a Compose file: generated changes, the shipped clusters, accepted risks, `init --template ci`, and the harm
# of the rules that kept runs show. tests/live/verdicts/review.sh shows that of the others.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"
export DOCKER_HOST=unix://$work/no-engine

mkdir "$work/generated"
python3 tests/replay/projects/review.py "$work/generated" || bad=1

# says CODE PATTERN ARGUMENT...
says() {
	"$KCHAOS" "${@:3}" >"$work/said" 2>&1
	[ $? = "$1" ] && tr -s ' \n' ' ' <"$work/said" | grep -qE -- "$2" && return
	sed 's/^/# /' "$work/said"
	return 1
}
has_no_finding() { says 0 ': ok' validate "$@" && ! grep K32 "$work/said"; }

for file in compose/*.yaml; do
	[[ $file == *@(combined-1|1c3b).yaml ]] || check "$file is sound" has_no_finding node-failures --compose "$file"
done
check "no shipped scenario has a finding that it does not accept" has_no_finding scenarios/*.yaml

cd "$work" || exit 3
mkdir .git
sed 's/MIN_INSYNC_REPLICAS: 2/MIN_IN_SYNC_REPLICAS: 2/' "$top/compose/combined-3.yaml" >compose.yaml
check "case 4: a misspelt name" says 0 'compose.yaml:25:.*write KAFKA_MIN_INSYNC_REPLICAS: 2' validate one-broker --compose compose.yaml
GITHUB_ACTIONS=true check "validate annotates it" says 0 '::warning file=compose.yaml,line=25,' validate one-broker --compose compose.yaml
check "init says how to accept the risks" says 0 'accept: \[\{finding: ignored-setting\}, \{finding: min-isr-too-low\}\]' \
	init chaos --template ci --image kchaos/kafka:4.4.0
check "case 15: its next step has the image" grep -q 'kchaos run chaos/node-failures.yaml --image kchaos/kafka:4.4.0' said
check "and its files have one language" test -z "$(grep -r 'ru:' chaos)"
grep -o 'accept: .*' said >>chaos/node-failures.yaml
check "with that line there is no finding" has_no_finding chaos/node-failures.yaml
cp chaos/node-failures.yaml own.yaml
sed -i.old 's|\.\./compose.yaml|compose.yaml|' own.yaml
check "init takes the user's scenario" says 0 'jobs run ./own.yaml' init own --template ci --scenario own.yaml
check "and writes only the jobs" test "$(grep -l own.yaml own/* | wc -l):$(find own -type f | wc -l)" = 2:2

sed 's|PLAINTEXT://kafka2:19092|PLAINTEXT://kafka2:9093|' "$top/compose/combined-3.yaml" >compose.yaml
GITHUB_ACTIONS=true GITHUB_STEP_SUMMARY=summary.md check "case 6: a wrong port ends a run at once, at its line" \
	says 2 '::error file=compose.yaml,line=[0-9]+,title=K320::kafka2 advertises PLAINTEXT as kafka2:9093' run minority-outage --compose compose.yaml
check "with a summary" grep -q 'listens on port 19092' summary.md

cat >compose.yaml <<'END'
services:
  zookeeper: {image: "confluentinc/cp-zookeeper:7.5.0", environment: {ZOOKEEPER_CLIENT_PORT: 2181}}
  kafka:
    image: confluentinc/cp-kafka:7.5.0
    environment: {KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
END
check "case 5: no job tests only a substitute" says 2 'would test only the nodes' init substitute --template ci

cat >compose.yaml <<'END'
services:
  k1:
    image: own-kafka:latest
    ports: [{target: 9092, published: 9092, protocol: tcp/udp}]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093
END
check "cases 11 and 12: roles in the image, and a port for tcp/udp" has_no_finding one-broker --compose compose.yaml

sed '/OFFSETS_TOPIC_REPLICATION/d; s/ KAFKA_\([A-Z_]*[^S]\|[A-Z_]*[^T]S\):/ KAFKA_CFG_\1:/; s/image: .*/image: bitnami\/kafka:3.9.0/' \
	"$top/compose/combined-3.yaml" >compose.yaml
check "case 13: Bitnami's own default counts" says 0 'offsets.topic.replication.factor is 1 by default.*KAFKA_CFG_OFFSETS' \
	validate minority-outage --compose compose.yaml

cat >draft.yaml <<END
name: draft
cluster: {compose: $top/compose/combined-3.yaml}
topics: {orders: {}}
workloads: {writer: {produce: orders, rate: 20/s}}
phases: [{name: a, for: 5s, expect: [available: 99.9%, outage: 15s, resumes: 30s]}]
END
check "case 14: the short forms are accepted" has_no_finding draft.yaml
sed -i.old 's/orders: {}/orders: {min.insync.replicas: 2}/; s/resumes:/recovery:/' draft.yaml
check "and first attempts are led to them" says 2 "under 'config'.*did you mean 'resumes'" validate draft.yaml

# shows RULE RUN PATTERN
shows() {
	unpack "$2"
	"$KCHAOS" report "$work/$2" | tr -s ' \n' ' ' >"$work/report"
	check "$1: $2 shows the harm" grep -qE -- "$3" "$work/report"
}
shows few-voters controller-only 'no active controller'
shows few-brokers live-causes-no-volume 'unavailable'
shows replication-factor one-offsets-replica 'reader unavailable for 20'
shows min-isr-too-high live-questions-min-isr 'board unavailable for 20'
shows "min-isr-too-low and unclean-election" unclean-election '[1-9][0-9]* (acknowledged records )?lost'
shows short-retention live-questions-retention '607 records skipped'
shows short-retention live-causes-expired 'offsets of its empty group had expired'
shows data-not-on-volume live-causes-no-volume '101 of 101 acknowledged'
shows data-in-memory live-causes-data-in-memory '101 of 101 acknowledged'
shows no-graceful-shutdown minority-no-exec 'unavailable for 7.98 s'
shows ignored-setting wrong-role 'has no effect on b1'

unpack one-late-record
check "case 10: one late record decides nothing" says 0 '✓[^✓✗]*one late record decides nothing' report "$work/one-late-record"
