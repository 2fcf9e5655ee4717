#!/bin/bash
# `kchaos logs` prints a stored run on the clock of its reports, and these say what time of day that is.
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

unpack kafkajs-bugs "$work/runs/shop"
unpack live-kubernetes-careless "$work/watch"
unpack live-transactions-aborted "$work/aborted"
cd "$work" || exit 3
export DOCKER_HOST=unix://$work/no-daemon

prints() { "$KCHAOS" "${@:2}" >out 2>err && grep -Eq -- "$1" out; }
refuses() { ! "$KCHAOS" "${@:2}" >out 2>err && [ ! -s out ] && grep -Eq -- "$1" err; }
count() { "$KCHAOS" logs runs/shop "$@" | grep -Evc '^#| s  == '; }

check "the report has the time of the crash" prints 'at \+67\.42 s' report runs/shop
check "and quotes its error" grep -q 'its log says: \[Consumer\] Crash: KafkaJSNonRetriableError: fetch failed' out
check "the logs have the same time" prints '^ +\+67\.4[12]. s  == +worker exited' logs runs/shop worker
check "the time of day is that of the worker's own clock" \
	prints '^2026-12-28T07:35:48\.4.*48\.435Z.*Stopped' logs runs/shop --utc --from 07:35:48 --to 07:35:49
zero=$(sed -En '1s/.* is (.*)T(.*)Z.*/\1 \2/p' out)
for format in text md html summary; do
	check "the report as $format says what +0 is" prints "(began at|\+0 s is) $zero UTC" report runs/shop --format "$format"
done
check "--all has every line" [ "$(count worker --all)" = "$(wc -l <runs/shop/logs/worker.log)" ]
check "without it there are fewer" [ "$(count worker)" -lt "$(count worker --all)" ]
check "all sources are in the order of time" sort -csg -k 1,1 <("$KCHAOS" logs runs/shop | tail -n +2)
check "a phase of the latest run is chosen" prints '== +phase 3: ' logs --phase 3
check "and no earlier one" [ "$(grep -c '== *phase 2: ' out)" = 0 ]
check "clients have their events" prints 'copier +client 0: fatal: ' logs aborted copier
check "and their errors" grep -Eq 'copier +record [0-9]+ failed: ' out
check "a run may be named without a slash" prints '^# The logs of an external cluster' logs watch
check "an outage of watch has its time of day" prints 'unavailable for .*[0-9:]{8} UTC' report watch --format short
check "a warning that no table knows is shown" prints 'Performing controller' report aborted

mkdir kafka1
check "one name is a running node, also beside a folder of that name" refuses 'kchaos logs RUN kafka1' logs kafka1
check "an unknown source is refused" refuses "no source 'wroker'; it has .*worker" logs runs/shop wroker
check "and an unknown phase" refuses "no phase '99'" logs runs/shop --phase 99
check "and what is no time" refuses "'--to' must be a time" logs runs/shop --to noon
check "and an end before the start" refuses 'ends before it begins' logs runs/shop --from 2 --to -2
check "and a project together with a run" refuses 'one running node' logs runs/shop -p shop
