/* evidence.c - writes the evidence for the reasons of an outage, as sentences with times; the main reason
 * first. */
#include "analyse/outage_reasons.h"

#include "base/mem.h"
#include "model/kafka_error.h"

enum { NEVER_ASKED = -166 }; /* load/drivers/prober.c */

struct evidence_writer {
	const struct reason_ctx *reason_ctx;
	const struct state_history *c;
	const struct reason_intervals *reason_intervals;
	struct outage_reason *out;
};

static bool evidence_has_text(const struct outage_reason *why, const char *text)
{
	for (size_t i = 0; i < why->n_evidence; i++)
		if (strcmp(why->evidence[i].en, text) == 0)
			return true;
	return false;
}

/* Appends the sentence unless it is there already. Takes `m`. */
static void evidence_append(const struct evidence_writer *w, struct message m)
{
	if (evidence_has_text(w->out, m.en))
		message_release(&m);
	else
		*GROW(w->out->evidence, w->out->n_evidence) = m;
}

/* "+10.31 s" since the first phase began. */
static struct message evidence_time(const struct evidence_writer *w, int64_t at_ns)
{
	return message_at(at_ns - w->reason_ctx->f->begin_ns);
}

static struct message evidence_node(const struct evidence_writer *w, int32_t id)
{
	const struct node *n = topology_by_id(&w->reason_ctx->f->run->header.topology,
					      id);

	return n ? message_text(n->name) : MESSAGE_PLAIN(UNKNOWN_NODE);
}

/* "kafka2 (kill at +10.90 s)", "kafka2 (no response from +10.90 s on)". */
static struct message evidence_dead_node(const struct evidence_writer *w, int32_t id,
					 int64_t at_ns)
{
	const struct downtime *x = node_uptime_find_downtime(w->reason_ctx->node_uptime,
							     id, at_ns);

	if (!x)
		return evidence_node(w, id);
	if (x->by)
		return MESSAGE(NODE_AFTER_ACTION, evidence_node(w, id),
			       message_text(x->by), evidence_time(w, x->from_ns));
	return MESSAGE(NODE_UNRESPONSIVE, evidence_node(w, id),
		       evidence_time(w, x->from_ns));
}

/* Views flicker when another broker's becomes the freshest: what was interrupted for less goes on. */
#define FLICKER_NS (200 * NS_PER_MS)

/* The end of the obstacle; NEVER: not observed. */
static int64_t evidence_state_end_ns(const struct state_history *c,
				     const struct state_interval *m)
{
	int64_t end = state_interval_end_ns(c, m);

	for (const struct state_interval *x = m + 1; x < c->state_intervals + c->len;
	     x++) {
		if (end == NEVER || x->from_ns - end > FLICKER_NS)
			break;
		if (x->state == m->state && x->node == m->node)
			end = state_interval_end_ns(c, x);
	}
	return end;
}

/* "until +19.80 s"; what was not seen to end lasted longer than the window. */
static struct message evidence_end(const struct evidence_writer *w,
				   const struct state_interval *m)
{
	int64_t end = evidence_state_end_ns(w->c, m);

	if (end == NEVER)
		return MESSAGE(BEYOND, evidence_time(w, w->c->window->to_ns));
	return MESSAGE(UNTIL, evidence_time(w, end));
}

static struct message evidence_partition(const struct evidence_writer *w)
{
	return message_textf("%s/%d",
			     w->c->prerequisites.topic ? w->c->prerequisites.topic : "?",
			     w->c->partition);
}

static struct message evidence_group(const struct evidence_writer *w)
{
	const struct plan *plan = &w->reason_ctx->f->run->header.plan;
	const char *group = plan->workloads[w->c->window->workload].group;

	return message_text(group ? group : "");
}

/* Since when it was so: what began before the window is not seen from its begin on only. */
static struct message evidence_since(const struct evidence_writer *w,
				     const struct state_interval *m)
{
	bool earlier = m->since_ns != NEVER && m->since_ns < m->from_ns;

	return evidence_time(w, earlier ? m->since_ns : m->from_ns);
}

/* Takes `fact`, and adds why no other replica could become leader, if this was observed. */
static void evidence_append_leaderless(const struct evidence_writer *w,
				       const struct state_interval *m,
				       struct message fact)
{
	struct message part = m->coordinator_partition >= 0
				      ? message_textf("%s/%d", w->c->coordinator.topic,
						      m->coordinator_partition)
				      : evidence_partition(w);

