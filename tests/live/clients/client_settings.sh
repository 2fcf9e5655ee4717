#!/bin/bash
# Settings of clients take effect on a real cluster: auto.offset.reset, partitioner, acks -1, bootstrap servers,
# transactions that are aborted on purpose, and latency from sending to receiving.
# Covers: src/kafka/client/conf src/runner/load/drivers/librdkafka_
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

# holds EXPRESSION : over the workloads of results.json by their names, w
holds() { test "$(field settings "(lambda w: bool($1))({x['name']: x for x in r['workloads']})")" = True; }

run settings "$here/client-settings.yaml"
check "the run passes" is "$rc" 0 settings
live check "a limited setting is a warning" grep -q "'retry.backoff.ms' is limited to 1000.*K245" "$work/settings.err"
check "the document has the value that applied" \
	grep -q "retry.backoff.ms.*1000.*set to.*10000" <("$KCHAOS" report "$work/settings" --format md --verbose 2>/dev/null)
for reader in latest strict committed; do
	check "$reader receives every record" holds "w['$reader']['run']['due'] > 0 and w['$reader']['run']['unknown'] == 0"
done
check "records in turn go to the stopped broker, too" holds "w['in-turn']['phases'][2]['rejected'] > 0"
# It draws once more if the first partition has no leader: a ninth of the records fail, instead of a third.
check "the partitioner mostly avoids it" holds "w['chooses']['run']['rejected'] < w['in-turn']['run']['rejected'] * 2 / 3"
check "a running client does not need its bootstrap server" holds "w['running']['run']['rejected'] + w['running']['run']['unknown'] == 0"
check "a new one does, and has an outage" \
	holds "w['fresh']['phases'][2]['rejected'] > 0 and w['fresh']['phases'][2]['longest_outage_ns'] > 5e9"
check "whose reason is its bootstrap server" holds "'bootstrap servers down' in [x['reason'] for x in w['fresh']['windows']]"
check "a new one with other bootstrap servers is served" holds "w['other']['phases'][2]['due'] > 100 and w['other']['run']['rejected'] == 0"
check "a third of the transactions are aborted on purpose" \
	holds "0.2 < w['aborts']['transactions']['aborted_on_purpose'] / w['aborts']['transactions']['committed'] <= 0.6"
size() { stat -c %s "$work/settings/load/$1-0.consumed"; }
check "their records are in the log" test "$(size everything)" -gt $(($(size committed) * 5 / 4))
check "the time from sending includes that until the acknowledgement" \
	holds "w['latest']['run']['end_to_end']['avg_ns'] > w['latest']['run']['latency']['avg_ns']"
live check "nothing is left" nothing_left
