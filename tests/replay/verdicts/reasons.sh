#!/bin/bash
# Outages of recorded runs have the reasons that the nodes' logs and the ledgers show. Some of the runs were
# interrupted after the outage that matters.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

# $work/NAME.outages gets a line for each outage of a kept run, "WORKLOAD PART | CAUSE | CLIENT'S SHARE IN S |
# REASON | ALL ITS REASONS | EVIDENCE"; one for each stale controller, and one for each meaning of a log line.
kept_runs --also={isr-of-one,paused-transactions,jbod,disk-full,killed-member,kill-at-the-end,follower-fetch,random-2023} \
	--also={slow-follower,split-brain,one-way-partition,homework,design-dual-write,kafka-go-correct,design-outbox,consumer-ends} \
	--also={dead-coordinator,live-programs,overdue-polls,one-offsets-replica,full-below-min-isr,hunt-failed-commit} en.json en.short
python3 - "$work" "${reports[@]/%//en.json}" <<'PY' || exit 3
import json, pathlib, sys
for path in map(pathlib.Path, sys.argv[2:]):
    results = json.loads(path.read_bytes())
    with open(f"{sys.argv[1]}/{path.parent.name}.outages", "w", encoding="utf-8") as out:
        for workload in results["workloads"]:
            for window in workload["windows"]:
                cause = window["cause"] or {}
                share = cause.get("client_share_ns")
                print(workload["name"] + " " + window["part"],
                      results["actions"][cause["action"]]["action"] if cause else "-",
                      "-" if share is None else round(share / 1e9), window["reason"],
                      ", ".join(reason["name"] for reason in window["reasons"]), *window["evidence"], sep=" | ", file=out)
        for stale in results["stale_controllers"]:
            print("stale for", round((stale["to_ns"] - stale["from_ns"]) / 1e9, 1), file=out)
        for row in results["log_digest"]:
            print("log", *row.values(), file=out)
PY

has() { grep -Eq -- "$2" "$work/$1.outages"; }
lacks() { [ -s "$work/$1.outages" ] && ! has "$@"; }

check "a leader that cannot reach its followers is cut off" has isr-of-one \
	'^writer numbers/0 \| partition \| 0 \| leader cut off \|.* kafka2 \(partition at \+3.01 s\) led numbers/0'
check "and is neither missing nor dead" lacks isr-of-one 'no leader|dead node'
check "a reader waits for the transaction of a paused producer" has paused-transactions \
	"^reader queue/0 \| pause-client \| - \| open transaction \|.* a transaction of 'txn' "
check "a failed disk is named" has jbod \
	'^writer orders/1 \|.*\| failed log directory \|.* in /var/lib/kafka/data/d1, which failed at \+3.98 s'
check "also while the leader holds the write that met the failure" has jbod \
	'^writer orders/1 \| command \| 0 \| failed log directory \|'
unpack jbod
python3 - "$work/jbod/run.json" <<'PY'
import json, sys
run = json.load(open(sys.argv[1]))
limits = {"refusing": {"text": "0", "num": 0}, "within": {"text": "15s", "num": 15 * 10**9}}
run["plan"]["expects"] = [{"kind": "partitions", "params": limits, "text": "partitions", "phase": -1, "line": 1}]
json.dump(run, open(sys.argv[1], "w"))
PY
"$KCHAOS" analyse "$work/jbod" >"$work/jbod.out"
check "partitions that wait for it do not pass by their metadata" [ $? = 4 ]
check "nobody waits for those of a broker that has exited" [ "$(grep -c 'unknown state' "$kept/reports/disk-full/en.short")" = 0 ]
check "a broker that was never down is not returning" lacks jbod 'replica returning'
check "a partition that kept its leader has no backoff" lacks jbod '^writer orders/[0145] .*replica backoff'
check "the wait for a dead member's session is not the client's" has killed-member \
	'^worker jobs/1 \| kill-client \| 0 \| rebalance \|'
check "an outage that outlasts the last phase keeps its reason" has kill-at-the-end \
	'^checkout payments/2 \| kill \|.*\| no leader \|'
check "and the end of the phase is no loss of the quorum" lacks kill-at-the-end 'no quorum'
check "a consumer in the rack of a stopped follower gets a hint" has follower-fetch \
	'^near events/0 \|.*client.rack.* kafka2 '
check "a request of new-client waits behind the one before" has random-2023 \
	'^asker orders/1 \|.*\| behind another partition \|.* its previous request, for orders/0,'
check "a slow follower slows writers and readers" \
	[ "$(grep -c '| rate | 0 | slowed by the fault |' "$work/slow-follower.outages")" = 4 ]
check "a broker with a full disk exits" has disk-full \
	'\| fill-disk \| 0 \| broker exited \|.* kafka3 ended by itself at \+18.54 s, with exit code 1'
check "a healthy partition waits behind another one" has split-brain \
	'^checkout payments/3 \| partition \| 0 \| behind another partition \|'
check "a controller is stale until its log says that it resigned" has split-brain '^stale for 1.3$'
check "and not at all if it resigned before the election" lacks one-way-partition '^stale'
check "a busy controller is no loss of the quorum" lacks homework 'quorum had no leader from \+2[0-9]\.'
check "nor is it out of reach" has homework '^office any broker \| - \| - \| unknown \| unknown \|'
check "a controller that stops in order leads until it ends" has homework \
	'^office .* the quorum had no leader from \+62.24 s'
check "a retry is not a new controller" has homework 'tried [^ ]+ as the controller'
check "an outage without a cause says so" grep -q 'the cause was not found; all .* received a response' "$work"/*.outages
check "an application has the reasons of the topic that it writes" has design-dual-write \
	'^users api \| kill \| 0 \| node down \|.* all brokers were down from \+35.90 s'
check "also lost responses" has design-dual-write '^users api \| lose-responses \| 0 \| responses lost \|'
check "and refused writes" has design-dual-write '^users api \| refuse-writes \| - \| refused \|.* topic orders '
check "its restart is told beside its recovery" has design-dual-write 'available from [^|]*; api \(kill at '
check "a request that it had in hand is hit, too" has kafka-go-correct '^users [^|]*\| kill \|[^|]*\| no quorum \|'
check "an outbox has none of Kafka's reasons" lacks design-outbox '^users .*(orders/|all brokers|topic orders)'

screen_has() { grep -Eq -- "$2" <<<"$(tr -s ' \n' ' ' <"$kept/reports/$1/en.short")"; }
check "a consumer that ended before there was lag did not come back" screen_has consumer-ends 'broken: never came back'
check "its group does not work while the only broker is down" screen_has consumer-ends 'group old (█)+(·){25}'
check "a program's stall has Kafka's part and its own" screen_has dead-coordinator \
	'could not serve it for 10.89 s .* it took 22.15 s, until kafka3 was back'
check "unless it had exited" screen_has live-programs 'group mailer stalled as mailer ceased to run'
check "overdue polls explain records that are delivered again" screen_has overdue-polls 'delivered again .* Fix: raise max.poll.interval.ms'
check "a group with one copy of its offsets needs more" screen_has one-offsets-replica 'Fix: give __consumer_offsets 3 replicas'
check "a full queue is told beside the outage that filled it" screen_has full-below-min-isr 'below min ISR.* the queue of app was full'
check "records that fail with their commit have the reason of that commit" has hunt-failed-commit \
	'\| replica returning \| replica returning \|.* ISR of hunt-copies/0 again until \+32.18 s'
