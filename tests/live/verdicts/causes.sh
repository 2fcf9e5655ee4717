#!/bin/bash
# Each scenario of causes/ fails, its last screen names the true cause, and with the printed fix it passes.
# CAUSES=a,b selects some.
# Covers: src/advice/remedies src/load/signals src/analyse/common/observed_signals src/admin/admin_quota src/analyse/workloads/commits
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/verdicts/screen_lib.sh
. "$here/screen_lib.sh"

# fixed_by SED_SCRIPT
fixed_by() {
	is_live || return 0
	for file in "$name" racks offsets two-replicas three-replicas short-offsets small-disk; do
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
	says 'Fix: 2 of the 3 replicas of orders are in rack east.*Fix: set .min.insync.replicas'
	fixed_by '/kafka2/s/east/north/'
}

judge_queue_full() {
	fails_by outage
	says 'producer queue full: .*queue.buffering.max.messages'
	says 'FAIL writer unavailable for ([7-9]|1[0-9])\.'
	says 'Fix: give the queue of writer room for [3-5]000 more'
	more=$(grep -o 'room for [0-9]*' "$work/$name.out" | tr -dc 0-9)
	fixed_by "s/messages: 400/messages: $((400 + more))/"
}

judge_shutdown_order() {
	fails_by outage
	says 'kafka1 stopped \(.*got SIGKILL after 15\.'
	says 'Fix: stop brokers before controllers'
	never_says 'set .broker.session.timeout.ms'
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
	says 'Fix: queued.max.messages.kbytes of c is 25; try 65536'
	fixed_by 's/kbytes: 25/kbytes: 65536/'
}

judge_large_batch() {
	fails_by rejected
	says 'refused: [0-9]+ x MESSAGE_TOO_LARGE'
	says 'Fix: keep batch.size of p'
	fixed_by 's/linger.ms: 100/&, batch.size: 30000/'
}

judge_uncommitted() {
	fails_by redelivered
	says 'all since its last commit was read again: close it gracefully'
	fixed_by 's/kill-client/stop-client/'
}

judge_added_partitions() {
	fails_by skipped
	says 'Fix: with auto.offset.reset=earliest'
	fixed_by 's/reset: latest/reset: earliest/'
}

judge_early_commit() {
	fails_by skipped
	says 'FAIL 1 record skipped'
	says 'Fix: set .enable.auto.offset.store=false'
	fixed_by 's/store: true/store: false/'
}

judge_dead_member() {
	fails_by outage
	says 'waited session.timeout.ms for a killed member.*group.instance.id'
	never_says 'set .session.timeout.ms'
	fixed_by 's/session.timeout.ms/group.instance.id: c, &/'
}

judge_same_id() {
	fails_by rejected
	says 'Fix: give each instance of [a-z]+ a transactional.id of its own'
	fixed_by '/second:/s/billing/billing-2/'
}

judge_no_offset() {
	fails_by outage
	says 'offset out of range.*Fix: with auto.offset.reset=earliest'
	fixed_by 's/reset: error/reset: earliest/'
}

judge_impatient() {
	fails_by rejected
	says 'Fix: message.timeout.ms of writer is 2000; try 300000'
	never_says 'Fix: (retries|set .broker.session)'
	fixed_by 's/timeout.ms: 2s/timeout.ms: 300000/'
}

judge_no_volume() {
	fails_by lost
	says 'Fix: events has vanished.*persistent volume'
	fixed_by 's/wipe-disk/restart/'
}

judge_one_coordinator() {
	fails_by outage
	says 'coordinator gone.*Fix: give __consumer_offsets 3 replicas'
	never_says 'client recovery'
	fixed_by 's/FACTOR: 1/FACTOR: 3/'
}

judge_never_commits() {
	fails_by redelivered
	says 'Fix: set enable.auto.commit=true for c'
	never_says 'close it gracefully'
	fixed_by 's/commit: false/commit: true/'
}

judge_two_offset_replicas() {
	fails_by outage
	says 'below min ISR.*Fix: give __consumer_offsets 3 replicas'
	fixed_by 's/FACTOR: 2/FACTOR: 3/'
}

judge_idle_member() {
	fails_by rebalances
	says 'Fix: a rebalance waits up to max.poll.interval.ms'
	fixed_by 's/pause-client/stop-client/'
}

judge_handover() {
	fails_by outage
	says 'lower heartbeat.interval.ms'
	never_says 'strategy=cooperative-sticky'
	fixed_by 's/interval.ms: 3000/interval.ms: 300/'
}

judge_lost_majority() {
	fails_by outage
	says 'Fix: .*keep a majority of the voters running'
	never_says 'set .broker.session.timeout.ms'
	fixed_by 's/kill: majority/kill: minority/'
}

judge_first_group() {
	fails_by outage
	says 'coordinator gone: .*__consumer_offsets cannot be created on fewer than 3 brokers'
	says 'Fix: billing is the first group.*lower offsets.topic.replication.factor'
	fixed_by 's/FACTOR: 3/FACTOR: 1/'
}

judge_late_reader() {
	fails_by 'outage skipped'
	says 'started at the end: .*Fix: with auto.offset.reset=earliest'
	holds "the unread records are explained" "'earliest would read them' in str(r['expectations'])"
	never_says 'client recovery'
	fixed_by 's/reset: latest/reset: earliest/'
}

judge_late_commit() {
	fails_by 'failed_commits redelivered'
	says 'of c failed with UNKNOWN_MEMBER_ID .*so records were delivered again'
	says 'Fix: raise max.poll.interval.ms of c'
	fixed_by 's/max.poll.interval.ms: 6s/max.poll.interval.ms: 20s/'
}

judge_late_writer() {
	fails_by latency
	says 'writer reports no error until message.timeout.ms has run out.*set it below 3\.'
	fixed_by 's/timeout.ms: 300s/timeout.ms: 2900/'
}

judge_expired() {
	fails_by redelivered
	says 'Fix: c read everything again.*offsets.retention.minutes'
	fixed_by 's/MINUTES: 1,/MINUTES: 10,/'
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

judge_commit_in_rebalance() {
	fails_by failed_commits
	says 'Fix: c reads on during a cooperative rebalance.*strategy=range'
	fixed_by 's/cooperative-sticky/range/'
}

judge_in_hand() {
	fails_by redelivered
	says 'Fix: c was killed between a record and its commit: close it gracefully'
	fixed_by 's/kill-client/stop-client/'
}

judge_shared_group() {
	fails_by outage
	says "rebalance: no member of 'g'.*Fix: set .session.timeout.ms=[^(]* on consumer green"
	session=$(field "$name" "r['expectations'][0]['next_steps'][0]['changes'][0]['advised']")
	fixed_by "s/session.timeout.ms: 18s/session.timeout.ms: $session/"
}

names=${CAUSES:-zone,queue-full,shutdown-order,quota,follower,prefetch,large-batch,uncommitted,added-partitions,early-commit,dead-member,same-id,no-offset,impatient,no-volume,one-coordinator,never-commits,two-offset-replicas,idle-member,handover,lost-majority,first-group,late-reader,late-commit,late-writer,expired,rack-rebalance,full-disk,commit-in-rebalance,in-hand,shared-group}
for name in ${names//,/ }; do
	run "$name" "$here/causes/$name.yaml"
	never_says 'no setting that decides'
	"judge_${name//-/_}"
done
live check "nothing of it is left" nothing_left
