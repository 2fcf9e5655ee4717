#!/bin/bash
# Each scenario of causes/ fails, its last screen names the true cause, and with the printed fix it passes.
# CAUSES=a,b selects some.
# Covers: src/runner/advice/fixes src/runner/advice/saturation src/runner/load/signals src/runner/analyse/common/observed_signals src/runner/admin/admin_quota src/runner/analyse/workloads/commits
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/verdicts/screen_lib.sh
. "$here/screen_lib.sh"

# With the --set of its first fix. A replay checks that the scenario takes it.
fixed() {
	local sets file=$here/causes/$name.yaml
	mapfile -t sets < <(jq -r '[.expectations[].next_steps[].sets | select(length > 0)][0][] | "--set=" + .' "$work/$name/results.json")
	says "run with ..*${sets[0]#--set=}"
	check "$name: the fix is valid" "$KCHAOS" validate -q "$file" "${sets[@]}"
	is_live || return 0
	name=$name-fixed
	run_live "$name" "$file" "${sets[@]}"
	rc=$?
	passes
}

# fixed_by SED_SCRIPT : for a fix that no setting makes
fixed_by() {
	is_live || return 0
	for file in "$name" racks small-disk probe; do
		sed -e "s#\.\./\.\./\.\./\.\.#$top#g" -e "$1" "$here/causes/$file.yaml" >"$work/$file.yaml"
	done
	name=$name-fixed
	run_live "$name" "$work/${name%-fixed}.yaml"
	rc=$?
	passes
}

judge_zone() {
	fails_by outage
	says 'killed \(in rack east'
	says 'Fix: use a rack.*2 of the 3 replicas of orders are in rack east.*Fix: run with .--set topic/orders:min.insync.replicas'
	fixed_by '/kafka2/s/east/north/'
}

judge_queue_full() {
	fails_by outage
	says 'producer queue full: .*queue.buffering.max.messages'
	says 'FAIL writer unavailable for ([7-9]|1[0-9])\.'
	says 'Fix: give the queue of writer room for [3-5]000 more'
	fixed
}

judge_shutdown_order() {
	fails_by outage
	says 'kafka1 stopped \(.*got SIGKILL after 15\.'
	says 'Fix: stop brokers before controllers'
	never_says 'nodes:broker.session.timeout.ms'
	fixed_by 's/node: controllers, timeout: 5s/node: kafka1/; s/node: kafka1, timeout: 15s/node: controllers/'
}

judge_quota() {
	fails_by latency
	says 'writer was throttled by kafka[1-3] for'
	says 'Fix: raise the quota producer_byte_rate of writer'
	fixed_by 's/70KiB/160KiB/'
}

judge_follower() {
	fails_by outage
	says 'reading a failed follower: with client.rack, reader read orders/0 from kafka3'
	says 'Fix: remove client.rack'
	fixed_by 's/, config: {client.rack: west}//'
}

judge_prefetch() {
	fails_by lag
	says 'backlog: c received records'
	says 'client/c:queued.max.messages.kbytes=65536. \(now 25\)'
	fixed
}

judge_large_batch() {
	fails_by rejected
	says 'refused: [0-9]+ x MESSAGE_TOO_LARGE'
	says 'Fix: keep batch.size of p'
	fixed
}

judge_uncommitted() {
	fails_by redelivered
	says 'Fix: close members gracefully.*all since its last commit was read again'
	fixed_by 's/kill-client/stop-client/'
}

judge_added_partitions() {
	fails_by skipped
	says 'Fix: .*auto.offset.reset=earliest'
	fixed
}

judge_early_commit() {
	fails_by skipped
	says 'FAIL 1 record skipped'
	says 'Fix: .*enable.auto.offset.store=false'
	fixed
}

judge_dead_member() {
	fails_by outage
	says 'waited session.timeout.ms for a killed member.*group.instance.id'
	never_says ':session.timeout.ms'
	fixed
}

judge_same_id() {
	fails_by rejected
	says 'Fix: give each instance of [a-z]+ a transactional.id of its own'
	fixed
}

judge_no_offset() {
	fails_by outage
	says 'offset out of range.*Fix: .*auto.offset.reset=earliest'
	fixed
}

judge_impatient() {
	fails_by rejected
	says 'client/writer:message.timeout.ms=300000. \(now 2000\)'
	never_says ':(retries|broker.session)'
	fixed
}

judge_no_volume() {
	fails_by lost
	says 'Fix: .*persistent volume.*events has vanished'
	fixed_by 's/wipe-disk/restart/'
}

