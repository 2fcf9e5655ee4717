#!/bin/bash
# What is peculiar about a cluster is named with its fix, in reports and by `validate`, and only with evidence.
# shellcheck disable=SC2016
# shellcheck source=tests/replay/lib/kept_lib.sh
. "$(dirname "$0")/../lib/kept_lib.sh"

report() { # RUN FORMAT, where `details` is the long write-up
	local format=(--format "$2")
	[ "$2" != details ] || format=(--format md --verbose)
	"$KCHAOS" report "${format[@]}" "$work/$1" | tr -s ' \n' ' '
}
says() { grep -qE -- "$3" <<<"$(report "$1" "$2")"; } # RUN FORMAT PATTERN
lacks() { says "$1" "$2" . && ! says "$@"; }
is_ordinary() { lacks "$1" json '"peculiarities"'; }

for run in {minority,homework}-no-exec wrong-role added-volume silent-dns live-causes-shutdown-order chaos-storm; do
	unpack "$run"
done

for format in short text summary html json md; do
	check "$format says that SIGTERM did not reach Kafka" says minority-no-exec $format 'SIGTERM did not reach Kafka on kafka3'
done
check "the fix is exec" says minority-no-exec short 'Fix: start Kafka with `exec`'
check "and no shorter session" lacks minority-no-exec json '"broker-session"'
check "the write-up has the kill in its table, the first answer and the conclusions" says homework-no-exec details \
	'Docker had to kill.*### 5a\.1[^#]*SIGTERM did not reach.*# Conclusions.*To fix this, start Kafka with'
check "the short one has it in the first answer, with its fix" says homework-no-exec md \
	'### 5a\.1[^#]*SIGTERM did not reach.*To fix this, start Kafka with'
check "no later answer repeats it" lacks homework-no-exec md '(SIGTERM did not reach.*){3}'
check "a shutdown that hung without a controller got its signal" is_ordinary live-causes-shutdown-order
check "a node that was killed in a storm is no evidence" is_ordinary chaos-storm
sed -i.old '/ INFO /d' "$work"/minority-no-exec/logs/*.log
check "nor is a quiet log" is_ordinary minority-no-exec
rm "$work"/minority-no-exec/logs/*
check "or a missing one" is_ordinary minority-no-exec

check "a setting of the brokers is advised for the controllers" says wrong-role short \
	'Fix: set `unclean.leader.election.enable=true` on the controllers.*has no effect on b1, b2'
check "the prediction takes the controller's value" lacks wrong-role short 'did not hold'
check "a pass names the volume that kchaos added" says added-volume short 'PASS.*kchaos added a volume.*Fix: mount a named volume'
check "so does the answer about the records" says added-volume md 'kchaos added a volume.*# Conclusions'

check "look-ups that hang are named, with the line of the log" says silent-dns details \
	'name of a stopped node hung.*: Temporary failure in name resolution.*# Conclusions.*a name server that answers'
check "the short write-up names them too" says silent-dns md 'name of a stopped node hung.*a name server that answers'
check "many elections are counted" says silent-dns md 'The controller was elected [a-z]+ times'
sed -i.old 's/Temporary failure in name resolution/Try again/' "$work"/silent-dns/logs/*.log
check "musl's words for them count, too" says silent-dns json slow-lookup
sed -i.old 's/Name or service not known/Temporary failure in name resolution/' "$work"/homework-no-exec/logs/*.log
check "look-ups that fail at once do not hang" lacks homework-no-exec json slow-lookup

# validates PATTERN ARGUMENT... : it succeeds, and has this warning about the cluster; "": none
validates() {
	local out
	out=$("$KCHAOS" validate "${@:2}" 2>&1) || return
	if [ "$1" ]; then grep -q -- "$1" <<<"$out"; else ! grep K32 <<<"$out"; fi
}
with_keys() { # PATTERN KEYS
	echo "services: {kafka1: {$2}}" >"$work/more.yaml"
	validates "$1" homework --compose compose/combined-3.yaml --compose "$work/more.yaml"
}

check "shipped scenarios get no warning" validates "" homework rolling-upgrade controller-only controller-replaced
check "validate finds the wrong role" validates 'only controllers use unclean' "$work/wrong-role/scenario.yaml" --compose "$work/wrong-role/compose.yaml"
check "and the missing volume, also in JSON" validates 'on no volume' --json "$work/added-volume/scenario.yaml" --compose "$work/added-volume/compose.yaml"
mounted="command: /start.sh, volumes: ['$work/start.sh:/start.sh']"
printf 'FROM apache/kafka:4.3.1\nCOPY start.sh /opt/run.sh\nCMD ["bash", "/opt/run.sh"]\n' >"$work/Dockerfile"
echo '"$KAFKA_HOME"/bin/kafka-server-start.sh server.properties' >"$work/start.sh"
check "a mounted script without exec" with_keys "with 'exec'" "$mounted"
check "a copied one" with_keys "with 'exec'" "build: '$work'"
echo 'exec kafka-server-start.sh server.properties' >"$work/start.sh"
check "but not one with exec" with_keys "" "build: '$work'"
echo '/start.sh; /start.sh' >"$work/start.sh"
check "or one that calls itself" with_keys "" "$mounted"
