/*
 * reason_rules.c - the table of what must have been observed for each reason of an outage, as a test and in words.
 * A moment has the first reason whose test holds. No reason is given in any other way.
 */
#include "runner/analyse/reasons/outage_reasons.h"

#include "base/mem.h"
#include "runner/analyse/cluster/machine.h"
#include "runner/analyse/common/series.h"
#include "runner/analyse/workloads/group.h"

/* Brokers learn of a change one after the other, and are queried one after the other. An outdated view that lasts
 * less than this is ignored. */
#define STALE_SHOWS_NS (500 * NS_PER_MS)

/* Replicas and leaders notice a change, such as a new leader, within this time. */
#define NOTICED_WITHIN_NS NS_PER_S

/* A broker tries to connect to a former controller for at most this long. */
#define CONNECTS_WITHIN_NS (30 * NS_PER_S)

/* A replica may be refused once by the former leader and once by the new one. */
enum { MOST_BACKOFFS = 2 };

static const struct window *moment_window(const struct moment *m)
{
	return m->history->window;
}

static const struct workload_plan *moment_workload(const struct moment *m, size_t i)
{
	return &m->ctx->f->run->header.plan.workloads[i];
}

static bool state_is(const struct moment *m, enum outage_state state)
{
	return m->state && m->state->state == state;
}

static int64_t leader_setting(const struct moment *m, enum setting_id id)
{
	return setting_or_default(node_setting_at(&m->ctx->f->run->settings,
						  m->state->leader, id, m->at_ns),
				  id);
}

/* The first observation of this kind that holds at the moment and fits. It becomes the evidence. */
static bool was_observed(struct moment *m, enum observation_kind kind,
			 bool (*fits)(const struct moment *, const struct observation *))
{
	FOR_EACH_OBSERVATION (x, &m->history->seen, kind)
		if (observation_holds(x, m->at_ns) && (!fits || fits(m, x))) {
			m->seen = x;
			return true;
		}
	return false;
}

static bool is_own_partition(const struct moment *m, const struct observation *x)
{
	const char *topic = m->history->prerequisites.topic;

	return topic && strcmp(x->topic, topic) == 0 &&
	       x->number == m->history->partition;
}

static bool is_own_write_at_leader(const struct moment *m, const struct observation *x)
{
	return x->workload == moment_window(m)->workload && x->node == m->state->leader;
}

/* Every node that is needed responded, and nothing was in the way. */
static bool can_serve(const struct moment *m)
{
	return (state_is(m, STATE_SERVES) || state_is(m, STATE_STALE)) &&
	       m->state->silent == NO_NODE;
}

/* Is this what the errors of the client mostly say? */
static bool errors_say(struct moment *m, enum reason reason)
{
	m->is_by_errors = m->errors && m->errors->reason == reason;
	return m->is_by_errors;
}

/* ---- faults that leave nodes running ---- */

static bool slows_the_request(const struct moment *m, const struct observation *x)
{
	const struct controller_span *c = reason_ctx_controller(m->ctx, m->at_ns);
	const struct state_interval *s = m->state;

	if (m->history->prerequisites.controller && c && c->node == x->node)
		return true;
	if (x->is_to_clients)
		return x->node == s->leader;
	if (x->other == NO_NODE)
		return ids_has(&s->needed, x->node);
	return ids_has(&s->needed, x->node) && ids_has(&s->needed, x->other) &&
	       (x->node == s->leader || x->other == s->leader);
}

static bool shows_slow_fault(struct moment *m)
{
	return m->state && was_observed(m, SEEN_SLOW_FAULT, slows_the_request);
}

/* Does the leader still hold a write of the client that it received before `before_ns`? */
static bool leader_holds_write_of(const struct moment *m, int64_t before_ns)
{
	FOR_EACH_OBSERVATION (x, &m->history->seen, SEEN_SLOW_RESPONSE)
		if (x->from_ns < before_ns && observation_holds(x, m->at_ns) &&
		    is_own_write_at_leader(m, x))
			return true;
	return false;
}

/* The leader also waits for a registered replica outside the ISR, for replica.lag.time.max.ms. A write that it
 * received around the failure may stay there until the request's timeout. */