judge_data_in_memory() {
	fails_by lost
	says 'topic events vanished.*Fix: .*persistent volume'
	never_says 'was deleted'
	check "$name: the forecast promises nothing" grep -q 'data is in a tmpfs' <("$KCHAOS" plan "$here/causes/$name.yaml")
	fixed_by 's/, merge: .memory-disk.yaml.//'
}

judge_one_coordinator() {
	fails_by outage
	says 'coordinator gone.*Fix: give __consumer_offsets 3 replicas'
	never_says 'client recovery'
	fixed
}

judge_never_commits() {
	fails_by redelivered
	says 'client/c:enable.auto.commit=true'
	never_says 'Fix: close'
	fixed
}

judge_two_offset_replicas() {
	fails_by outage
	says 'below min ISR.*Fix: give __consumer_offsets 3 replicas'
	fixed
}

judge_idle_member() {
	fails_by rebalances
	says 'Fix: keep every member.*a rebalance waits up to max.poll.interval.ms'
	fixed_by 's/pause-client/stop-client/'
}

judge_handover() {
	fails_by outage
	says 'client/reader:heartbeat.interval.ms=300'
	never_says 'use a cooperative assignor'
	fixed
}

judge_lost_majority() {
	fails_by outage
	says 'Fix: .*keep a majority of the voters running'
	never_says 'nodes:broker.session.timeout.ms'
	fixed_by 's/kill: majority/kill: minority/'
}

judge_first_group() {
	fails_by outage
	says 'coordinator gone: .*__consumer_offsets cannot be created on fewer than 3 brokers'
	says 'Fix: run 3 brokers, or lower offsets.topic.replication.factor: billing is the first group'
	fixed
}

judge_late_reader() {
	fails_by 'outage skipped'
	says 'started at the end: .*Fix: .*auto.offset.reset=earliest'
	holds "the unread records are explained" "'earliest would read them' in str(r['expectations'])"
	never_says 'client recovery'
	fixed
}

judge_late_commit() {
	fails_by 'failed_commits redelivered'
	says 'of c failed with UNKNOWN_MEMBER_ID .*so records were delivered again'
	says 'Fix: raise max.poll.interval.ms of c'
	fixed
}

judge_late_writer() {
	fails_by latency
	says 'Fix: set message.timeout.ms of writer below 3\.'
	fixed
}

judge_expired() {
	fails_by redelivered
	says 'Fix: raise offsets.retention.minutes.*c read everything again'
	fixed
}

judge_rack_rebalance() {
	fails_by rebalances
	says 'a member of g asked for a rebalance.*Fix: remove client.rack from c'
	fixed_by 's/client.rack: east, //'
}

# 3 MiB/s for the six minutes of Kafka's defaults.
judge_full_disk() {
	fails_by exited
	says 'Fix: free space.*all that is written within log.retention.check.interval.ms'
	fixed_by 's/size=30m/size=1200m/'
}

judge_near_limit() {
	fails_by available
	says 'Fix: add brokers or bandwidth.*each of the 2 running brokers had to carry about 1.1 MiB a second, and was limited to 960'
	fixed_by 's/960KiB/4MiB/'
}

judge_slow_start() {
	fails_by exited
	says 'it was still starting, .* its log says: .*Loading logs from'
	says 'Fix: give kafka1 more time to start'
	fixed_by 's/in 2 | 3)/in 0)/'
}

judge_commit_in_rebalance() {
	fails_by failed_commits
	says 'Fix: .*c reads on during a cooperative rebalance.*strategy=range'
	fixed
}

judge_in_hand() {
	fails_by redelivered
	says 'Fix: close c gracefully: it was killed between a record and its commit'
	fixed_by 's/kill-client/stop-client/'
}

judge_shared_group() {
	fails_by outage
	says "rebalance: no member of 'g'.*Fix: run with .--set client/green:session.timeout.ms="
	fixed
}

names=${CAUSES:-zone,queue-full,shutdown-order,quota,follower,prefetch,large-batch,uncommitted,added-partitions,early-commit,dead-member,same-id,no-offset,impatient,no-volume,data-in-memory,one-coordinator,never-commits,two-offset-replicas,idle-member,handover,lost-majority,first-group,late-reader,late-commit,late-writer,expired,rack-rebalance,full-disk,commit-in-rebalance,in-hand,shared-group,near-limit,slow-start}
for name in ${names//,/ }; do
	run "$name" "$here/causes/$name.yaml"
	never_says 'no setting that decides'
	"judge_${name//-/_}"
done
live check "nothing of it is left" nothing_left
