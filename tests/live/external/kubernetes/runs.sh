#!/bin/bash
# The runs of kubernetes.sh, on the node.
# shellcheck disable=SC2154 # kubernetes_run sets the variables
cd "$work" || exit 3

# measure NAME COMMAND ARGS...
measure() {
	"$KCHAOS" "$2" -o "$1" "${@:3}" >"$1.out" 2>"$1.err"
	echo $? >"$1.rc"
}

measure careful watch "$BOOTSTRAP" -- sh -c 'kubectl rollout restart sts/kafka && kubectl rollout status sts/kafka'
# Two pods stay away for the default limit on outages, however fast this machine starts them.
measure careless watch "$BOOTSTRAP" -- sh -ec 'kubectl scale sts/kafka --replicas 1
	kubectl wait --for delete --timeout 60s pod/kafka-1 pod/kafka-2; sleep 10
	kubectl scale sts/kafka --replicas 3; kubectl rollout status sts/kafka'

"$KCHAOS" init -q --template kubernetes
sed -i "s/kafka:9092/$BOOTSTRAP/" cluster.yaml
cat cluster.yaml - >controller.yaml <<'YAML'
name: controller
topics: {t: {partitions: 3, replication: 3}}
workloads: {writer: {produce: t, rate: 30/s}}
phases:
  - {name: steady, for: 2s}
  - {name: killed, settle: false, do: [kill: controller], until: {nodes: in-sync, timeout: 90s}}
  - {name: back, until: {served: all, timeout: 60s}}
expect: [controller_changes: {at_least: 1}, lost: 0]
YAML
measure controller run controller.yaml --allow-faults="$(sed -n 's/^cluster \([^ ]*\) at .*/\1/p' careful.err)"

kubectl create job kchaos --image kchaos:job -- kchaos watch "$BOOTSTRAP" --for 3s
kubectl wait --for condition=complete --timeout 60s job/kchaos
kubectl logs job/kchaos >job.out
