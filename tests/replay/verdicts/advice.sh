#!/bin/bash
# The next step after a failure, on kept runs whose expectations are replaced: advice with evidence, none without, and the
# same in every format. live/verdicts/advice.sh applies it to real clusters.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

# expecting RUN PHASE KIND KEY=VALUE... : a kept run gets this expectation alone; a VALUE is text, or the canonical number
expecting() {
	[ -d "$work/$1" ] || unpack "$1"
	python3 - "$work/$1/run.json" "${@:2}" <<'PY'
import json, sys
path, phase, kind, *pairs = sys.argv[1:]
run = json.load(open(path))
params = {k: {"text": v, "num": int(v) if v.isdigit() else 0} for k, v in (p.split("=") for p in pairs)}
run["plan"]["expects"] = [{"kind": kind, "params": params, "text": kind, "phase": int(phase), "line": 1}]
json.dump(run, open(path, "w"))
PY
}

# steps RUN WANTED : its next steps are "KIND[:OF] SETTING=VALUE>ADVISED ...; ...", with "look" for one without a kind
steps() {
	local found
	found=$("$KCHAOS" report --format json "$work/$1" | python3 -c '
import json, sys
def text(s):
    changes = ["{setting}={value}>{advised}".format(**c) for c in s["changes"]]
    return " ".join([":".join(filter(None, [s["kind"] or "look", s["of"]])), *changes])
print("; ".join(text(s) for x in json.load(sys.stdin)["expectations"] for s in x["next_steps"]))')
	[ "$found" = "$2" ] || echo "# found: $found"
	[ "$found" = "$2" ]
}

says() { # RUN FORMAT TEXT
	"$KCHAOS" report --format "$2" "$work/$1" | tr -s ' \n' ' ' | grep -F -- "$3" >/dev/null
}

readonly s=000000000
session="broker-session broker.session.timeout.ms=9000>4000 broker.heartbeat.interval.ms=2000>1000"
expecting minority-kill 1 outage workload=checkout at_most=16$s
check "what holds has no next step" steps minority-kill ""
expecting minority-kill 1 outage workload=checkout at_most=9$s
check "the largest value that meets the limit is advised" steps minority-kill \
	"broker-session broker.session.timeout.ms=9000>6000 broker.heartbeat.interval.ms=2000>1500"
expecting minority-kill 1 outage workload=checkout at_most=1$s
check "no value meets this limit, so none is advised" steps minority-kill look
check "which is said" says minority-kill short "no shorter timeout meets the limit of 1.00 s"
expecting minority-kill 1 outage workload=checkout at_most=7$s
for format in short text junit tap summary html json; do
	check "$format has setting, value, rule and price" says minority-kill $format \
		"(now 9000 and 2000). Then a dead broker is fenced after about 3 to 4.5 s"
	check "$format has the advised value" says minority-kill $format broker.session.timeout.ms=4000
	check "$format has its heartbeat" says minority-kill $format broker.heartbeat.interval.ms=1000
done
expecting minority-kill 1 outage workload=checkout at_least=20$s
check "an outage that is too short is not shortened" steps minority-kill look
expecting minority-kill 1 available workload=checkout at_most=100000
check "nor is too much service raised" steps minority-kill look
expecting minority-kill 1 available workload=checkout at_least=990000
check "too little service gets the advice of its outages" steps minority-kill "$session"
expecting minority-kill 1 latency workload=checkout max=7$s
check "so does the longest latency, and then how to get an error sooner" steps minority-kill \
	"$session; look:checkout message.timeout.ms=>6900"
expecting minority-kill 1 latency workload=checkout p50=1
check "but not the median" steps minority-kill look
expecting minority-kill 1 lag workload=ledger time=1
check "a lag has a next step" says minority-kill short "Hint: "
expecting minority-kill 1 outage workload=checkout at_most=7$s
rm "$work"/minority-kill/{compose.yaml,snapshots.jsonl}
check "a value that is unknown is not guessed" steps minority-kill look

expecting minority-outage 1 outage workload=checkout at_most=1$s
check "an orderly stop waits for no session" steps minority-outage look
expecting pause-controller 1 available workload=checkout at_least=990000
check "a pause that ended before the session blames only the election" steps pause-controller \
	"controller-election controller.quorum.fetch.timeout.ms=2000>1000"
expecting majority-outage 3 quorum leader=present within=1$s
check "no timeout helps without a majority" steps majority-outage look
expecting group-outage 1 outage workload=desk at_most=6$s
check "a dead coordinator is replaced after its session" steps group-outage "$session"
expecting slow-follower 1 available workload=checkout at_least=990000
check "a slow follower leaves the ISR by its lag" steps slow-follower "replica-lag replica.lag.time.max.ms=10000>5000"

expecting acks1-loss -1 lost at_most=0
check "acks=1 lost records" steps acks1-loss "acks:hasty acks=1>all"
check "which is said briefly" says acks1-loss short "Fix: run with \`--set client/hasty:acks=all\` (now 1). Cost: slower writes"
expecting acks1-loss -1 lost at_least=1000
check "too few lost records get no advice" steps acks1-loss look
expecting unclean-election -1 lost at_most=0
check "an election that was requested is not blamed on the setting" steps unclean-election \
	"raise-min-isr:payments min.insync.replicas=1>2"
expecting held-back-replica -1 lost at_most=0
check "an ISR of two is not blamed on its minimum" steps held-back-replica \
	"clean-elections:payments unclean.leader.election.enable=true>false"

for term in "no leader" "dead node in the ISR"; do
	check "explain '$term' names the setting" grep -q broker.session.timeout.ms <<<"$("$KCHAOS" explain "$term")"
done

unpack coordinator-backoff
check "a producer that was slow to find its new coordinator gets a shorter backoff" says coordinator-backoff short \
	"--set client/checkout:reconnect.backoff.max.ms=1000"

lacks() { ! says "$@"; }
for name in aborted-by-fault live-questions-packet-loss live-kubernetes-careless live-questions-lost-voter wrong-role; do unpack $name; done
check "a frozen broker gets no advice about its shutdown, and a hint is no fix" lacks aborted-by-fault short "Fix:"
check "lost packets of clients are not blamed on a replica" says live-questions-packet-loss short "Fix: repair the network between app"
check "the temporary topic of watch gets no setting" lacks live-kubernetes-careless short min.insync.replicas=1
check "a fix for two failures is printed once" test "$("$KCHAOS" report --format short "$work/live-questions-lost-voter" | grep -c Fix:)" = 1
check "a setting on the wrong role is moved" says wrong-role short "--set controllers:unclean.leader.election.enable=true"
sed -i 's/"environment": *{/&"adopted": {"text": "own", "num": 0}, /' "$work/wrong-role/run.json"
check "an adopted cluster gets the same fix" says wrong-role short "unclean.leader.election.enable=true"
check "but no option that it would refuse" lacks wrong-role short "--set controllers:"

verbs='add|allow|bring|check|close|elect|free|give|keep|let|lower|make|raise|remove|repair|run|set|shorten|start|stop|store|take|use'
check "each fix begins with a verb" test -z "$(grep -hE 'X\((REMEDY|USUAL|NEXT_(SKIP|KEYS|TOPIC)|ARRIVAL_NEXT)_' "$top"/src/model/messages/{causes,changes,findings,arrival*}.h |
	grep -vE "_[A-Z_]+, \"($verbs) " | tee -a /dev/stderr)"
