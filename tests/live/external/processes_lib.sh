# processes_lib.sh - runs on the cluster of processes.sh. Sourced after lib.sh.
# shellcheck shell=bash disable=SC2154,SC2034
# shellcheck source=tests/live/verdicts/screen_lib.sh
. "$top/tests/live/verdicts/screen_lib.sh"
readonly nodes_command="$top/tests/live/external/processes.sh $work/kafka"

nodes() { $nodes_command "$@"; }
grant() { nodes tool AclCommand --add --allow-principal User:guest "$@" >/dev/null; }

# nodes_up [sasl] : from here on kchaos has no Docker
nodes_up() {
	trap 'nodes down; end' EXIT
	"$top/compose/host/packages.sh" image && nodes up "$@" && cd "$work" || exit 3
	bootstrap=$(cat kafka/bootstrap)
	allow=--allow-faults=$(cat kafka/cluster-id)
	export DOCKER_HOST=unix://$work/no-docker
	cat >cluster.yaml <<-YAML
		cluster:
		  bootstrap: $bootstrap
		  ${1:+client: kafka/guest.properties}
		  commands:
		    stop: $nodes_command stop \$\$KCHAOS_NODE_ID
		    kill: $nodes_command kill \$\$KCHAOS_NODE_ID
		    start: $nodes_command start \$\$KCHAOS_NODE_ID
	YAML
}

# kchaos_into NAME COMMAND ARGS...
kchaos_into() { "$KCHAOS" "$2" -o "$work/$1" "${@:3}" >"$work/$1.out" 2>"$work/$1.err"; }

# measure NAME COMMAND ARGS... : sets name and rc
measure() {
	name=$1
	record "$1" kchaos_into "$@"
}

# measure_in_background NAME WORDS COMMAND ARGS... : until it has printed WORDS; sets name and pid
measure_in_background() {
	name=$1
	env --default-signal=INT "$KCHAOS" "$3" -o "$work/$1" "${@:4}" >"$work/$1.out" 2>"$work/$1.err" &
	pid=$!
	until grep -qs "$2" "$work/$1.err" || ! kill -0 $pid 2>/dev/null; do sleep 0.2; done
}

# refused WORDS COMMAND ARGS...
refused() {
	rm -rf "$work/refused"
	! kchaos_into refused "${@:2}" && grep -qE -- "$1" "$work/refused.err" && return
	sed 's/^/# /' "$work/refused.err"
	return 1
}

nothing_of_runs() {
	local left
	left=$(nodes tool TopicCommand --list --exclude-internal && nodes tool ConsumerGroupCommand --list && find "$XDG_STATE_HOME" -type f ! -name written) &&
		[ -z "$left" ] && return
	echo "# left: $left"
	return 1
}

has_reasons_of_a_crash() {
	holds "the writer's reasons are those of a killed broker" \
		"{w['reason'] for w in r['workloads'][0]['windows'] if w['to_ns'] - w['from_ns'] > 3e9} == {'no leader', 'dead node in the ISR'}"
}