static bool is_needed_replica(const struct moment *m, const struct observation *x)
{
	int64_t waited_until_ns;

	if (!is_own_partition(m, x))
		return false;
	if (ids_has(&m->state->needed, x->node))
		return true;
	if (!can_serve(m) || !m->history->prerequisites.all_replicas)
		return false;
	waited_until_ns = x->from_ns + leader_setting(m, SETTING_REPLICA_LAG);
	return (ids_has(&m->state->outside_isr, x->node) && m->at_ns < waited_until_ns) ||
	       (moment_window(m)->outage.from_ns < waited_until_ns &&
		leader_holds_write_of(m, x->from_ns + NOTICED_WITHIN_NS));
}

static bool shows_failed_log_dir(struct moment *m)
{
	return m->state && was_observed(m, SEEN_FAILED_LOG_DIR, is_needed_replica);
}

static bool is_cut_off_node(const struct moment *m, const struct observation *x)
{
	return x->node == m->state->node;
}

static bool shows_lost_responses(struct moment *m)
{
	return state_is(m, STATE_CUT_OFF) &&
	       was_observed(m, SEEN_LOST_RESPONSES, is_cut_off_node);
}

/* Of a leader that is in no network, a request that needs no replica misses only the leader. */
static bool shows_unreachable(struct moment *m)
{
	return state_is(m, STATE_CUT_OFF) || (state_is(m, STATE_LEADER_CUT_OFF) &&
					      !m->history->prerequisites.all_replicas &&
					      m->state->coordinator_partition < 0);
}

static bool shows_leader_cut_off(struct moment *m)
{
	return state_is(m, STATE_LEADER_CUT_OFF);
}

static bool shows_follower_cut_off(struct moment *m)
{
	return state_is(m, STATE_FOLLOWER_CUT_OFF);
}

/* A leader that has failed meanwhile explains the line in the log, but not this moment. */
static bool is_follower_of_leader(const struct moment *m, const struct observation *x)
{
	const struct downtime *down = node_uptime_find_downtime(m->ctx->node_uptime,
								x->other, x->logged_ns);

	return x->other == m->state->leader && ids_has(&m->state->needed, x->node) &&
	       !(down && down->from_ns >= x->from_ns);
}

static bool shows_leader_not_reached(struct moment *m)
{
	return can_serve(m) &&
	       was_observed(m, SEEN_FAILED_CONNECT, is_follower_of_leader);
}

static bool is_own_topic(const struct moment *m, const struct observation *x)
{
	return strcmp(x->topic, moment_workload(m, moment_window(m)->workload)->topic) ==
	       0;
}

static bool shows_deleted_topic(struct moment *m)
{
	return was_observed(m, SEEN_NO_TOPIC, is_own_topic);
}

/* ---- nodes that are down ---- */

/* Silence alone proves nothing. It does if the cluster removed the node from the partition before it responded. */
static bool silent_node_was_removed(const struct moment *m)
{
	const struct state_interval *s = m->state;
	const struct state_interval *end = m->history->state_intervals + m->history->len;
	struct moment other = *m;

	if (!s || s->silent == NO_NODE || !m->history->prerequisites.topic ||
	    shows_slow_fault(&other))
		return false;
	while (s < end && s->silent == m->state->silent)
		s++;
	return s < end && s->state != STATE_UNREPORTED &&
	       !ids_has(&s->needed, m->state->silent);
}

static bool lacks_leader(const struct moment *m)
{
	return state_is(m, STATE_LEADERLESS) || state_is(m, STATE_LEADER_DEAD) ||
	       (silent_node_was_removed(m) && m->state->silent == m->state->leader);
}

static bool shows_dead_in_isr(struct moment *m)
{
	return state_is(m, STATE_DEAD_IN_ISR) ||
	       (silent_node_was_removed(m) && m->state->silent != m->state->leader);
}

static bool is_the_missing_node(const struct moment *m, const struct observation *x)
{
	const struct node *n = topology_by_id(&m->ctx->f->run->header.topology, x->node);

	if (m->state->node != NO_NODE)
		return x->node == m->state->node;
	return state_is(m, STATE_NODE_DOWN) ? n && n->roles & ROLE_BROKER
					    : ids_has(&m->state->needed, x->node);
}

