#!/bin/bash
# Dedicated controllers, which kchaos sees only through brokers. The commands happen to use Docker.
# Covers: src/external/cluster/discovery src/runner/observe/quorum_relay
# Covers: src/external/cli/external
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/external/processes_lib.sh
. "$here/processes_lib.sh"

cd "$work" || exit 3
bootstrap=$("$KCHAOS" up --json -p "$project" "$top/compose/dedicated-3c3b.yaml" |
	python3 -c 'import json, sys; print(json.load(sys.stdin)["bootstrap_servers"])') || exit 3
cat >node.sh <<SH
case \$KCHAOS_NODE_HOST in controller*) service=\$KCHAOS_NODE_HOST ;; *) service=kafka\$KCHAOS_NODE_ID ;; esac
docker "\$1" "$project-\$service-1"
SH
echo "cluster: {bootstrap: '$bootstrap', commands: {kill: sh node.sh kill, start: sh node.sh start}}" >cluster.yaml

check "faults need the cluster's id" refused allow-faults= run controller-outage --cluster cluster.yaml
measure controller run controller-outage --cluster cluster.yaml "$(grep -o -- '--allow-faults=[^ ]*' refused.err)"
# A broker may try the address of the dead controller for 10 s and more, and then tells of the new one after the phase.
holds "all holds, but for what brokers do not tell, or not in time" \
	"all(x['verdict'] == 'pass' or (x['verdict'] == 'inconclusive' and x['kind'] in ('survives', 'exited', 'controller_changes')) for x in r['expectations'])"
says 'controller[0-9]+ (became|was) the active controller'
