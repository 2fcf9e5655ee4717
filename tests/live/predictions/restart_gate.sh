#!/bin/bash
# The rest of docs/guides/restarts.md on 3 controllers and 3 brokers: the remedies, the hook, the pipe from Kafka's tools, and
# the loop while other nodes are killed.
# Covers: src/predict/what_if/restart_ src/predict/cli/what_if_wait docs/guides/restarts.md
# shellcheck disable=SC2317 # check calls the functions
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/predictions/restarts_lib.sh
. "$here/restarts_lib.sh"

call up kchaos up "$top/compose/dedicated-3c3b.yaml" --project "$project"
check "the cluster starts" is "$rc" 0 up
[ "$failed" = 0 ] || exit 1
SERVERS=$(servers_of kafka1 kafka2 kafka3)
export SERVERS

# ---- the remedies ----

kafka-topics.sh --bootstrap-server "$SERVERS" --create --topic strict --partitions 3 --replication-factor 3 --config min.insync.replicas=3 >/dev/null
kafka-topics.sh --bootstrap-server "$SERVERS" --create --topic single --replica-assignment 1,2,3 >/dev/null
call ignored kchaos what-if "$SERVERS" --stop 2 --wait 2m --ignore 's*'
check "with both topics ignored a broker can be stopped" is "$rc" 0 ignored
call blocked kchaos what-if "$SERVERS" --stop 2 --wait 3s --reassignment plan.json
check "otherwise not, and the wait ends" is "$rc" 1 blocked
check "it has said that waiting does not help" grep -q 'waiting for a change of single, strict' blocked.err
check "a partition that blocks has its ISR and minimum" grep -qE '^single/1 +2 +2 +[12] +0 in sync, offline' blocked.out
sed -n 's/^    kafka-/kafka-/p' blocked.out >remedy
sed 's/^/# /' remedy
chmod a+r plan.json
call remedy sh -e remedy
check "Kafka's tools take the remedy as it is printed" is "$rc" 0 remedy
call mended kchaos what-if "$SERVERS" --stop 2 --wait 2m
check "and the broker can be stopped" is "$rc" 0 mended

# ---- the hook and the pipe ----

documented pod.yaml
hook=$(sed -n 's/^ *- \(sleep .*\)/\1/p' pod.yaml)
call hook env HOSTNAME=kafka-2 sh -c "$hook"
check "the hook's command asks about the node of its pod" grep -q '^Stopping node 2 now: no outage' hook.out

documented by-tools
: >client.properties
call piped sh by-tools
# The tools show one moment, in which a voter may lag on a busy machine.
check "the output of Kafka's tools gets a verdict" grep -qE '^Stopping node 2 now: (no|an) outage' piped.out
sed 's/^/# /' piped.out

# ---- the loop, disturbed ----

# Broker 3 is killed after the restart of broker 1, and a controller that is not next after that of broker 3.
cat >bin/restart-and-kill <<'END'
#!/bin/sh
restart-nodes "$@" || exit
case $1 in
1) victim=3 ;;
3) victim=$(cat "$work/victim") ;;
*) exit 0 ;;
esac
docker kill "$(container-of "$victim")" >/dev/null
END
chmod +x bin/restart-and-kill

# says TEXT : waits until the loop prints it
says() {
	until grep -qE "$1" loop.err; do
		kill -0 "$loop" 2>/dev/null || return 1
		sleep 0.2
	done
}

# stays_at NODES : they are all that has been restarted, also some queries later
stays_at() { sleep 5 && [ "$(paste -sd ' ' restarted)" = "$1" ]; }

documented rolling-restart
sh rolling-restart "$SERVERS" restart-and-kill >loop.out 2>loop.err &
loop=$!
check "with broker 3 killed, the loop waits for it once broker 1 is back" says 'waiting for node 3 to be in sync'
victim=$(sed -n 's/^5 .*node \([0-9]*\)$/\1/p' loop.out)
echo "$victim" >victim
check "and restarts no other" stays_at 1
docker start "$(container-of 3)" >/dev/null
check "with controller $victim killed, it waits for that" says "waiting for node $victim to catch up"
check "and restarts no other" stays_at "1 2 3"
docker start "$(container-of "$victim")" >/dev/null
wait "$loop"
check "then it goes on to its end" is "$?" 0 loop
check "and has restarted all six" test "$(sort -n restarted | paste -sd ' ')" = "1 2 3 11 12 13"
sed 's/^/# /' loop.err
exit $failed