static bool shows_exit(struct moment *m)
{
	return (state_is(m, STATE_NODE_DOWN) || state_is(m, STATE_LEADERLESS) ||
		state_is(m, STATE_LEADER_DEAD) || state_is(m, STATE_DEAD_IN_ISR) ||
		state_is(m, STATE_NO_COORDINATOR)) &&
	       was_observed(m, SEEN_EXIT, is_the_missing_node);
}

/* The only node of a cluster is its quorum, too. */
static bool shows_node_down(struct moment *m)
{
	return state_is(m, STATE_NODE_DOWN) ||
	       (lacks_leader(m) && m->ctx->f->run->header.topology.len == 1);
}

static bool shows_no_quorum(struct moment *m)
{
	bool needs_decision = lacks_leader(m) || shows_dead_in_isr(m) ||
			      shows_leader_cut_off(m) || shows_follower_cut_off(m) ||
			      state_is(m, STATE_NO_COORDINATOR);

	return (needs_decision ||
		(m->history->prerequisites.controller && state_is(m, STATE_SERVES))) &&
	       was_observed(m, SEEN_NO_QUORUM, NULL);
}

static bool shows_no_leader(struct moment *m)
{
	return (lacks_leader(m) && !m->history->prerequisites.by_hash) ||
	       (!can_serve(m) && errors_say(m, REASON_NO_LEADER));
}

static bool shows_no_coordinator(struct moment *m)
{
	return lacks_leader(m) || state_is(m, STATE_NO_COORDINATOR) ||
	       errors_say(m, REASON_COORDINATOR_GONE);
}

/* ---- replicas and leaders that change ---- */

static bool shows_small_isr(struct moment *m)
{
	return state_is(m, STATE_SMALL_ISR) || errors_say(m, REASON_BELOW_MIN_ISR);
}

static bool shows_returning_replica(struct moment *m)
{
	return state_is(m, STATE_REPLICA_RETURNING);
}

/* Only a client that looks for the leader is misled: it is new, or the leader has just changed. */
static bool shows_stale_metadata(struct moment *m)
{
	const struct window *w = moment_window(m);

	if (state_is(m, STATE_STALE) &&
	    (w->operation == OPERATION_NEW_CLIENT ||
	     m->state->since_ns >= w->outage.from_ns - SHARP_NS)) {
		int64_t end_ns = state_end_ns(m->history, m->state);

		if (end_ns == NEVER || end_ns - m->state->began_ns >= STALE_SHOWS_NS)
			return true;
	}
	return errors_say(m, REASON_STALE_METADATA) ||
	       (can_serve(m) && errors_say(m, REASON_NO_LEADER));
}

static bool is_held_by_new_leader(const struct moment *m, const struct observation *x)
{
	const struct workload_plan *w = moment_workload(m, x->workload);
	const struct leader_step *step = state_history_leader_change(
		m->ctx, m->history,
		(struct span){x->from_ns - NOTICED_WITHIN_NS, m->at_ns});

	return step && step->node == x->node && x->node == m->state->leader &&
	       w->acks == ACKS_ALL &&
	       strcmp(w->topic, m->history->prerequisites.topic) == 0 &&
	       x->to_ns - step->at_ns <=
		       NOTICED_WITHIN_NS +
			       MOST_BACKOFFS * leader_setting(m, SETTING_FETCH_BACKOFF);
}

static bool shows_replica_backoff(struct moment *m)
{
	return can_serve(m) && m->state->needed.len > 1 &&
	       was_observed(m, SEEN_SLOW_RESPONSE, is_held_by_new_leader);
}

/* ---- clients ---- */

static bool has_holder(const struct moment *m)
{
	return m->state && m->state->holder.member >= 0;
}

/* In a shared group, it is the workload whose member has the partition. */
static bool is_own_workload(const struct moment *m, const struct observation *x)
{
	return x->workload ==
	       (has_holder(m) ? m->state->holder.workload : moment_window(m)->workload);
}

