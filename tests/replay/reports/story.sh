#!/bin/bash
# What the final screens and pages of kept runs say about causes: each loss has a time and a cause, the first cause of an outage is
# not left out, and elections are told.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

says() { grep -qE -- "$2" "$work/$1.screen"; } # RUN PATTERN
page_says() { grep -qE -- "$2" "$work/$1.page"; }

kept_runs --also={acks1-loss,one-way-partition,unclean-election,held-back-replica,clients,controller-only,leader-return} \
	--also={minority-kill,minority-outage,majority-outage,rolling-restart,split-brain,disk-replaced,four-nodes,homework} \
	--also={chaos-storm,transactions-kill} en.short en.json en.html
for folder in "${reports[@]}"; do
	tr -s ' \n' ' ' <"$folder/en.short" >"$work/${folder##*/}.screen"
	grep '^<li><b>' "$folder/en.html" | sed 's/<[^>]*>/ /g' | tr -s ' \n' ' ' >"$work/${folder##*/}.page"
done

check "no screen calls the cluster available beside an outage" test -z "$(grep -l 'cluster was available' "$work"/*.screen)"
check "each lost record is in one loss, which has a cause" python3 - "${reports[@]/%//en.json}" <<'PY'
import json, sys
for path in sys.argv[1:]:
    r = json.load(open(path))
    for s in r["settlement"]:
        own = [x for x in r["losses"] if x["workload"] == s["workload"]]
        assert sum(x["records"] for x in own) == s["lost"], path
        assert all(x["cause"] != "unknown" and x["from_ns"] <= x["to_ns"] for x in own), path
PY
check "acks=1 and the leader's death" says acks1-loss \
	'lost 400 records of payments/0, acknowledged between \+6.02 s and \+10.01 s not yet copied .* replaced kafka2 \(kill at \+10.00 s\)'
check "a leader that was replaced, and went on acknowledging" says one-way-partition \
	'lost 955 records .* replaced kafka2 \(partition at \+6.00 s\)'
check "an ISR of one, and the unclean election" says unclean-election \
	'ISR of one: only kafka3 was in sync from \+14.14 s on; unclean election: kafka1 was not in the ISR'
check "an unclean election after an ISR of two" says held-back-replica \
	'and \+26.02 s unclean election: kafka3 was not in the ISR'
check "a power cut" says clients 'of single/0, acknowledged between [^:]* damaged log: after power-cut'
check "an outage begins with the pause, not with the later kill" page_says acks1-loss \
	'careful unavailable for [0-9.]+ s [^:]*pause kafka3, kafka1 at \+6.00 s'
check "and with the controller's stop, not with the later one of a broker" page_says controller-only \
	'no answer from kafka2 [^:]*stop controller1 at \+8.00 s'
check "a preferred election is told" says leader-return 'preferred election: kafka3 took over payments/1, payments/5'
check "a failover is no election of these kinds" test -z "$(grep -lE '(unclean|preferred) election' \
	"$work"/{minority-kill,minority-outage,majority-outage,rolling-restart,split-brain,disk-replaced}.screen)"
check "a shorter outage has its own figure" page_says four-nodes 'checkout unavailable for 29.90 s; .*ledger for 21.42 s'
check "a controller without a majority is not told as one that works" page_says homework 'became the active controller, but only for'
check "a storm is told by its faults" says chaos-storm 'kafka2 killed'
check "rejected records are counted" says transactions-kill '0 duplicated, 11 rejected'
[ "$bad" = 0 ]
