/* evidence_state.c - the sentences about what kept a partition or a broker from serving. */
#include "runner/analyse/reasons/evidence.h"

#include "runner/analyse/common/roles.h"

static struct message evidence_group(const struct evidence_writer *w)
{
	const struct plan *plan = &w->reason_ctx->f->run->header.plan;
	const char *group = plan->workloads[w->c->window->workload].group;

	return message_text(group ? group : "");
}

/* The partition that the state is about: the window's, or that of its coordinator. */
static struct message evidence_partition_of(const struct evidence_writer *w,
					    const struct state_interval *m)
{
	return m->coordinator_partition >= 0
		       ? message_textf("%s/%d", w->c->coordinator.topic,
				       m->coordinator_partition)
		       : evidence_partition(w);
}

/* Since when it was so: what began before the window is not seen from its begin on only. */
static struct message evidence_since(const struct evidence_writer *w,
				     const struct state_interval *m)
{
	bool earlier = m->since_ns != NEVER && m->since_ns < m->began_ns;

	return evidence_time(w, earlier ? m->since_ns : m->began_ns);
}

/* To `fact` it adds why no other replica could become leader, if this was observed. */
static void evidence_append_leaderless(const struct evidence_writer *w,
				       const struct state_interval *m,
				       struct message fact)
{
	struct message part = evidence_partition_of(w, m);

	if (m->only_replica != NO_NODE)
		message_append(
			&fact, "; ",
			MESSAGE(ONLY_REPLICA, part, evidence_node(w, m->only_replica)));
	else if (m->ineligible != NO_NODE)
		message_append(&fact, "; ",
			       MESSAGE(NOT_ELIGIBLE, evidence_node(w, m->ineligible),
				       part, evidence_node(w, m->eligible)));
	evidence_append(w, fact);
}

static struct message evidence_offsets_topic(const struct evidence_writer *w,
					     int64_t at_ns)
{
	uint64_t needed = offsets_topic_lacks_brokers(w->reason_ctx->f, at_ns);

	return needed ? MESSAGE(OFFSETS_LACK_BROKERS, needed)
		      : MESSAGE_PLAIN(OFFSETS_NOT_CREATED);
}

/* Of a consumer group, or of the transactions of a producer. */
static void evidence_append_coordinator(const struct evidence_writer *w,
					const struct state_interval *m, int64_t at_ns)
{
	const struct plan *plan = &w->reason_ctx->f->run->header.plan;
	const struct workload_plan *p = &plan->workloads[w->c->window->workload];
	bool is_group = p->kind == WORKLOAD_CONSUME;
	struct message name = message_text(is_group ? p->group : p->name), fact;

	if (m->node == NO_NODE)
		fact = MESSAGE(NO_COORDINATOR,
			       is_group ? MESSAGE(GROUP_HAD, name)
					: MESSAGE(TRANSACTIONS_HAD, name),
			       evidence_since(w, m), evidence_end(w, m));
	else
		fact = MESSAGE(DEAD_COORDINATOR, evidence_dead_node(w, m->node, at_ns),
			       is_group ? MESSAGE(OF_GROUP, name)
					: MESSAGE(OF_TRANSACTIONS, name),
			       evidence_end(w, m));
	if (m->lacks_offsets_topic)
		message_append(&fact, "; ", evidence_offsets_topic(w, at_ns));
	evidence_append_leaderless(w, m, fact);
}

static struct message evidence_node_down(const struct evidence_writer *w,
					 const struct state_interval *m, int64_t at_ns)
{
	if (m->node == NO_NODE)
		return MESSAGE(ALL_BROKERS_DOWN, evidence_time(w, m->began_ns),
			       evidence_end(w, m));
	return MESSAGE(NODE_DOWN, evidence_dead_node(w, m->node, at_ns),
		       evidence_end(w, m));
}

static struct message evidence_unreachable(const struct evidence_writer *w,
					   const struct state_interval *m)
{
	if (!w->c->prerequisites.topic)
		return MESSAGE(BROKER_CUT_OFF, evidence_node(w, m->node),
			       evidence_end(w, m));
	return MESSAGE(CUT_OFF_FROM_CLIENTS, evidence_node(w, m->node),
		       evidence_partition_of(w, m), evidence_end(w, m));
}

