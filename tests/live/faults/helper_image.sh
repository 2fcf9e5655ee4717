#!/bin/bash
# The engine builds the helper image when a fault needs it. So that no network is needed, the base is a copy of the
# helper image in which iptables is hidden, with an apt-get that brings it back, fails or hangs.
# Covers: src/runner/cluster/helper_ compose/image/helper
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

tools=$("$top/compose/image/helper.sh" --print) || exit 1
unset KCHAOS_HELPER_IMAGE
export KCHAOS_HELPER_BASE=kchaos/$project:base
plain=kchaos/$project:plain
built=kchaos/helper:3-kchaos-$project-base
trap 'docker rmi "$built" "$KCHAOS_HELPER_BASE" "$plain" >/dev/null 2>&1; end' EXIT

# Without the label of a helper image, which would make other runs take it.
id=$(docker create "$tools" true)
docker export "$id" | docker import - "$plain" >/dev/null
docker rm "$id" >/dev/null

# make_base SCRIPT : its apt-get is that script
make_base() {
	docker rmi "$KCHAOS_HELPER_BASE" >/dev/null 2>&1
	docker run --name "$project-base" --network none "$plain" sh -c \
		'mv /usr/sbin/iptables /hidden && printf "#!/bin/sh\n%s\n" "$1" >/usr/bin/apt-get' sh "$1"
	docker commit "$project-base" "$KCHAOS_HELPER_BASE" >/dev/null
	docker rm "$project-base" >/dev/null
}

# scenario NAME ACTION DURATION
scenario() {
	cat >"$work/$1.yaml" <<-YAML
		name: $1
		cluster: {compose: $top/tests/live/start/smallest.yaml}
		topics: {t: {partitions: 1, replication: 1}}
		workloads: {meta: {ask: metadata, topic: t, every: 200ms, timeout: 9s, late_after: 5s}}
		phases: [{name: fault, do: [$2], for: $3}]
		expect: [available: {operation: metadata, at_least: 1%}]
	YAML
}

adopt() { exec env --default-signal=INT "$KCHAOS" run --adopt "$project" -o "$work/$1" "$work/$2.yaml" >"$work/$1.out" 2>"$work/$1.err"; }
said() { grep -qE "$2" "$work/$1.err" || { sed 's/^/# /' "$work/$1.err" && false; }; }
is_building() { [ -n "$(docker ps -aq --filter "ancestor=$KCHAOS_HELPER_BASE")" ]; }
no_build_left() { ! is_building && [ -z "$(docker image ls -q "$built")" ]; }

eventually() {
	local until=$((SECONDS + 30))
	while [ $SECONDS -lt $until ]; do
		! "$@" || return 0
		sleep 0.1
	done
	return 1
}

scenario plain 'note: nothing' 1s
scenario cut 'partition: {node: kafka1, from: clients}' 60s
check "the cluster starts without a helper image" "$KCHAOS" up -q --project "$project" "$top/tests/live/start/smallest.yaml"
(adopt plain plain)
check "a scenario without such a fault runs" is $? 0 plain

make_base 'echo "E: no such mirror" >&2; exit 100'
(adopt broken cut)
check "a failed build ends the run" is $? 3 broken
check "with its cause" said broken 'E: no such mirror.*K409'
check "and leaves nothing" no_build_left

make_base 'sleep 600'
adopt hanging cut &
pid=$!
check "a build has a container" eventually is_building
kill -INT "$pid"
wait "$pid"
check "Ctrl-C ends the build" is $? 130 hanging
check "and leaves nothing" eventually no_build_left

make_base 'case "$*" in install*" iptables "*) mv /hidden /usr/sbin/iptables ;; esac'
name=built
adopt built cut &
pid=$!
check "the fault is made with the image that was built" await partition 1 effective
check "the build is reported" said built "building the helper image $built"
kill -KILL "$(watchdog_of "$pid")" "$pid"
wait "$pid" 2>/dev/null

docker rmi "$built" >/dev/null
"$KCHAOS" heal --force "$project" >"$work/heal.out" 2>"$work/heal.err"
check "heal succeeds without the image" is $? 0 heal
check "because it builds it" said heal "building the helper image $built"

docker rmi "$built" >/dev/null
"$top/compose/image/helper.sh" 2>"$work/script.err"
check "the script builds it under the same name" docker run --rm --network none "$built" test -x /usr/sbin/iptables
