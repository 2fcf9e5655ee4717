#!/bin/bash
# The CPU weight, as the engine and the kernel show it: the same for nodes and services, none if it is switched off or the
# user has set one, and none for an adopted cluster.
# Covers: src/runner/cluster/cpu_priority src/runner/cluster/docker_start src/runner/cluster/docker_recreate
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

tools=$("$top/compose/image/helper.sh" --print) || exit 1
cat "$here/smallest.yaml" - >"$work/compose.yaml" <<YAML
      KAFKA_JVM_PERFORMANCE_OPTS: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
  app: {image: "$tools", command: [sleep, "600"], stop_signal: SIGKILL, cpu_shares: "\${APP_SHARES:-0}"}
YAML
cat >"$work/idle.yaml" <<YAML
name: idle
cluster: {compose: compose.yaml}
topics: {t: {partitions: 1, replication: 1}}
workloads: {writer: {produce: t, rate: 5/s, late_after: 20s}}
phases: [{name: limited, do: [cpu: {node: app, limit: 0.5, for: 1s}], for: 2s}]
expect: [lost: 0]
YAML

shares() { docker inspect -f '{{.HostConfig.CpuShares}}' "$project"-{kafka1,app}-1 | xargs; }
weight() { cgroup_value "$project-app-1" cpu.shares cpu.weight; }
state_of() { field "$1" 'r["environment"]["cpu priority"]'; }
start() { "$KCHAOS" down -q "$project" && "$KCHAOS" up -q -p "$project" "$work/compose.yaml" "$@" >/dev/null; }

run given --keep "$work/idle.yaml"
check "a run passes" is "$rc" 0 given
[ "$(state_of given)" != "not supported" ] || skip_all "the engine has no CPU weights"
check "it records that the weight was given" grep -qxE 'given|among containers' <(state_of given)
read -r node app < <(shares)
check "node and service have the same, also after a CPU limit ($node)" test "$node" -gt 1024 -a "$app" = "$node"
given=$(weight 2>/dev/null)

check "a cluster starts with --no-cpu-priority" start --no-cpu-priority
check "and has no weight" test "$(shares)" = "0 0"
if [ "$given" ]; then
	check "the kernel had a higher one before ($given)" test "$given" -gt "$(weight)"
else
	skip "the kernel had a higher one before" "the engine is on another kernel"
fi
record adopted run_adopted adopted "$work/idle.yaml"
check "a run on it passes" is "$rc" 0 adopted
check "and leaves it without a weight" test "$(state_of adopted) $(shares)" = "unchanged 0 0"

APP_SHARES=300 check "a cluster with a weight of the user starts" start
check "that weight stays, and the node gets none" test "$(shares)" = "0 300"
"$KCHAOS" down -q "$project"
check "nothing is left" nothing_left
