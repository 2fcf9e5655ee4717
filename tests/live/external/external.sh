#!/bin/bash
# Shipped scenarios on three processes without Docker give the results that they have on containers.
# Covers: src/external/cluster/ src/runner/observe/quorum_relay src/runner/scenario/external
# Covers: src/external/cli/external src/external/run/part
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/external/processes_lib.sh
. "$here/processes_lib.sh"
live nodes_up
readonly handover="'no leader', 'coordinator gone', 'replica backoff', 'behind another partition', 'replica returning', 'stale metadata', 'client artefact'"

live check "faults need the cluster's id" refused "add ${allow:-}" run minority-outage --cluster cluster.yaml
live check "and not another one" refused "nothing was changed" run minority-outage --cluster cluster.yaml --allow-faults other

measure minority run minority-outage --cluster cluster.yaml "${allow:-}"
passes
says 'kafka[1-3] stopped'
holds "a graceful shutdown has only the reasons of a handover" \
	"{w['reason'] for x in r['workloads'] for w in x['windows']} <= {$handover}"

measure controller run controller-outage --cluster cluster.yaml "${allow:-}"
passes
check "the page tells of the new controller" grep -qE 'kafka[1-3] became the active controller' "$work/controller/report.html"
has_reasons_of_a_crash
live check "nothing is left" nothing_of_runs
