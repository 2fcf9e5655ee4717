#!/bin/bash
# The job that `init --template ci` writes for a project with ZooKeeper, as it stands, in a clone at another path.
# JOB is github or gitlab. VARIANTS: green, red (a planted bug), and for gitlab reach (who is refused by that daemon).
# ARCHIVE and KCHAOS_IMAGE name an archive and an image that are built already.
# Covers: .github/actions/ docs/ci/ src/cli/commands/init_ci src/runner/cluster/reach src/application/cli/check_job
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/support/ci_lib.sh
. "$top/tests/support/ci_lib.sh"
# shellcheck source=tests/live/packages/dind_lib.sh
. "$here/dind_lib.sh"
readonly job=${JOB:-github} variants=${VARIANTS:-green,red} image=${KCHAOS_IMAGE:-kchaos:latest}
SHOP_BASE=$(KAFKA_IMAGE='' "$top/compose/image/get.sh" --print) && "$top/compose/image/helper.sh" || exit 3
export SHOP_BASE

prepare_github() {
	[ -n "${ARCHIVE:-}" ] || make -s -C "$top" archive >&2 || return
	publish "${ARCHIVE:-$top/build/package/$archive}" || return
	trap 'kill "$server"; docker rmi "$project-api" >/dev/null 2>&1; end' EXIT
}

prepare_gitlab() {
	trap 'stop_dind; end' EXIT
	start_dind || return
	[ -n "${KCHAOS_IMAGE:-}" ] || make -s -C "$top" container >&2 || return
	docker save "$image" "$SHOP_BASE" "$("$top/compose/image/helper.sh" --print)" |
		at_dind docker load -q >/dev/null
}

# run_github NAME, run_gitlab NAME : set rc, and move the job's artifact to $work/NAME
run_github() {
	github_job chaos/github-workflow.yml >"$work/$1.out" 2>"$work/$1.err"
	rc=$?
	mv "$store"/artifacts/* "$work/$1"
	check "$1: the job has a summary" test -s "$store/summary.md"
	check "$1: only a failure is annotated" test "$(grep -cm 1 '^::error ' "$work/$1.err")" = "$rc"
	check "$1: no container is left" test -z "$(docker ps -aq --filter "name=$project")"
}

run_gitlab() {
	in_job KCHAOS_IMAGE="$image" SHOP_BASE="$SHOP_BASE" "$python" -B "$top/tests/support/ci_job.py" gitlab chaos/gitlab-ci.yml >"$work/$1.out" 2>"$work/$1.err"
	rc=$?
	mv runs/kchaos "$work/$1"
	check "$1: the application was built by the second daemon" test -n "$(at_dind docker images -q "$project-api")"
	check "$1: no container is left" test -z "$(at_dind docker ps -aq)"
}

# A broker that was killed may refuse a retry of what it has stored. The client then sends it again, and the ids show that.
readonly problems='[(c["name"], [p["kind"] for p in c["problems"] if p["kind"] != "sent-again" or not r["arrivals"][0]["duplicated"]])
	for c in r["application"]["clients"]]'

# judge NAME CODE PROBLEMS
judge() {
	local began=$SECONDS
	"run_$job" "$1"
	check "$1: the $job job exits with $2, after $((SECONDS - began)) s" is "$rc" "$2" "$1"
	check "$1: it has judged the application" test "$(field "$1" "$problems")" = "[('api', [$3])]"
	check "$1: the reports are kept" test -s "$work/$1/report.html" -a -s "$work/$1/junit.xml"
}

variant_green() { judge green 0 ""; }

variant_red() {
	sed -i 's/WAIT_FOR_KAFKA=true/WAIT_FOR_KAFKA=false/' api.env
	judge red 1 "'unchecked-send'"
	git checkout -q api.env
}

is_refused() {
	at_dind timeout 10 "$KCHAOS" "$@" >"$work/reach.out" 2>"$work/reach.err"
	is $? 3 reach && grep -q K420 "$work/reach.out" "$work/reach.err"
}

is_accepted() {
	"$@" doctor >"$work/reach.out" 2>"$work/reach.err"
	is $? 0 reach
}

variant_reach() {
	local proxy beside=(nsenter --net="/run/netns/$dind")
	check "kchaos in the job itself refuses a run at once" is_refused run minority-outage
	check "so does check" is_refused check
	check "and up" is_refused up combined-3
	check "doctor says it, too" is_refused doctor --json
	check "nothing was built or left" test -z "$(at_dind docker ps -aq)$(at_dind docker network ls -qf type=custom)$(at_dind docker images -q "$project-api")"
	check "the machine's own address is accepted" is_accepted at_dind "${beside[@]}" "$KCHAOS"
	check "so is 127.0.0.1" is_accepted at_dind DOCKER_HOST=tcp://127.0.0.1:2376 "${beside[@]}" "$KCHAOS"
	check "and a container of that daemon that asks it by TCP" is_accepted at_dind docker run --rm --add-host docker:192.0.2.1 \
		-e DOCKER_HOST -e DOCKER_TLS_VERIFY -e DOCKER_CERT_PATH -v "$work/dind:$work/dind:ro" "$image"
	at_dind docker run -d --name proxy -v /var/run/docker.sock:/socket "$("$top/compose/image/helper.sh" --print)" \
		socat TCP-LISTEN:2375,fork UNIX-CONNECT:/socket >/dev/null
	proxy=$(at_dind docker inspect -f '{{.NetworkSettings.Networks.bridge.IPAddress}}' proxy)
	check "and a proxy that leads back to this machine" is_accepted in_job DOCKER_CERT_PATH= DOCKER_HOST="tcp://$proxy:2375" "${beside[@]}" "$KCHAOS"
	at_dind docker rm -f proxy >/dev/null
	echo "hosts: {dind: {engine: 'tcp://docker:2376', tls: dind, address: 192.0.2.1}}" >"$work/hosts.yaml"
	check "with a hosts file, the job reaches the nodes" in_job "$KCHAOS" up -q combined-1 --project "$project" --hosts "$work/hosts.yaml"
	in_job "$KCHAOS" down -q "$project"
	at_dind "${beside[@]}" "$KCHAOS" up -q combined-1 --project "$project" >/dev/null
	check "a cluster that runs there is not adopted" is_refused run one-broker --adopt "$project"
	check "but can be removed" at_dind "$KCHAOS" down -q "$project"
}

"prepare_$job" || exit 3
cp -R "$top/tests/data/applications/zookeeper-shop" "$work/author"
cp "$top/compose/shop/Shop.base64" "$work/author/api/"
check "init writes the jobs" "$KCHAOS" init -q "$work/author/chaos" --template ci --image "$SHOP_BASE" \
	--url http://api:8080/orders --body 'order {id}' --arrives topic:orders
commit "$work/author" && git clone -q "$work/author" "$work/builds/$project" && rm -rf "$work/author" || exit 3
cd "$work/builds/$project" || exit 3
for variant in ${variants//,/ }; do "variant_$variant"; done
