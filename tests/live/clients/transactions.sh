#!/bin/bash
# Transactions on real clusters: aborted ones are counted and unseen, and a fenced producer is replaced. A record of an
# aborted transaction that somebody writes again outside of any is found, and so are transactions of which one
# partition lost its part. Commits that wait for a dead coordinator are an outage with that reason.
# Covers: src/runner/load/drivers/transaction src/runner/load/drivers/copy_source
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

# await_phase RUN N : until phase N (from 0) of this run has begun
await_phase() {
	for _ in $(seq 1800); do
		grep -q "\"event\":\"phase\",\"phase\":$2,\"begin\":true" "$work/$1/events.jsonl" 2>/dev/null && return 0
		kill -0 "$pid" 2>/dev/null || break
		sleep 0.1
	done
	return 1
}

disturb_transactions() {
	begin aborted transactions-aborted.yaml
	check "the last phase begins" await_phase aborted 2
	sleep 4
	# The first record of an aborted transaction, as docs/reference/run-directory.md describes the rows. It is one that the fault
	# aborted, unless the leader hung just after a commit: then the next one is in doubt, and one aborted on purpose will do.
	python3 - "$work/aborted" >"$work/record" <<'PY'
import json, struct, sys
d = sys.argv[1]
run = json.load(open(d + "/run.json"))["run_id"]
rows = open(d + "/load/copier-0.asked", "rb").read()[16:]
fields = (struct.unpack("<qqqqIihBB", rows[at:at + 44]) for at in range(0, len(rows) - 43, 44))
aborted = sorted((error == 0, seq) for _, _, _, _, seq, _, error, outcome, _ in fields if outcome == 2)
if aborted:
    print("kc1:%08x:0:%d:0;planted" % (run, aborted[0][1]))
PY
	check "a transaction was aborted" test -s "$work/record"
	bootstrap=$(bootstrap_of aborted)
	kcat -q -P -b "$bootstrap" -t orders -p 0 <"$work/record"
	# Another producer with the same transactional id takes the place of the workload's own, whose next client takes it back.
	id=$(python3 -c 'import json, sys; s = int(json.load(open(sys.argv[1]))["plan"]["seed"]); print("kchaos-%08x-copier" % ((s ^ s >> 32) & 0xffffffff))' "$work/aborted/run.json")
	echo "from another producer" | kcat -q -P -X "transactional.id=$id" -b "$bootstrap" -t orders -p 0 2>/dev/null
	# A third one dies within a transaction. Until its coordinator ends it, nobody reads on.
	(
		echo "from a producer that dies"
		sleep 5
	) | kcat -q -P -X transactional.id=dies -X transaction.timeout.ms=20000 -b "$bootstrap" -t orders -p 1 &
	sleep 3
	kill -9 $!
	wait $! 2>/dev/null
	wait "$pid"
}

record aborted disturb_transactions
check "the run fails" is "$rc" 1 aborted
echo "# $(field aborted '{k: v for k, v in r["workloads"][0]["transactions"].items() if k != "first_broken"}')"
check "by the visible record alone" \
	test "$(field aborted '[x["kind"] for x in r["expectations"] if x["verdict"] != "pass"]')" = "['aborted_visible']"
check "and it is the only one" test "$(field aborted 'r["workloads"][0]["transactions"]["aborted_visible"]')" = 1
check "the transaction of the dead producer did not keep records from being verified" \
	test "$(field aborted 'r["workloads"][0]["transactions"]["unverified"], r["workloads"][0]["transactions"]["held_back"]')" = "(0, 0)"
check "the fenced producer was replaced" test "$(field aborted 'r["workloads"][0]["transactions"]["fenced"] > 0')" = True
check "transactions were committed before and afterwards" \
	test "$(field aborted 'r["workloads"][0]["transactions"]["committed"] > 10')" = True

run torn "$here/transactions-torn.yaml"
check "a run with torn transactions fails" is "$rc" 1 torn
echo "# $(field torn '{k: v for k, v in r["workloads"][0]["transactions"].items() if k != "first_broken"}')"
check "they are counted" test "$(field torn 'r["workloads"][0]["transactions"]["torn"] > 3')" = True
check "and shown with what is left of them" \
	test "$(field torn 'all(0 <= t["found"] < t["records"] for t in r["workloads"][0]["transactions"]["first_broken"])')" = True

run coordinator "$here/transactions-coordinator.yaml"
check "a run without a coordinator of the transactions passes" is "$rc" 0 coordinator
longest='max(r["workloads"][0]["windows"], key=lambda w: w["to_ns"] - w["from_ns"])'
echo "# $(field coordinator "[(x['name'], x['ns']) for x in ${longest}['reasons']]")"
# The client's reconnect backoff then lasts up to 10 s by chance, so its part may be the longer one.
check "its commits waited for the coordinator" test "$(field coordinator \
	"max((x['ns'], x['name']) for x in ${longest}['reasons'] if x['name'] != 'client artefact')[1]")" = "coordinator gone"
live check "nothing is left" nothing_left