	if (m->only_replica != NO_NODE)
		message_append(
			&fact, "; ",
			MESSAGE(ONLY_REPLICA, part, evidence_node(w, m->only_replica)));
	else if (m->ineligible != NO_NODE)
		message_append(&fact, "; ",
			       MESSAGE(NOT_ELIGIBLE, evidence_node(w, m->ineligible),
				       part, evidence_node(w, m->eligible)));
	else
		message_release(&part);
	evidence_append(w, fact);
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
	evidence_append_leaderless(w, m, fact);
}

static void evidence_append_state(const struct evidence_writer *w,
				  const struct reason_interval *p)
{
	const struct state_interval *m = p->moment;
	int64_t at_ns = p->from_ns > m->from_ns ? p->from_ns : m->from_ns;

	switch (m->state) {
	case STATE_NODE_DOWN:
		if (m->node == NO_NODE)
			evidence_append(w, MESSAGE(ALL_BROKERS_DOWN,
						   evidence_time(w, m->from_ns),
						   evidence_end(w, m)));
		else
			evidence_append(w, MESSAGE(NODE_DOWN,
						   evidence_dead_node(w, m->node, at_ns),
						   evidence_end(w, m)));
		break;
	case STATE_LEADERLESS:
		evidence_append_leaderless(
			w, m,
			MESSAGE(PARTITION_LEADERLESS, evidence_partition(w),
				evidence_since(w, m), evidence_end(w, m)));
		break;
	case STATE_LEADER_DEAD:
		evidence_append_leaderless(
			w, m,
			MESSAGE(DEAD_LEADER, evidence_dead_node(w, m->node, at_ns),
				evidence_partition(w), evidence_end(w, m)));
		break;
	case STATE_CUT_OFF:
		if (w->c->prerequisites.topic)
			evidence_append(w, MESSAGE(CUT_OFF_FROM_CLIENTS,
						   evidence_node(w, m->node),
						   evidence_partition(w),
						   evidence_end(w, m)));
		else
			evidence_append(w,
					MESSAGE(BROKER_CUT_OFF, evidence_node(w, m->node),
						evidence_end(w, m)));
		break;
	case STATE_REPLICA_RETURNING:
		evidence_append(w,
				MESSAGE(REPLICA_NOT_CAUGHT_UP, evidence_node(w, m->node),
					evidence_partition(w), evidence_end(w, m)));
		break;
	case STATE_DEAD_IN_ISR:
		evidence_append(w, MESSAGE(DEAD_IN_ISR,
					   evidence_dead_node(w, m->node, at_ns),
					   evidence_partition(w), evidence_end(w, m)));
		break;
	case STATE_SMALL_ISR:
		evidence_append(w, MESSAGE(SMALL_ISR, evidence_partition(w),
					   message_number(m->in_isr), evidence_end(w, m),
					   message_textf("%d", m->min_isr)));
		break;
	case STATE_NO_COORDINATOR: evidence_append_coordinator(w, m, at_ns); break;
	case STATE_UNASSIGNED:
		evidence_append(w, MESSAGE(PARTITION_UNASSIGNED, evidence_group(w),
					   evidence_partition(w),
					   evidence_time(w, m->from_ns),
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

/* How many voters had a process at `at_ns`; one that hangs or is cut off counts. */
static size_t evidence_running_voters(const struct findings *f, int64_t at_ns)
{
	size_t running = topology_voters(&f->run->header.topology);

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];

		running -= s->from_ns <= at_ns && s->to_ns > at_ns &&
			   (s->state == NODE_STOPPED || s->state == NODE_PAUSED) &&
			   f->run->header.topology.nodes[s->node].roles & ROLE_CONTROLLER;
	}
	return running;
}

/* Appends how many voters were running, if those were too few. */
static void evidence_count_voters(const struct findings *f, int64_t at_ns,
				  struct message *fact)
{
	size_t voters = topology_voters(&f->run->header.topology);
	size_t running = evidence_running_voters(f, at_ns);

	if (running < quorum_majority(voters))
		message_append(fact, "; ",
			       MESSAGE(TOO_FEW_VOTERS, message_number(running),
				       message_number(voters),
				       message_number(quorum_majority(voters))));
}

static void evidence_append_no_controller(const struct evidence_writer *w, int64_t at_ns)
{
	const struct reason_ctx *c = w->reason_ctx;
	int64_t from = NEVER, to = NEVER;
	struct message fact;

	for (size_t i = 0; i < c->n_controllers; i++) {
		if (c->controllers[i].to_ns <= at_ns)
			from = c->controllers[i].to_ns;
		else if (to == NEVER)
			to = c->controllers[i].from_ns;
	}
	if (from == NEVER)
		from = c->f->begin_ns;
	if (to == NEVER)
		fact = MESSAGE(QUORUM_LEADERLESS_ON, evidence_time(w, from));
	else
		fact = MESSAGE(QUORUM_LEADERLESS, evidence_time(w, from),
			       evidence_time(w, to));
	evidence_count_voters(c->f, from + ((to == NEVER ? c->f->end_ns : to) - from) / 2,
			      &fact);
	evidence_append(w, fact);
}

/* The last piece ends with the next success, if there was one. */
static bool ends_in_success(const struct evidence_writer *w,
			    const struct reason_interval *p)
{
	return !w->c->window->open &&
	       p == &w->reason_intervals->at[w->reason_intervals->len - 1];
}

static void evidence_append_controller(const struct evidence_writer *w,
				       const struct reason_interval *p)
{
	const struct controller_span *s = reason_ctx_controller(w->reason_ctx,
								p->from_ns);

	if (!s)
		return;
	evidence_append(w, MESSAGE(ACTIVE_CONTROLLER_FROM, evidence_node(w, s->node),
				   evidence_time(w, s->from_ns)));
	if (ends_in_success(w, p))
		evidence_append(w, MESSAGE(NEXT_SUCCESS,
					   message_duration(window_end_ns(w->c->window) -
							    s->from_ns)));
}

static void evidence_append_client(const struct evidence_writer *w,
				   const struct reason_interval *p)
{
	const struct state_interval *m = p->moment;
	int64_t since = p->from_ns, moved = state_history_changed_ns(w->reason_ctx, w->c);
	bool serves = m && m->state == STATE_SERVES;

	if (moved != NEVER && p == w->reason_intervals->at)
		since = moved;
	else if (serves && m->from_ns > since)
		since = m->from_ns;
	if (w->c->prerequisites.topic && serves)
		evidence_append(w,
				MESSAGE(LEADER_AVAILABLE,
					m->node == NO_NODE ? MESSAGE_PLAIN(NOBODY)
							   : evidence_node(w, m->node),
					evidence_partition(w), evidence_time(w, since)));
	else
		evidence_append(w, MESSAGE(AVAILABLE_FROM,
					   w->c->prerequisites.topic
						   ? evidence_partition(w)
						   : MESSAGE_PLAIN(THE_CLUSTER),
					   evidence_time(w, since)));
	if (ends_in_success(w, p))
		evidence_append(w, MESSAGE(NEXT_SUCCESS,
					   message_duration(window_end_ns(w->c->window) -
							    since)));
}

static void evidence_append_unknown(const struct evidence_writer *w,
				    const struct reason_interval *p)
{
	if (!p->moment)
		evidence_append(w,
				MESSAGE(NO_MONITORING_AT, evidence_time(w, p->from_ns)));
	else if (p->moment->state == STATE_UNREPORTED && p->moment->in_isr)
		evidence_append(w, MESSAGE(MIN_ISR_UNKNOWN, evidence_partition(w),
					   message_number(p->moment->in_isr)));
	else if (p->moment->state == STATE_UNREPORTED)
		evidence_append(w, MESSAGE_PLAIN(STATE_NOT_REPORTED));
	else
		evidence_append(w, MESSAGE(NO_CAUSE_OBSERVED,
					   message_number(w->c->window->unserved),
					   message_number(w->c->window->records)));
}

static void evidence_append_late(const struct evidence_writer *w,
				 const struct reason_interval *p)
{
	const struct window *x = w->c->window;

	if (w->out->ns[REASON_ANSWERS_LATE] == window_end_ns(x) - window_start_ns(x))
		evidence_append(w,
				MESSAGE(ALL_ANSWERED_LATE, message_number(x->records)));
	else
		evidence_append(w, MESSAGE(ANSWERED_LATER, evidence_time(w, p->to_ns)));
}

static void evidence_append_held_write(const struct evidence_writer *w,
				       const struct reason_interval *p)
{
	const struct held_write *h = reason_ctx_held_write(w->reason_ctx, w->c, p->moment,
							   p->from_ns);

	if (h)
		evidence_append(w, MESSAGE(HELD_WRITE, evidence_node(w, h->node),
					   evidence_time(w, h->from_ns),
					   evidence_time(w, h->to_ns)));
}

static void evidence_append_interval(const struct evidence_writer *w,
				     const struct reason_interval *p)
{
	switch (p->reason) {
	case REASON_NO_QUORUM:
		evidence_append_no_controller(w, p->from_ns);
		if (p->moment)
			evidence_append_state(w, p);
		break;
	case REASON_CONTROLLER_NOT_REACHED: evidence_append_controller(w, p); break;
	case REASON_CLIENT_ARTEFACT: evidence_append_client(w, p); break;
	case REASON_ANSWERS_LATE: evidence_append_late(w, p); break;
	case REASON_REPLICA_BACKOFF: evidence_append_held_write(w, p); break;
	case REASON_UNKNOWN: evidence_append_unknown(w, p); break;
	case REASON_NO_LEADER:
	case REASON_UNREACHABLE:
	case REASON_REPLICA_RETURNING:
	case REASON_DEAD_IN_ISR:
	case REASON_BELOW_MIN_ISR:
	case REASON_NODE_DOWN:
	case REASON_COORDINATOR_GONE:
	case REASON_REBALANCE:
	case REASON_STALE_METADATA:
		if (p->moment)
			evidence_append_state(w, p);
		break;
	case REASON_APPLICATION: /* the errors are the evidence */
	case REASON_COUNT: break;
	}
}

/* Requests of one client follow each other: what is due while the previous one hangs is never sent. */
struct message error_meaning(const struct workload_plan *w, int code)
{
	if (code == NEVER_ASKED && w->kind == WORKLOAD_REQUEST)
		return MESSAGE_PLAIN(NOT_SENT_YET);
	return message_pair(kafka_error_find(code)->meaning,
			    kafka_error_find(code)->russian);
}

static void evidence_append_errors(const struct evidence_writer *w)
{
	const struct window *x = w->c->window;

	for (size_t i = 0; i < WINDOW_ERRORS && x->errors[i].count; i++)
		evidence_append(w,
				MESSAGE(ERRORS_SEEN, message_number(x->errors[i].count),
					message_text(kafka_error_name(x->errors[i].code)),
					error_meaning(&w->reason_ctx->f->run->header.plan
							       .workloads[x->workload],
						      x->errors[i].code)));
	if (x->other_errors)
		evidence_append(w,
				MESSAGE(OTHER_ERRORS, message_number(x->other_errors)));
}

/* A machine that was busy explains what no state of the cluster does. */
#define BUSY_SHARE 0.5

static void evidence_append_busy(const struct evidence_writer *w)
{
	const struct findings *f = w->reason_ctx->f;
	int64_t at_ns = window_start_ns(w->c->window);

	if (w->out->reason != REASON_ANSWERS_LATE &&
	    w->out->reason != REASON_CLIENT_ARTEFACT && w->out->reason != REASON_UNKNOWN)
		return;
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++)
		if (f->phases[i].begun && f->phases[i].begin_ns <= at_ns &&
		    f->phases[i].end_ns > at_ns && f->phases[i].contended >= BUSY_SHARE)
			evidence_append(
				w, MESSAGE(MACHINE_BUSY,
					   message_textf("%.0f",
							 100 * f->phases[i].contended)));
}

/* The window's reason first, the others in the order of the table. */
void write_evidence(const struct reason_ctx *reason_ctx, const struct state_history *c,
		    const struct reason_intervals *reason_intervals)
{
	struct evidence_writer w = {reason_ctx, c, reason_intervals, &c->window->why};
	const struct reason_interval *p = longest_reason_interval(w.reason_intervals,
								  w.out->reason);

	if (p)
		evidence_append_interval(&w, p);
	for (unsigned r = 0; r < REASON_COUNT; r++) {
		p = r == w.out->reason
			    ? NULL
			    : longest_reason_interval(w.reason_intervals, (enum reason)r);
		if (p)
			evidence_append_interval(&w, p);
	}
	evidence_append_busy(&w);
	evidence_append_errors(&w);
}
