#!/bin/bash
# A StatefulSet on a real Kubernetes: a careful roll passes and a careless one fails; the commands of `init` kill the
# controller; kchaos runs there as a Job.
# Covers: src/external/cluster/ src/fixtures/kubernetes/ tests/live/external/kubernetes
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/verdicts/screen_lib.sh
. "$here/../verdicts/screen_lib.sh"

if is_live; then
	# shellcheck source=tests/live/external/kubernetes_lib.sh
	. "$here/kubernetes_lib.sh"
	"$top/compose/host/packages.sh" kubernetes && "$top/src/packaging/container.sh" job >/dev/null || exit 3
	kubernetes_run "$here/kubernetes/runs.sh" kchaos:job
	docker rmi kchaos:job >/dev/null
fi

exit_code_of() { return "$(cat "$work/$1.rc" || echo 99)"; }
take() {
	name=$1
	record "$1" exit_code_of "$1"
}

take careful
passes
says 'kafka2 stopped responding.*kafka1 stopped responding.*kafka0 stopped responding'

take careless
check "two pods at once fail" is "$rc" 1 careless
says 'writer unavailable.*(below min ISR|no quorum)'
never_says 'FAIL [^:]*: set .min.insync.replicas'

take controller
passes
says 'kafka[0-2] killed \(the active controller.*responded again'

live check "the Job passes" grep -q '^PASS' "$work/job.out"
