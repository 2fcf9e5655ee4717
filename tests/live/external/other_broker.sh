#!/bin/bash
# `watch` on another implementation of the protocol: with old API versions, a policy for topics, and refused commits.
# PARTS chooses some, with commas.
# Covers: src/external/cluster/ src/kafka/protocol/ tests/support/other_broker/ tests/live/external/other_broker
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/external/other_broker_lib.sh
. "$here/other_broker_lib.sh"

is_chosen() { [[ ,${PARTS:-$1}, == *,$1,* ]]; }

# passes_on NAME OPTION...
passes_on() {
	is_chosen "$1" || return 0
	other_broker_up "${@:2}"
	measure "$1" watch "$bootstrap" --for 3s
	passes
	never_says 'was deleted|unclean election|stopped responding'
	leaves_nothing
}

passes_on newest
passes_on kafka-2.8 -versions 2.8
# Kafka 2.3 is the last release without flexible versions. Like Redpanda in 2024, it has no DescribeCluster.
passes_on not-flexible -versions 2.3
passes_on metadata-5 -versions 2.3 -metadata 5
passes_on policy -forbid min.insync.replicas

if is_chosen commits; then
	other_broker_up
	measure commits watch "$bootstrap" --max-outage 3s -- "${http_get[@]}" "$control/refuse-commits/8s"
	check "commits: the run fails" is "$rc" 1 commits
	says 'no offset could be committed'
	leaves_nothing
fi
