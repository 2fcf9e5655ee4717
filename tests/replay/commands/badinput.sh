#!/bin/bash
# What bad input gets: one clear message that names the thing, the cause and the next step, and the
# right exit code.
set -uo pipefail
# shellcheck source=tests/live/start/refusal_lib.sh
. "$(dirname "$0")/../../live/start/refusal_lib.sh"

wants 2 "unknown command 'runn' \(did you mean 'run'\?\) \[K101\]$" runn x
wants 2 "unknown option '--kepe' \(did you mean '--keep'\?\) \[K102\]$" run --kepe x
wants 2 "requires SCENARIO.*\[K104\]$" run --keep
(cd "$top" && "$KCHAOS" run -v >"$work/out" 2>/dev/null)
for file in "$top"/scenarios/*.yaml; do
	name=$(basename "$file" .yaml)
	check "run -v lists $name with its description" grep -qE "^  $name  +[A-Z]([^ ]* ){4}" "$work/out"
done
wants 2 "no-such-scenario.*\[K202\]$" run no-such-scenario
wants 2 "did you mean|minority-outage" run minority-outag
wants 2 "has no option '--keep'.*\[K102\]$" plan --keep x
wants 2 "'combined3'.*did you mean 'combined-3'.*\[K301\]$" up combined3
DOCKER_HOST=unix://$work/none.sock wants 3 "\[K401\]" up combined-3
wants 2 "meant for controllers apart from the brokers.*\[K241\]$" validate "$top/scenarios/controller-only.yaml" --compose "$top/compose/combined-3.yaml"
wants 0 "ok" validate "$top/scenarios/minority-outage.yaml" --compose "$top/compose/combined-5.yaml" --image some/kafka:1
wants 2 "cannot open.*\[K801\]$" validate minority-outage --client-config "$work/no-such.properties"
wants 2 "cannot be combined.*\[K105\]$" run minority-outage --adopt x --compose y
wants 2 "unknown action 'kil' \(did you mean 'kill'\?\) \[K217\]$" "do" kil controller
wants 2 "has no option '--timout' \(did you mean '--timeout'\?\) \[K102\]$" "do" stop kafka1 --timout 1s
wants 2 "'node' is given twice.*\[K105\]$" "do" stop kafka1 --node kafka2
wants 2 "'--at' needs a scenario.*\[K102\]$" "do" stop kafka1 --at 1s
wants 2 "takes only options, not 'shop'.*\[K104\]$" "do" heal shop
wants 2 "requires NAME=VALUE.*\[K103\]$" "do" configure --topic t --config retention.ms
wants 2 "requires an action such as.*\[K103\]$" "do" repeat --do 'heal], times: [1'
wants 2 "name one, as in 'kchaos do poison orders' \[K104\]$" "do" poison
wants 2 "acts on the clients of a run.*\[K224\]$" "do" kill-client ledger
wants 0 "usage: kchaos" --help
wants 0 "librdkafka" --version

# Who has read enough closes the pipe: silence, and the exit code as it would have been.
"$KCHAOS" manual 2>"$work/err" | head -n 1 >"$work/out"
codes="${PIPESTATUS[*]}"
check "a closed pipe is no error" test "$codes $(cat "$work/err")" = "0 0 "
"$KCHAOS" --help >/dev/full 2>"$work/err"
check "a full disk is one" test "$? $(grep -c K803 "$work/err")" = "3 1"
check "init --quiet says nothing" test -z "$("$KCHAOS" init --quiet "$work/begun" 2>&1)"
check "and writes its files" test -s "$work/begun/compose.yaml"

scenario lost-compose ./nowhere.yaml
wants 2 "error: .*nowhere.yaml.*\[K301\]$" run "$work/lost-compose.yaml"
truncate -s 100M "$work/huge.yaml"
wants 2 "larger than.*\[K802\]$" validate "$work/huge.yaml"
: >"$work/empty.yaml"
wants 2 "empty \[K205\]$" validate "$work/empty.yaml"
printf 'name: x\nphasen:\n  - for: 10\n' >"$work/wrong.yaml"
wants 2 "wrong.yaml:2:1: error: unknown key 'phasen'.*did you mean 'phases'.*\[K209\]$" validate "$work/wrong.yaml"

scenario fine "$top/compose/combined-3.yaml"
export DOCKER_HOST=unix://$work/no-engine.sock
wants 0 "ok" validate "$work/fine.yaml"
wants 3 "cannot reach the Docker daemon at unix://.*no-engine.sock.*\[K401\]$" run -o "$work/r1" "$work/fine.yaml"
