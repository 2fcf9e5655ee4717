#!/bin/bash
# Services and a broker that end by themselves: `exited: 0` fails, and every report names them.
# Covers: src/runner/observe/engine_watch src/application/run/clients
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

tools=$(live "$top/compose/image/helper.sh" --print) || exit 1

# A service ends when its file appears. The broker ends when it cannot write a checkpoint.
cat "$top/tests/live/start/smallest.yaml" - >"$work/compose.yaml" <<YAML
      KAFKA_LOG_DIRS: /tmp/logs
      KAFKA_REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS: 500
  setup: {image: "$tools", command: [echo, done]}
  worker:
    image: "$tools"
    tty: true
    environment: {DB_PASSWORD: very-secret-word}
    command: [sh, -c, 'until [ -e /tmp/end ]; do sleep 0.2; done; echo "no login with \$\$DB_PASSWORD <b>"; echo "  at main"; exit 7']
  phoenix:
    image: "$tools"
    restart: always
    command: [sh, -c, 'until rm /tmp/end 2>/dev/null; do sleep 0.2; done; echo burnt; exit 3']
  idle: {image: "$tools", command: [sleep, "600"]}
YAML
cat >"$work/exits.yaml" <<YAML
name: exits
cluster: {compose: compose.yaml}
topics: {t: {partitions: 1, replication: 1}}
workloads: {writer: {produce: t, rate: 10/s}}
phases:
  - {name: killed, settle: false, do: [kill: idle], for: 1s, expect: [exited: 0]}
  - name: crashes
    do:
      - command: {on: "worker, phoenix", run: "(sleep 2; touch /tmp/end) >/dev/null 2>&1 &"}
      - command: {on: kafka1, run: "until mkdir /tmp/logs/replication-offset-checkpoint.tmp; do :; done"}
      - command: {run: "docker wait \$\$KCHAOS_PROJECT-kafka1-1 \$\$KCHAOS_PROJECT-worker-1", timeout: 60s}
      - wait: 3s
    for: 1s
expect: [exited: 0]
YAML

run exits "$work/exits.yaml"
names() { grep -qF "$2" "$1" || { sed 's/^/# /' "$1" | head -n 60 && false; }; }

check "the run fails" is "$rc" 1 exits
check "not in the phase with the kill" test "$(field exits '[x["verdict"] for x in r["expectations"]]')" = "['pass', 'fail']"
check "results.json has the three exits" test \
	"$(field exits 'sorted((x["name"], x["exit_code"], bool(x["started_again_ns"])) for x in r["exits"])')" = \
	"[('kafka1', 1, False), ('phoenix', 3, True), ('worker', 7, False)]"
check "the screen has the service" names "$work/exits.out" 'worker exited by itself (exit code 7); it stayed down'
check "and its last message" names "$work/exits.out" 'its log says: no login with *** <b>'
check "the broker has its error" test "$(field exits '["Exception: " in x["cause"] for x in r["exits"] if x["node"]]')" = "[True]"
for format in text html md junit; do
	"$KCHAOS" report --format "$format" -o "$work/report.$format" "$work/exits" >/dev/null 2>&1
	check "$format has the exit" names "$work/report.$format" 'phoenix exited by itself (exit code 3)'
	check "$format has the last lines" names "$work/report.$format" 'at main'
done
check "the password is written nowhere" test -z "$(grep -rl very-secret-word "$work/exits" "$work"/report.*)"
check "kchaos does not wait for a broker that is gone" names "$work/exits/events.jsonl" 'all brokers have exited'

restarted_by_docker() {
	cat "$top/tests/live/start/smallest.yaml" - >"$work/compose.yaml" <<<"    restart: always"
	cat >"$work/lapse.yaml" <<-YAML
		name: lapse
		cluster: {compose: compose.yaml}
		topics: {t: {partitions: 1, replication: 1}}
		workloads: {writer: {produce: t, rate: 10/s}}
		phases:
		  - {name: lossy, do: [loss: {node: kafka1, percent: 0.1%}, command: {on: kafka1, run: kill 1}], for: 6s}
		  - {name: back, until: {served: all}}
		expect: [lost: 0]
	YAML
	run_live lapse "$work/lapse.yaml"
	check "a node that Docker restarts under a network fault leaves no pass" is $? 4 lapse
	check "the screen says why" names "$work/lapse.out" 'kafka1 was started again at'
}
live restarted_by_docker
live check "nothing of it is left" nothing_left
