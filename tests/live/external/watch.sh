#!/bin/bash
# `kchaos watch` on three processes: brokers that move, join and leave, a failing command, Ctrl-C, and a
# cluster that deletes no topics.
# Covers: src/external/cli/cmd_watch src/runner/fault/maintenance src/model/cluster/address_book
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/external/processes_lib.sh
. "$here/processes_lib.sh"
live nodes_up

measure move watch "${bootstrap:-}" -- sh -ec "echo working; n='$nodes_command'; \$n add 4; \$n stop 2; \$n move 2; \$n start 2; \$n ready 2; \$n stop 4"
passes
says 'kafka4 joined.*kafka4 stopped responding'
says 'kafka2 stopped responding, for'
is_live || exit
check "the command's output is shown" grep -qx working move.err
check "each broker leads a partition" lacks grep -q 'leads no partition' move.err

measure failing watch "$bootstrap" -- false --token=very-secret-word
check "a failing command is no pass" test "$rc" != 0
says 'INCONCLUSIVE.*exit code 1'
check "its secret is written nowhere" lacks grep -rq very-secret-word failing failing.out failing.err kchaos-watch.yaml

measure_in_background interrupted 'Ctrl-C ends it' watch "$bootstrap"
sleep 2
kill -INT $pid
wait $pid
rc=$?
passes
check "nothing is left" nothing_of_runs

nodes down
for id in 1 2 3; do
	echo delete.topic.enable=false >>"kafka/node-$id/server.properties"
	nodes start $id
done
nodes ready 1 2 3
check "a topic that would stay is not created" refused delete.topic.enable=false watch "$bootstrap" -- true
check "nothing is left" nothing_of_runs
