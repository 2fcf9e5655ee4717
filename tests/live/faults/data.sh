#!/bin/bash
# Log directories on no volume: several of them, of a dedicated controller, and such that only the node knows.
# data.sh [disks|hidden]...
# Covers: src/runner/fault/power_cut src/runner/fault/node_data src/runner/cluster/docker_data src/runner/cluster/docker_recreate
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

# scenario COMPOSE EXPECTATION ACTION... : runs it as $name, and keeps the cluster
scenario() {
	{
		echo "name: $name
cluster: {compose: $1}
topics: {single: {partitions: 2, replication: 1}}
workloads: {notes: {produce: single, rate: 20/s, acks: all, late_after: 5s}}
expect: [$2]
phases:
  - {name: steady, for: 1s}
  - name: faults
    until: {isr: full, timeout: 120s}
    do:"
		printf '      - %s\n' "${@:3}"
	} >"$work/$name.yaml"
	run "$name" --keep "$work/$name.yaml"
}

proves() { grep -qE "$3" <<<"$(step "$1" "$2" effective)"; }

volumes_go_with_the_cluster() {
	local volume volumes
	volumes=$(docker inspect -f '{{range .Mounts}}{{.Name}} {{end}}' "$project-a-1")
	"$KCHAOS" down "$project" >/dev/null 2>&1
	for volume in $volumes; do
		if docker volume inspect "$volume" >/dev/null 2>&1; then return 1; fi
	done
	[ -n "$volumes" ] && nothing_left
}

disks() {
	name=disks
	{
		sed 's/broker,controller/broker/; s/1@a/2@c/; s|,CONTROLLER://:9093||' "$top/tests/live/start/data-node.yaml"
		printf '      %s\n' 'KAFKA_LOG_DIRS: /tmp/one,/tmp/deep/two' 'KAFKA_METADATA_LOG_DIR: /tmp/meta'
		sed '1,2d; s/^  a:/  c:/; s/broker,//; s/ID: 1/ID: 2/; s/1@a/2@c/; s|PLAINTEXT://:9092,||; /ADVERTISED/d' "$top/tests/live/start/data-node.yaml"
	} >"$work/two.yaml"
	scenario two.yaml '{lost: {at_least: 1}}' \
		'power-cut: {node: all, unflushed: 2s}' \
		'corrupt: {node: a, what: single/0}' 'corrupt: {node: a, what: single/1}' 'corrupt: a' \
		'restart: {node: c, config: {num.io.threads: 4}}' 'wipe-disk: a'
	check "every disk fault has an effect" is "$rc" 0 $name
	check "the power cut reaches both directories" proves power-cut 1,2 'of 2 logs'
	check "the wiped node works as its user" docker exec "$project-a-1" test -O /tmp/meta/__cluster_metadata-0
	check "nothing is left" volumes_go_with_the_cluster
}

# The first image runs as root and has directories of its own; the second is the usual one.
hidden() {
	local usual
	name=hidden
	usual=$(docker images -q --filter reference=kchaos/kafka --filter label=io.kchaos.stands-for=apache/kafka:4.4.0 | head -n 1)
	docker create --name "$project-base" --user 0 --entrypoint env "${usual:-apache/kafka:4.4.0}" \
		KAFKA_LOG_DIRS=/srv/x/one,/srv/two KAFKA_METADATA_LOG_DIR=/srv/meta /etc/kafka/docker/run >/dev/null
	docker commit -c 'LABEL io.kchaos.stands-for=none' "$project-base" "$project:1" >/dev/null
	docker rm -v "$project-base" >/dev/null
	KAFKA_IMAGE=$project:1 scenario "$top/tests/live/start/data-node.yaml" '{lost: 0}' \
		'stop: a' 'rolling-restart: {node: a, image: "apache/kafka:4.4.0", new_address: true, wait: no}' \
		'kill: {node: a, signal: SIGTERM}' 'start: a'
	check "another image with another user and directory has the data" is "$rc" 0 $name
	check "the replicas are read there" test "$(field $name '0 < r["replicas"]["identical"] == r["replicas"]["replicas"]')" = True
	check "its user owns the files" docker exec "$project-a-1" test -O /srv/two/meta.properties
	check "nothing is left" volumes_go_with_the_cluster
	docker rmi "$project:1" >/dev/null
}

[ $# -gt 0 ] || set -- disks hidden
for part; do
	case $part in
	disks) disks ;;
	hidden) hidden ;;
	*) not_ok "there is no part $part" ;;
	esac
done
