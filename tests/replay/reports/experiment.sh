#!/bin/bash
# The last screen and the top of the page tell the experiment: what was done, what happened and why, and nothing that is true of any run.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

# tell RUN FORMAT : the report on one line, as $work/RUN.FORMAT
tell() {
	[ -d "$work/$1" ] || unpack "$1"
	[ -s "$work/$1.$2" ] || "$KCHAOS" report "$work/$1" --format "$2" | sed 's/<[^>]*>/ /g' | tr -s ' \n' ' ' >"$work/$1.$2"
}
says() { tell "$1" "${3:-short}" && grep -qE -- "$2" "$work/$1.${3:-short}"; } # RUN PATTERN [FORMAT]
lacks() { tell "$1" "${3:-short}" && ! says "$@"; }

check "a full screen has every stop and start" says homework-no-exec \
	'kafka1 stopped .* kafka3 stopped .* kafka1 started .* kafka3 started'
check "the page has the outages of writing and reading" says homework-no-exec \
	'event-writer unavailable for 11.28 s .* event-reader unavailable .* event-writer unavailable for 32.85 s' html
check "for which those of probes give way" lacks homework-no-exec 'topic-creator unavailable'
check "causes follow in order of time" says homework-no-exec \
	'first dead node in the ISR for 6.27 s \(kafka1 was down\); then no quorum: [^:]*; then no leader [^;]*; then rebalance' html
check "also in the write-up" says homework-no-exec \
	'at first a new active controller was being elected; then [^;]*could not reach it; then there was no active controller' md
check "a probe has no container" lacks homework-no-exec 'container of the application' md

check "partitions that kept their leader wait for the dead follower" says controller-only \
	'4 partitions still had a leader, but acks=all waited for kafka2' html
check "and are not said to lack one" lacks controller-only 'no leader for'
check "nor in the write-up" says controller-only 'some partitions got no new leader, and others waited for a replica' md

check "an election is called so" says live-transactions-aborted '5.70 s controller election'
check "and is no loss of the quorum" lacks live-transactions-aborted 'no quorum'
check "which the loss of a majority is" says live-causes-lost-majority '21.98 s, until the end of the run no quorum'
check "an ISR that nobody can change is stale" says live-causes-lost-majority 'in-sync replicas \|3-+\|3 \(stale\)'
check "the legend has only the signs that are drawn" says live-causes-lost-majority 'a column █ available ░ unavailable'

check "the verdict has the length that stands above it" says jbod \
	"writer unavailable for 31.13 s .* FAIL writer unavailable for 31.13 s, 13.21 s of it in 'disk fails'"
check "a phase without room is cut, and needs no key" says jbod '\|disk fails +\|disk[a-z ]*…\|restart'
check "a failure does not praise the cluster" lacks live-transactions-aborted 'reported no partition|set up to survive'
check "a single broker takes one line" says live-causes-prefetch 'cluster there is only one node, so its loss is an outage'
check "without a list of settings" lacks live-causes-prefetch 'needs 3'
check "a lag is a sentence" says live-causes-prefetch 'FAIL consumer c lagged by 1257 records'
check "a longer fault was not tried, rather than not seen" says guide-shop-fixed \
	'not tried .*; Kafka down for longer than 13 s details .* 6 of 11 checks ran'
check "an outage is not longer than the run" says random-6 'writer unavailable for 11.98 s, until the end of the run'
check "the duplicates of a pass are explained" says live-bulk 'perf stored 990 duplicates: it has no idempotence'
check "losses of kchaos' producers are traced" says live-captured-clients-clients "22 lost by the scenario's own producers"

check "the stopped node is not called the new leader" lacks first-run 'kafka3 was the leader of payments/2 and available' text
check "which is named" says first-run 'kafka1 was the leader of payments/2 and available from \+8.22 s on' text
check "an expectation has the error bar of its outage" says first-run '869 ms ± 466 ms \(ledger, payments/2' html
check "which has no other" lacks first-run '869 ms ± [^4]' html
check "and no cause that took effect after its end" lacks first-run 'effective at \+10.61 s' html
check "a pause has neither parts nor a cause" says first-run 'ledger, checkout unavailable for under 1 s \+21.0 s'
check "nor in the write-up" says first-run 'checkout. and .ledger. were unavailable for under 1 s\. ' md
check "a loss is dated by the fault that dropped most of it" says guide-check-bugs \
	"29 lost by api: result of send not checked[^✗]* in 'refused writes' \(21 of them\)"
check "and quoted with an error of that time" says late-outbox '55 lost by enricher[^✗]* Log: [a-z.]*MessageSizeTooLargeError'
check "an order that could not be compared was not tried" lacks late-outbox 'tried and not found:[^.:]* out of order' text
[ "$bad" = 0 ]
