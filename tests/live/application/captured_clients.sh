#!/bin/bash
# The capture's counts against the truth: clients of four libraries list what was acknowledged to them, and
# another client lists what the topics have after lost responses and the death of a leader that was cut off.
# Covers: src/application/capture/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

programs=$top/tests/data/applications
libraries=$(live "$programs/libraries.sh") && live "$programs/image.sh" && live "$top/compose/host/packages.sh" image || exit 1
cp "$programs"/captured/clients.* "$work"
live javac --release 11 -cp "$libraries/java/*" -d "$work" "$programs/captured/Clients.java" || exit 1
mkdir -m 777 "$work/journal"
chmod 755 "$work"

cat "$top/compose/combined-3.yaml" - >"$work/compose.yaml" <<YAML
  python: &program
    image: kchaos/test-programs:1
    command: python3 /programs/clients.py
    stop_grace_period: 0s
    volumes: [".:/programs:ro", "./journal:/journal", "$libraries:/libraries:ro"]
    environment: {BROKERS: "kafka1:19092,kafka2:19092,kafka3:19092"}
  node: {<<: *program, command: node /programs/clients.cjs}
  java:
    <<: *program
    image: \${KAFKA_IMAGE:-apache/kafka:4.4.0}
    entrypoint: [java, -Xmx48m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "/programs:/libraries/java/*"]
    command: Clients
YAML
cat >"$work/clients.yaml" <<YAML
name: clients
cluster: {compose: compose.yaml, in_place: [journal]}
capture: true
topics:
  shared: {partitions: 3, replication: 3}
  stamped: {partitions: 1, replication: 3, config: {message.timestamp.type: LogAppendTime, compression.type: gzip}}
  booked: {partitions: 1, replication: 3}
workloads:
  own: {produce: shared, rate: 20/s, acks: 1, idempotent: false, late_after: 10s}
phases:
  - {name: steady, do: [command: {run: touch $work/journal/go}], for: 20s}
  - {name: lost responses, do: [lose-responses: brokers], for: 10s}
  - {name: cut off, do: [partition: kafka2], for: 4s}
  - {name: dead, do: [kill: kafka2, heal: {}], until: {isr: full, timeout: 90s}}
  - name: end
    do:
      - wait: 5s
      - command: {run: touch $work/journal/stop}
      - command: {run: 'until [ \$\$(ls $work/journal | grep -c acknowledged) = 9 ]; do sleep 0.5; done', timeout: 60s}
    for: 1s
expect: [lost: 0, duplicated: 0]
YAML

KCHAOS_CAPTURE_OWN=1 run clients --keep "$work/clients.yaml"
live docker exec "$project-python-1" python3 /programs/clients.py read >"$work/stored"
live witness clients "$work/stored" "$work/journal"

# counts NAME : acknowledged, lost and stored twice, by the lists
counts() {
	python3 - "$work/clients/witness" "$1" <<'PY'
import collections, pathlib, sys
work, name = pathlib.Path(sys.argv[1]), sys.argv[2]
acknowledged = (work / "journal" / f"{name}.acknowledged").read_text().split()
stored = collections.Counter(line.split()[1] for line in open(work / "stored") if f" {name}:" in line)
if name == "ping":
    print(len(acknowledged), 0, stored["ping:"] - len(acknowledged))
else:
    print(len(acknowledged), sum(v not in stored for v in acknowledged), sum(n - 1 for n in stored.values()))
PY
}
# client ID EXPRESSION : over its object in results.json, called c
client() { field clients "next($2 for c in r['capture']['clients'] if c['client_id'] == '$1')"; }
captured() { client "$1" "' '.join(str(c['records'][k]) for k in ('acknowledged', 'lost', 'duplicated'))"; }
same() { echo "# $1 | $2" && [ -n "$1" ] && [ "$1" = "$2" ]; }

check "the run fails" is "$rc" 1 clients
for name in plain safe hasty stamped ping booked python node java; do
	check "$name: acknowledged, lost and stored twice are true" same "$(captured $name)" "$(counts $name)"
done
check "so are those of kchaos, by its ledger" same "$(captured kchaos)" \
	"$(field clients "' '.join(str(r['settlement'][0][k]) for k in ('acked', 'lost', 'duplicated'))")"
check "acks=1 lost records" test "$(client hasty "c['records']['lost']")" -gt 0
for name in plain stamped ping node java; do
	check "$name: lost responses left duplicates" same \
		"$(client $name "[r['actions'][d['action']]['action'] for d in c['damages'] if d['kind'] == 'duplicated'][:1]")" "['lose-responses']"
done
check "all losses were observed" same "$(field clients "r['capture']['lost_observed']")" True
check "libraries and settings" same \
	"$(field clients "sorted((c['client_id'], c['family'], *c['acks'], c['idempotent']) for c in r['capture']['clients'] if c['client_id'] in ('hasty', 'safe', 'python', 'node', 'java'))")" \
	"[('hasty', 'librdkafka', '1', False), ('java', 'java', 'all', False), ('node', 'kafkajs', 'all', False), ('python', 'kafka-python', 'all', True), ('safe', 'librdkafka', 'all', True)]"
check "groups of both protocols" same \
	"$(field clients "[(g['name'], g['consumer_protocol'], g['session_timeout_ms']) for c in r['capture']['clients'] for g in c['groups']]")" \
	"[('node', False, 12000), ('reader', True, None)]"
check "no payload is in the run directory" test -z "$(grep -rl --exclude-dir=witness loremlorem "$work/clients")"