static bool is_reader_of_window(const struct moment *m, const struct observation *x)
{
	return is_own_workload(m, x) &&
	       (!has_holder(m) || x->number == m->state->holder.member);
}

static bool group_is_stopped(const struct moment *m, const struct workload_plan *w)
{
	const struct run *run = m->ctx->f->run;
	int running = 0;

	for (size_t i = 0; i < run->header.plan.n_workloads; i++)
		if (workloads_read_together(w, moment_workload(m, i)) &&
		    workload_started_ns(run, i) <= m->at_ns)
			running += moment_workload(m, i)->members;
	FOR_EACH_OBSERVATION (y, &m->history->seen, SEEN_CLIENT_STOPPED)
		running -= workloads_read_together(w, moment_workload(m, y->workload)) &&
			   observation_holds(y, m->at_ns);
	return running <= 0;
}

/* Without a holder of the partition, only the absence of all clients explains that nobody reads it. */
static bool is_client_of_window(const struct moment *m, const struct observation *x)
{
	const struct workload_plan *w = moment_workload(m, x->workload);

	return is_reader_of_window(m, x) &&
	       (has_holder(m) || w->kind != WORKLOAD_CONSUME || group_is_stopped(m, w));
}

static bool shows_stopped_client(struct moment *m)
{
	return was_observed(m, SEEN_CLIENT_STOPPED, is_client_of_window);
}

static bool shows_slow_consumer(struct moment *m)
{
	return can_serve(m) && was_observed(m, SEEN_BUSY_CONSUMER, is_reader_of_window);
}

static bool is_source_of_window(const struct moment *m, const struct observation *x)
{
	return is_own_workload(m, x) && x->number == m->history->partition;
}

/* The leader, or the follower that a consumer reads from. */
static int32_t serving_node(const struct moment *m)
{
	struct moment other = *m;

	return was_observed(&other, SEEN_SOURCE, is_source_of_window) ? other.seen->node
								      : m->state->leader;
}

static bool is_by_serving_node(const struct moment *m, const struct observation *x)
{
	return is_own_workload(m, x) && x->node == serving_node(m);
}

static bool shows_throttling(struct moment *m)
{
	return can_serve(m) && was_observed(m, SEEN_THROTTLING, is_by_serving_node);
}

static bool shows_no_offset(struct moment *m)
{
	return can_serve(m) && was_observed(m, SEEN_NO_OFFSET, is_source_of_window);
}

static bool shows_start_at_end(struct moment *m)
{
	const struct window *w = moment_window(m);
	const struct workload_plan *p = moment_workload(m, w->workload);

	return can_serve(m) && has_holder(m) && w->unstarted && w->unserved &&
	       p->starts_late && workload_group_start(p) == GROUP_START_LATEST;
}

static bool shows_full_queue(struct moment *m)
{
	return can_serve(m) && was_observed(m, SEEN_QUEUE_FULL, is_own_workload);
}

static bool hits_serving_node(const struct moment *m, const struct observation *x)
{
	return ids_has(&m->ctx->f->actions[x->action].nodes, serving_node(m));
}

/* A leader that has just been replaced was no follower. */
static bool shows_failed_follower(struct moment *m)
{
	return can_serve(m) && serving_node(m) != m->state->leader &&
	       !state_history_leader_change(
		       m->ctx, m->history,
		       (struct span){moment_window(m)->outage.from_ns - SHARP_NS,
				     m->at_ns}) &&
	       was_observed(m, SEEN_FAULT, hits_serving_node) &&
	       was_observed(m, SEEN_SOURCE, is_source_of_window);
}

static bool shows_bootstrap_down(struct moment *m)
{
	return was_observed(m, SEEN_BOOTSTRAP_DOWN, is_own_workload);
}

static bool shows_rebalance(struct moment *m)
{
	return state_is(m, STATE_UNASSIGNED);
}

/* One that began later hides none of the records that the outage began with. */
static bool hides_later_records(const struct moment *m, const struct observation *x)
{
	return is_own_partition(m, x) &&
	       x->from_ns <= moment_window(m)->outage.from_latest_ns + SHARP_NS;
}

