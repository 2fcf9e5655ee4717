/*
 * evidence_client.c - the sentences about times in which the cluster showed no obstacle: what it could do, what the
 * client may have been waiting for, and, if the cause was not found, which faults were active.
 */
#include "runner/analyse/reasons/evidence.h"

#include "runner/analyse/common/active_faults.h"
#include "runner/analyse/reasons/steps.h"

/* A client that depends on a node works again within this time after the node's return. */
#define RECONNECTS_WITHIN_NS (5 * NS_PER_S)

/* If the outage ends with a success and with the reason of `p`: how long after `since_ns`. */
static void evidence_append_next_success(const struct evidence_writer *w,
					 const struct reason_interval *p,
					 int64_t since_ns)
{
	const struct reason_intervals *all = w->reason_intervals;

	for (const struct reason_interval *x = p; x < all->at + all->len; x++)
		if (x->reason != p->reason)
			return;
	if (!w->c->window->outage.open)
		evidence_append(
			w, MESSAGE(NEXT_SUCCESS,
				   message_duration(outage_end_ns(&w->c->window->outage) -
						    since_ns)));
}

/* The first of the intervals in a row that have the reason of `p`. */
static const struct reason_interval *reason_began_with(const struct evidence_writer *w,
						       const struct reason_interval *p)
{
	while (p > w->reason_intervals->at && p[-1].reason == p->reason)
		p--;
	return p;
}

void evidence_append_controller(const struct evidence_writer *w,
				const struct reason_interval *p)
{
	const struct controller_span *s = reason_ctx_controller(w->reason_ctx,
								p->from_ns);

	evidence_append(w, MESSAGE(ACTIVE_CONTROLLER_FROM, evidence_node(w, s->node),
				   evidence_time(w, s->from_ns)));
	evidence_append_next_success(w, p, s->from_ns);
}

/* A broker that went down when the outage began and came back when it ended; NULL: none. */
static const struct downtime *downtime_as_long_as_outage(const struct evidence_writer *w)
{
	const struct node_uptime *all = w->reason_ctx->node_uptime;
	const struct findings *f = w->reason_ctx->f;
	const struct window *o = w->c->window;

	for (const struct downtime *x = all->downtimes;
	     x && x < all->downtimes + all->len; x++) {
		const struct node *n = topology_by_id(&f->run->header.topology, x->node);

		if (x->seen_ns == NEVER || !n || !(n->roles & ROLE_BROKER) ||
		    x->seen_ns < o->outage.from_ns - SHARP_NS ||
		    x->from_ns > begun_by_ns(f, o) + SHARP_NS)
			continue;
		if (x->to_ns == NEVER ? o->outage.open
				      : o->outage.to_ns >= x->to_ns - SHARP_NS &&
						o->outage.to_earliest_ns <=
							x->to_ns + RECONNECTS_WITHIN_NS)
			return x;
	}
	return NULL;
}

static bool node_was_seen_down_at(const struct evidence_writer *w, int32_t node,
				  int64_t at_ns)
{
	const struct downtime *x = node_uptime_find_downtime(w->reason_ctx->node_uptime,
							     node, at_ns);

	return x && x->seen_ns != NEVER &&
	       x->seen_ns < outage_end_ns(&w->c->window->outage);
}

/* The node that led the partition before its last change of leader; NO_NODE: there was no change. */
static int32_t partition_former_leader(const struct evidence_writer *w, int64_t until_ns)
{
	const struct leader_step *moved = state_history_leader_change(
		w->reason_ctx, w->c,
		(struct span){w->c->window->outage.from_ns - SHARP_NS, until_ns});

	return moved && moved->from >= 0 ? moved->from : NO_NODE;
}

/* With client.rack a consumer may read from a follower, which only librdkafka reports. NO_NODE: no broker was stopping or down. */
static int32_t follower_that_was_down(const struct evidence_writer *w, int64_t at_ns)
{
	const struct run_header *h = &w->reason_ctx->f->run->header;
	const struct workload_plan *plan = &h->plan.workloads[w->c->window->workload];

	if (plan->kind != WORKLOAD_CONSUME || w->c->seen.of[SEEN_SOURCE].len ||
	    !params_text(&plan->config, "client.rack", NULL))
		return NO_NODE;
	for (size_t i = 0; i < h->topology.len; i++)
		if (h->topology.nodes[i].roles & ROLE_BROKER &&
		    node_uptime_find_downtime(w->reason_ctx->node_uptime,
					      h->topology.nodes[i].id, at_ns))
			return h->topology.nodes[i].id;
	return NO_NODE;
}

/* The stopped node that the client depended on; none: there is no sign of one. What an application or a new client
 * is connected to is unknown. */
