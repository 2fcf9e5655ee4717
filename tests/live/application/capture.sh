#!/bin/bash
# The capture's containers: they see a service from its first connection on, follow a broker that starts
# again, and are never left behind. What they miss is recorded.
# Covers: src/application/capture/tcpdump src/runner/cluster/sidecar src/application/run/run_capture
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"

tools=$("$top/compose/image/helper.sh" --print) || exit 1

# Each connection has one ApiVersions request with the client id "app"; each response is counted.
cat >"$work/app.sh" <<'SH'
for _ in 1 2 3; do
	until printf '\0\0\0\15\0\22\0\0\0\0\0\1\0\3app' | socat -t 30 - TCP:kafka1:9092 2>/dev/null | grep -qa .; do sleep 0.05; done
done
exec sleep 600
SH
cat "$top/tests/live/start/smallest.yaml" - >"$work/compose.yaml" <<YAML
  app: {image: "$tools", command: [sh, /app.sh], volumes: [./app.sh:/app.sh:ro], stop_grace_period: 0s}
YAML
# The fence is a sidecar, too, and stays with a cluster that is kept.
sidecars="docker ps -aq --filter name=$project-sidecar- --filter label=io.kchaos.role=helper"
scenario() {
	cat >"$work/$1.yaml" <<YAML
name: $1
cluster: {compose: compose.yaml}
topics: {$1: {partitions: 1, replication: 1}}
workloads: {writer: {produce: $1, rate: 10/s, late_after: 2s}}
phases: [{name: all, do: [$2], for: $3}]
YAML
}
scenario own "command: {run: 'docker inspect \$\$($sidecars) >$work/sidecar.json'}, kill: kafka1, start: kafka1,
  wait: {nodes: up}, command: {run: 'docker kill \$\$($sidecars | head -n 1)'}, wait: 4s" 1s
scenario unasked "command: {run: '$sidecars >$work/listed'}" 1s
scenario blind "note: nothing" 1s
service="docker run -d --name $project-extra --label com.docker.compose.project=$project --label com.docker.compose.service=extra"
scenario guest "command: {run: '$service --network container:$project-kafka1-1 $tools sleep 600'}" 1s
scenario heir "command: {run: 'docker network disconnect $project-second $project-kafka1-1 &&
  $service --network $project-second $tools sleep 600'}" 1s
scenario killed "note: captured" 120s

# notes RUN EXPRESSION : over the capture's notes of each kind, called n
notes() {
	python3 -c 'import collections,json,sys
n = collections.defaultdict(list)
for line in open(sys.argv[1]):
    note = json.loads(line)
    n[note["kind"]].append(note)
print(eval(sys.argv[2]))' "$work/$1/capture/notes.jsonl" "$2"
}
same() { [ "$1" = "$2" ] || { echo "# $1" && false; }; }
adopt() { "$KCHAOS" run --adopt "$project" -o "$work/$1" "${@:2}" "$work/$1.yaml" >"$work/$1.out" 2>"$work/$1.err"; }
has_no_sidecar() {
	for _ in $(seq 100); do
		[ -n "$($sidecars)" ] || return 0
		sleep 0.2
	done
	return 1
}

run own --capture --keep "$work/own.yaml"
check "a run with capture is complete" grep -q '"text":"end"' "$work/own/events.jsonl"
check "Docker keeps no log of the packets, and the container has two capabilities" same "$(python3 -c '
import json, sys
print([(c["HostConfig"]["LogConfig"]["Type"], [x.removeprefix("CAP_") for x in c["HostConfig"]["CapAdd"]]) for c in json.load(open(sys.argv[1]))])' \
	"$work/sidecar.json")" "[('none', ['NET_RAW', 'SETGID'])]"
check "all three connections of the service are seen from their start" same \
	"$(notes own '[(c.get("service"), c.get("value")) for c in n["connection"] if c.get("name") == "app"]')" \
	"[('app', 1), ('app', 1), ('app', 1)]"
check "the restart misses nothing; the end of tcpdump does, and says so" same \
	"$(notes own '[p.get("text", p.get("value", 0)) for p in sorted(n["period"], key=lambda p: (p["at_ns"], p["until_ns"]))]')" \
	"[0, -1, 'tcpdump ended unexpectedly', 0]"
check "no sidecar stays with a cluster that is kept" test -z "$($sidecars)"

adopt unasked
check "an adopted cluster is not captured unasked" test -e "$work/listed" -a ! -s "$work/listed" -a ! -e "$work/unasked/capture"

KCHAOS_HELPER_IMAGE=$(docker inspect -f '{{.Config.Image}}' "$project-kafka1-1") adopt blind --capture
check "an image without tcpdump is a warning" grep -q K466 "$work/blind.err"
check "and nothing counts as captured" same "$(notes blind '[p.get("text") for p in n["period"]]')" \
	"['the helper image has no tcpdump']"

missed='[p["text"].split(",")[0] for p in n["period"] if "text" in p]'
adopt guest --capture
check "a service in the network of a node is named as not captured" same "$(notes guest "$missed")" \
	"[\"service 'extra' shares the network of a node\"]"
docker rm -f "$project-extra" >/dev/null

docker network create --label "com.docker.compose.project=$project" "$project-second" >/dev/null
docker network connect "$project-second" "$project-kafka1-1"
adopt heir --capture
check "so is one that gets the address of a node" same "$(notes heir "$missed")" \
	"[\"service 'extra' has the address of a node\"]"
docker rm -f "$project-extra" >/dev/null
docker network disconnect "$project-second" "$project-kafka1-1" 2>/dev/null
docker network rm "$project-second" >/dev/null

name=killed
"$KCHAOS" run --adopt "$project" --capture -o "$work/killed" "$work/killed.yaml" >/dev/null 2>&1 &
pid=$!
await note 1 'done'
check "an adopted cluster is captured when asked" test -n "$($sidecars)"
kill -KILL "$(watchdog_of "$pid")" "$pid"
wait "$pid" 2>/dev/null
check "the sidecar ends with kchaos, also without the watchdog" has_no_sidecar
"$KCHAOS" heal "$project" >"$work/heal.out" 2>"$work/heal.err"
check "heal gives the adopted cluster back" is $? 0 heal