static struct message evidence_cut(const struct evidence_writer *w,
				   const struct state_interval *m, int64_t at_ns)
{
	struct message node =
		m->action < 0 ? evidence_dead_node(w, m->node, at_ns)
			      : evidence_action(w, evidence_node(w, m->node), m->action);

	if (m->state == STATE_FOLLOWER_CUT_OFF)
		return MESSAGE(FOLLOWER_WAS_CUT_OFF, node, evidence_partition_of(w, m),
			       evidence_end(w, m));
	if (m->other == NO_NODE)
		return MESSAGE(LEADER_DISCONNECTED, node, evidence_partition_of(w, m),
			       evidence_end(w, m));
	return MESSAGE(LEADER_WAS_CUT_OFF, node, evidence_partition_of(w, m),
		       evidence_node(w, m->other), evidence_end(w, m));
}

static struct message evidence_returning(const struct evidence_writer *w,
					 const struct state_interval *m)
{
	if (m->action < 0)
		return MESSAGE(REPLICA_NOT_CAUGHT_UP, evidence_node(w, m->node),
			       evidence_partition_of(w, m), evidence_end(w, m));
	return MESSAGE(REPLICA_REGISTERED_AGAIN,
		       evidence_action(w, evidence_node(w, m->node), m->action),
		       evidence_partition_of(w, m), evidence_end(w, m));
}

static void evidence_append_dead(const struct evidence_writer *w,
				 const struct state_interval *m, int32_t node,
				 int64_t at_ns)
{
	struct message dead = evidence_dead_node(w, node, at_ns);

	if (node == m->leader && m->coordinator_partition < 0)
		evidence_append_leaderless(w, m,
					   MESSAGE(DEAD_LEADER, dead,
						   evidence_partition(w),
						   evidence_end(w, m)));
	else
		evidence_append(w, MESSAGE(DEAD_IN_ISR, dead, evidence_partition_of(w, m),
					   evidence_end(w, m)));
}

void evidence_append_state(const struct evidence_writer *w,
			   const struct reason_interval *p)
{
	const struct state_interval *m = p->moment;
	int64_t at_ns = p->from_ns > m->from_ns ? p->from_ns : m->from_ns;
	bool is_of_silence = p->reason == REASON_NO_LEADER ||
			     p->reason == REASON_DEAD_IN_ISR ||
			     p->reason == REASON_COORDINATOR_GONE ||
			     p->reason == REASON_NO_QUORUM;

	if (is_of_silence && m->silent != NO_NODE && m->state != STATE_LEADER_DEAD &&
	    m->state != STATE_DEAD_IN_ISR && m->state != STATE_NO_COORDINATOR &&
	    w->c->prerequisites.topic) {
		evidence_append_dead(w, m, m->silent, at_ns);
		return;
	}
	switch (m->state) {
	case STATE_NODE_DOWN: evidence_append(w, evidence_node_down(w, m, at_ns)); break;
	case STATE_LEADERLESS:
		evidence_append_leaderless(
			w, m,
			MESSAGE(PARTITION_LEADERLESS, evidence_partition(w),
				evidence_since(w, m), evidence_end(w, m)));
		break;
	case STATE_LEADER_DEAD:
	case STATE_DEAD_IN_ISR: evidence_append_dead(w, m, m->node, at_ns); break;
	case STATE_CUT_OFF: evidence_append(w, evidence_unreachable(w, m)); break;
	case STATE_LEADER_CUT_OFF:
	case STATE_FOLLOWER_CUT_OFF: evidence_append(w, evidence_cut(w, m, at_ns)); break;
	case STATE_REPLICA_RETURNING: evidence_append(w, evidence_returning(w, m)); break;
	case STATE_SMALL_ISR:
		evidence_append(w, MESSAGE(SMALL_ISR, evidence_partition_of(w, m),
					   m->in_isr, evidence_end(w, m),
					   message_textf("%d", m->min_isr)));
		break;
	case STATE_NO_COORDINATOR: evidence_append_coordinator(w, m, at_ns); break;
	case STATE_UNASSIGNED:
		evidence_append(w, MESSAGE(PARTITION_UNASSIGNED, evidence_group(w),
					   evidence_partition(w),
					   evidence_time(w, m->began_ns),
					   evidence_end(w, m)));
		break;
	case STATE_STALE:
		evidence_append(w,
				MESSAGE(FORMER_LEADER_REPORTED, evidence_node(w, m->node),
					evidence_partition(w), evidence_end(w, m)));
		break;
	case STATE_UNREPORTED:
	case STATE_SERVES: break;
	}
}