static bool shows_open_transaction(struct moment *m)
{
	return workload_reads_committed(moment_workload(m, moment_window(m)->workload)) &&
	       was_observed(m, SEEN_OPEN_TRANSACTION, hides_later_records);
}

static bool is_ahead_of_own_writes(const struct moment *m, const struct observation *x)
{
	return x->workload == moment_window(m)->workload && !is_own_partition(m, x) &&
	       (x->node == NO_NODE || x->node == m->state->leader);
}

static bool shows_other_partition(struct moment *m)
{
	return can_serve(m) &&
	       was_observed(m, SEEN_WAITING_WRITE, is_ahead_of_own_writes);
}

/* Timeouts alone may be those of a slow controller. */
static bool controller_was_hard_to_find(const struct moment *m)
{
	return m->is_after_change ||
	       observations_at(&m->history->seen, SEEN_QUORUM_CUT, m->at_ns) ||
	       findings_controller_changes(
		       m->ctx->f, moment_window(m)->outage.from_ns - CONNECTS_WITHIN_NS,
		       m->at_ns + 1) > 0;
}

static bool shows_controller_not_reached(struct moment *m)
{
	if (!m->errors || !m->history->prerequisites.controller || !can_serve(m) ||
	    !reason_ctx_controller(m->ctx, m->at_ns))
		return errors_say(m, REASON_CONTROLLER_NOT_REACHED);
	if (m->errors->reason != REASON_UNKNOWN)
		return m->errors->reason == REASON_CONTROLLER_NOT_REACHED;
	return 2 * m->errors->timed_out >= m->errors->all &&
	       (m->errors->all || m->is_after_change) && controller_was_hard_to_find(m);
}

static bool shows_application_error(struct moment *m)
{
	return m->errors && m->errors->reason == REASON_APPLICATION;
}

/* All of the time without another reason, or nothing of it: a timeout does not become shorter on a quiet machine. */
static bool shows_busy_machine(struct moment *m)
{
	return m->errors && m->state && !state_is(m, STATE_UNREPORTED) &&
	       machine_load_in(m->ctx->f, m->open.from_ns, m->open.to_ns).explains_ns >=
		       m->open.to_ns - m->open.from_ns;
}

static bool waits_for_response(struct moment *m)
{
	return m->state && was_observed(m, SEEN_SLOW_RESPONSE, is_own_write_at_leader);
}

static bool is_refusal_of_topic(const struct moment *m, const struct observation *x)
{
	return &m->ctx->f->actions[x->action] == m->history->refusal;
}

static bool shows_refusal(struct moment *m)
{
	return was_observed(m, SEEN_FAULT, is_refusal_of_topic) ||
	       errors_say(m, REASON_REFUSED);
}

static bool shows_fencing(struct moment *m)
{
	return errors_say(m, REASON_FENCED);
}

static bool shows_backlog(struct moment *m)
{
	return m->errors && m->is_after_change &&
	       m->open.from_ns > moment_window(m)->outage.from_latest_ns + SHARP_NS &&
	       can_serve(m) &&
	       consumer_reads_throughout(m->ctx->f->run, moment_window(m), m->open);
}

static bool shows_client_delay(struct moment *m)
{
	if (!m->errors || !can_serve(m) || waits_for_response(m) ||
	    (m->history->prerequisites.controller &&
	     !reason_ctx_controller(m->ctx, m->at_ns)))
		return false;
	return (m->is_after_change &&
		!consumer_reads_throughout(m->ctx->f->run, moment_window(m), m->open)) ||
	       errors_say(m, REASON_CLIENT_ARTEFACT);
}

static bool shows_only_lateness(struct moment *m)
{
	(void)waits_for_response(m);
	return m->errors && m->state && !state_is(m, STATE_UNREPORTED) &&
	       moment_window(m)->unserved == 0;
}

