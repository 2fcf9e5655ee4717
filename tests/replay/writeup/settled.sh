#!/bin/bash
# A write-up takes no passing state for the outcome of a step, and concludes in prose.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

write_up() { unpack "$1" && "$KCHAOS" report "$work/$1" --format md >"$work/md"; }
# part HEADING
part() { sed -n "/^##* $1/,/kchaos:end/p" "$work/md"; }
has() { grep -qE "$2" <(part "$1"); }
lacks() { has "$1" . && ! has "$@"; }

# Its first step ends by the clock, a second before the failover does.
write_up homework-no-exec
check "a step that is cut short says so, and not no" has 5a.1 '^\*\*Not known\.\*\* This step was cut short'
check "so does the answer about leaders" has 5a.2 '^This step was cut short'
check "writing that came back by itself went on" has Conclusions 'one of three nodes down \(kafka1\), writing went on after a pause of 11\.28 s'
check "without a majority it is no at once" has 5b.1 '^\*\*No\.'

write_up live-course-no-exec-homework
check "a step that has settled gives the lesson" has 5a.1 '^\*\*Yes, after a pause\.'
check "an ISR that grew and shrank was not the same throughout" has 5c.2 'had 2 replicas at the start and in the end'
check "the page has both outages of the writer" \
	test "$("$KCHAOS" report "$work/live-course-no-exec-homework" --format html | grep -o '<span>event-writer unavailable' | wc -l)" = 2

write_up live-course-no-exec-minority
check "the prediction knows that a stop is a crash" \
	grep -qE ' [5-9]-1[0-9] s' <("$KCHAOS" report "$work/live-course-no-exec-minority" | sed -n '/^  produce checkout /,/whole run/p')
check "a pause has one length" test "$(part Conclusions | grep -c '10\.91 s')" = 2

write_up homework-scripts
check "the conclusions have no lines of the terminal" lacks Conclusions '^- ([a-z]|Note:)|--capture'
check "the verdict says what was not checked" has 'A Kafka cluster' 'not checked: .*the records in critical'

write_up kafka-go-bugs
check "a group whose reader has died did not go on" grep -q 'The group .worker. stalled until the end of the run' "$work/md"
check "and not all is well in the end" has Conclusions '^- In the end, .*.app-2. had exited'

write_up live-watch-topics-down
check "the step of a maintenance has the outage that kchaos' clients did not see" \
	grep -qE "^kchaos' clients .* In the whole cluster: 3 partitions of orders offline" "$work/md"

write_up unknown-port
check "kchaos' clients do not answer for a script that never wrote" grep -q "^No topic of your programs got a record in this run. kchaos' clients" "$work/md"