static struct message evidence_stopped_node(const struct evidence_writer *w,
					    const struct reason_interval *p)
{
	enum operation operation = w->c->window->operation;
	const struct downtime *x = downtime_as_long_as_outage(w);
	int32_t former = partition_former_leader(w, p->to_ns);
	int32_t follower = follower_that_was_down(w, p->from_ns);

	if ((operation == OPERATION_PRODUCE || operation == OPERATION_CONSUME) &&
	    former != NO_NODE && node_was_seen_down_at(w, former, p->from_ns))
		return MESSAGE(USED_STOPPED_LEADER,
			       evidence_dead_node(w, former, p->from_ns));
	if (follower != NO_NODE)
		return MESSAGE(MAY_USE_STOPPED_FOLLOWER,
			       evidence_dead_node(w, follower, p->from_ns));
	if (x && (x->to_ns == NEVER || p->from_ns < x->to_ns))
		return MESSAGE(OUT_WHILE_NODE_DOWN,
			       evidence_dead_node(w, x->node, x->from_ns));
	return MESSAGE_NONE;
}

/* If there is nothing else to tell, its errors are all the evidence. */
void evidence_append_application(const struct evidence_writer *w,
				 const struct reason_interval *p)
{
	const struct window *x = w->c->window;
	struct message node = evidence_stopped_node(w, p), fact;

	if (!node.en && w->out->ns[p->reason] ==
				outage_end_ns(&x->outage) - outage_start_ns(&x->outage))
		return;
	fact = MESSAGE(APPLICATION_FAILED,
		       evidence_time(w, reason_began_with(w, p)->from_ns));
	if (node.en)
		message_append(&fact, "; ", node);
	evidence_append(w, fact);
}

/* The interval of a reason may begin before the change of leader that made its partition available. */
static int32_t partition_leader_from(const struct evidence_writer *w,
				     const struct reason_interval *p, int64_t since_ns)
{
	const struct state_interval *then = p->moment;

	while (then + 1 < w->c->state_intervals + w->c->len &&
	       then[1].from_ns <= since_ns)
		then++;
	return then->leader;
}

void evidence_append_client(const struct evidence_writer *w,
			    const struct reason_interval *p)
{
	const struct reason_interval *first = reason_began_with(w, p);
	int64_t since = first->from_ns,
		moved = state_history_changed_ns(w->reason_ctx, w->c);
	struct message node = evidence_stopped_node(w, p), fact;

	if (moved != NEVER && first == w->reason_intervals->at)
		since = moved;
	if (p->moment->state == STATE_SERVES && p->moment->began_ns > first->from_ns)
		since = p->moment->began_ns;
	if (w->c->prerequisites.topic)
		fact = MESSAGE(LEADER_AVAILABLE,
			       evidence_node(w, partition_leader_from(w, p, since)),
			       evidence_partition(w), evidence_time(w, since));
	else
		fact = MESSAGE(AVAILABLE_FROM, MESSAGE_PLAIN(THE_CLUSTER),
			       evidence_time(w, since));
	if (node.en)
		message_append(&fact, "; ", node);
	evidence_append(w, fact);
	evidence_append_next_success(w, p, since);
}

/* ---- the cause was not found ---- */

static void evidence_list_faults(const struct evidence_writer *w, struct message *fact)
{
	struct message list = active_faults_text(w->reason_ctx->f,
						 &w->c->seen.of[SEEN_FAULT]);

	if (list.en)
		message_append(fact, "; ", list);
}

static struct message evidence_of_nothing(const struct evidence_writer *w,
					  const struct reason_interval *p)
{
	const struct window *x = w->c->window;
	bool is_reported = p->moment && p->moment->state != STATE_UNREPORTED;

	if (!p->moment)
		return MESSAGE(NO_MONITORING_AT, evidence_time(w, p->from_ns));
	if (!is_reported && p->moment->in_isr)
		return MESSAGE(MIN_ISR_UNKNOWN, evidence_partition(w), p->moment->in_isr);
	if (!is_reported && !operation_is_of_application(x->operation))
		return MESSAGE_PLAIN(STATE_NOT_REPORTED);
	if (p->reason != w->out->reason)
		return MESSAGE(NO_CAUSE_BETWEEN, evidence_time(w, p->from_ns),
			       evidence_time(w, p->to_ns));
	if (x->unserved)
		return MESSAGE(NO_CAUSE_OBSERVED, x->unserved, x->records);
	return MESSAGE(ALL_ANSWERED_LATE, x->records);
}

void evidence_append_not_found(const struct evidence_writer *w,
			       const struct reason_interval *p)
{
	struct message fact = evidence_of_nothing(w, p);
	int32_t follower = follower_that_was_down(w, p->from_ns);

	if (follower != NO_NODE)
		message_append(&fact, "; ",
			       MESSAGE(MAY_USE_STOPPED_FOLLOWER,
				       evidence_dead_node(w, follower, p->from_ns)));
	if (p->reason == w->out->reason)
		evidence_list_faults(w, &fact);
	evidence_append(w, fact);
	if (p->moment && p->moment->silent != NO_NODE)
		evidence_append(w, MESSAGE(NODE_SILENT_AT,
					   evidence_node(w, p->moment->silent),
					   evidence_time(w, p->from_ns)));
	if (p->seen)
		evidence_append(
			w, MESSAGE(RESPONSE_TOOK, evidence_node(w, p->seen->node),
				   message_duration(p->seen->to_ns - p->seen->from_ns),
				   evidence_time(w, p->seen->from_ns)));
}