/* clang-format off */
static const struct reason_rule {
	enum reason reason;
	enum outage_side side;
	/* NULL: it always holds */
	bool (*is_observed)(struct moment *m);
	const char *needs;
} reason_rules[] = {
	{REASON_BROKER_EXITED, SIDE_OF_CLUSTER, shows_exit,
	 "Docker reported the end of a broker that the request needs, and no action had stopped it"},
	{REASON_NODE_DOWN, SIDE_OF_CLUSTER, shows_node_down,
	 "the queried broker, every broker, or the container of the application was seen down"},
	{REASON_TOPIC_DELETED, SIDE_OF_CLUSTER, shows_deleted_topic,
	 "a broker had stopped reporting the topic, and none reported a new one of this name"},
	{REASON_NO_QUORUM, SIDE_OF_CLUSTER, shows_no_quorum,
	 "the request needed a controller, an election or a smaller ISR; and too many voters were seen down, or "
	 "the quorum's last leader was seen down, cut off from the majority or had resigned"},
	{REASON_FAILED_LOG_DIR, SIDE_OF_CLUSTER, shows_failed_log_dir,
	 "the leader, or a replica that it waits for or holds a write for, logged that this partition is in a failed log directory"},
	{REASON_NO_LEADER, SIDE_OF_CLUSTER, shows_no_leader,
	 "a broker reported no leader, or the leader was seen down"},
	{REASON_RESPONSES_LOST, SIDE_OF_CLUSTER, shows_lost_responses,
	 "an action dropped the responses of the leader, the coordinator or the queried broker to the clients"},
	{REASON_COORDINATOR_GONE, SIDE_OF_CLUSTER, shows_no_coordinator,
	 "the coordinator's partition had no leader or one that was seen down, or the client got errors that say so; or the group started late, and __consumer_offsets did not exist"},
	{REASON_UNREACHABLE, SIDE_OF_CLUSTER, shows_unreachable,
	 "an action had cut off the leader, or the queried broker, from the clients"},
	{REASON_DEAD_IN_ISR, SIDE_OF_CLUSTER, shows_dead_in_isr,
	 "the request needs all in-sync replicas, and one of them was seen down"},
	{REASON_LEADER_CUT_OFF, SIDE_OF_CLUSTER, shows_leader_cut_off,
	 "an action on the leader had cut it off from an in-sync replica that the request needs"},
	{REASON_FOLLOWER_CUT_OFF, SIDE_OF_CLUSTER, shows_follower_cut_off,
	 "an action on an in-sync replica that the request needs had cut it off from the leader"},
	{REASON_BELOW_MIN_ISR, SIDE_OF_CLUSTER, shows_small_isr,
	 "a broker reported an ISR below a known min.insync.replicas, or the client got errors that say so"},
	{REASON_REPLICA_RETURNING, SIDE_OF_CLUSTER, shows_returning_replica,
	 "a replica that was seen down or cut off less than replica.lag.time.max.ms before was registered, but not in the ISR"},
	{REASON_CLIENT_STOPPED, SIDE_OF_CLIENT, shows_stopped_client,
	 "an action had paused or ended the producer, the consumer that had the partition, or all consumers"},
	{REASON_BOOTSTRAP_DOWN, SIDE_OF_CLIENT, shows_bootstrap_down,
	 "the workload has `bootstrap`; its only client was started while all these brokers were seen down, and none had come back"},
	{REASON_REBALANCE, SIDE_OF_CLUSTER, shows_rebalance,
	 "the members of the group reported their partitions, and none had this one"},
	{REASON_OPEN_TRANSACTION, SIDE_UNKNOWN, shows_open_transaction,
	 "the consumer reads committed records only, and a transaction with records in the partition was open since the outage began"},
	{REASON_STALE_METADATA, SIDE_OF_CLUSTER, shows_stale_metadata,
	 "a broker reported a former leader for 0.5 s or more while the client looked for the leader, or the client got errors that say so"},
	{REASON_THROTTLED, SIDE_OF_CLUSTER, shows_throttling,
	 "the broker that serves the partition had sent the client a throttle time, which was not over"},
	{REASON_FOLLOWER_READ, SIDE_OF_CLIENT, shows_failed_follower,
	 "the consumer had got its last record from a follower, and a fault was in effect on that node"},
	{REASON_REPLICA_BACKOFF, SIDE_OF_CLUSTER, shows_replica_backoff,
	 "the partition had just got a new leader, which held a write with acks=all and responded within twice "
	 "replica.fetch.backoff.ms and 1 s of the change"},
	{REASON_SLOWED, SIDE_OF_CLUSTER, shows_slow_fault,
	 "delay, rate, loss, reordered or corrupt packets, cpu or slow-disk was in effect on a node or link that the request needs"},
	{REASON_LEADER_NOT_REACHED, SIDE_OF_CLUSTER, shows_leader_not_reached,
	 "an in-sync replica that the request needs logged that its attempt to connect to the running leader had failed"},
	{REASON_SLOW_CONSUMER, SIDE_OF_CLIENT, shows_slow_consumer,
	 "the consumer had a time for each record, and took one record after the other without waiting for any"},
	{REASON_OTHER_PARTITION, SIDE_OF_CLUSTER, shows_other_partition,
	 "the producer's writes to another partition waited for one of these reasons, at the same leader or in the same transaction; or new-client still waited for another partition"},
	{REASON_NO_OFFSET, SIDE_OF_CLIENT, shows_no_offset,
	 "the partition could be served, and the consumer had reported that it has no valid offset there"},
	{REASON_STARTED_AT_END, SIDE_OF_CLIENT, shows_start_at_end,
	 "a member of a group with `started: false` and auto.offset.reset=latest had the partition, which could be served, and had received none of its records"},
	{REASON_QUEUE_FULL, SIDE_OF_CLIENT, shows_full_queue,
	 "the partition could be served, and the producer had refused a record for lack of room"},
	{REASON_CONTROLLER_NOT_REACHED, SIDE_OF_CLIENT, shows_controller_not_reached,
	 "a controller was active, and requests for it timed out or waited after an election, another reason or a partition; or they got NOT_CONTROLLER"},
	{REASON_APPLICATION, SIDE_OF_CLIENT, shows_application_error,
	 "the application responded with an unexpected status, exit code or text"},
	{REASON_REFUSED, SIDE_OF_CLIENT, shows_refusal,
	 "most errors were about the size, the timestamp or the key of records, or about permissions; or refuse-writes hit the application's topic"},
	{REASON_FENCED, SIDE_OF_CLIENT, shows_fencing,
	 "most errors said that the epoch of the producer was outdated"},
	{REASON_BUSY_MACHINE, SIDE_UNKNOWN, shows_busy_machine,
	 "the brokers reported their state; CPUs were scarce, other programs took a third of the CPU time in use, and a thread of the run waited for a CPU "
	 "for four fifths of the time that has none of the reasons above"},
	{REASON_BACKLOG, SIDE_OF_CLIENT, shows_backlog,
	 "for 3 s or more after another reason, the partition could be served, and the consumer got records of it in each third of that time"},
	{REASON_CLIENT_ARTEFACT, SIDE_OF_CLIENT, shows_client_delay,
	 "all nodes that the request needs responded and the leader held no write of the client; before that, there was "
	 "another reason or a new leader, or the errors were the client's own"},
	{REASON_ANSWERS_LATE, SIDE_UNKNOWN, shows_only_lateness,
	 "none of the other reasons; the brokers reported their state, and everything due was answered in the end"},
	{REASON_UNKNOWN, SIDE_UNKNOWN, NULL,
	 "none of the other reasons"},
};
/* clang-format on */
static_assert(ARRAY_LEN(reason_rules) == REASON_COUNT, "one row each");

static const struct reason_rule *reason_rule_of(enum reason reason)
{
	const struct reason_rule *r = reason_rules;

	while (r->reason != reason && r->is_observed)
		r++;
	return r;
}

const char *reason_needs(enum reason r)
{
	return reason_rule_of(r)->needs;
}

enum outage_side reason_side(enum reason r)
{
	return reason_rule_of(r)->side;
}

enum reason reason_at(struct moment *m)
{
	for (const struct reason_rule *r = reason_rules; r->is_observed; r++) {
		m->seen = NULL;
		m->is_by_errors = false;
		if (r->is_observed(m))
			return r->reason;
	}
	return REASON_UNKNOWN;
}
