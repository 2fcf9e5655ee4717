/*
 * outage_reasons.c - decides the reason of each outage, such as "no quorum": outage_reason_at().
 *
 * Every moment of an outage gets one reason, so the shares add up to its length. The reason with the largest
 * share is the reason of the outage. Rules: docs/internals/analysis.md "How a reason is chosen";
 * their limits: docs/measuring.md "Why".
 */
#include "analyse/outage_reasons.h"

#include "analyse/findings_steps.h"
#include "analyse/replay.h"
#include "analyse/sort.h"
#include "base/mem.h"
#include "model/coordinator.h"

/* For this long after the end of an outage, the end of its obstacle is searched. */
#define AFTERMATH_NS NS_PER_S

/* Brokers learn of a change one after the other, and are queried one after the other. An outdated view that lasts
 * less than this is ignored. */
#define STALE_SHOWS_NS (500 * NS_PER_MS)

/* The claim of a controller that an action took away expires within this time. */
#define MISSED_WITHIN_NS (3 * NS_PER_S)

struct outage_reasons {
	struct state_history *at; /* by their window's begin */
	size_t len;
	size_t begun; /* number of windows that have started */
	size_t over;  /* number of windows, from the first on, that have ended */
};

static int by_begin(const void *a, const void *b)
{
	const struct state_history *x = a, *y = b;

	return (x->window->from_ns > y->window->from_ns) -
	       (x->window->from_ns < y->window->from_ns);
}

static struct state_history state_history_of(const struct findings *f, struct window *w)
{
	const struct workload_plan *plan = &f->run->header.plan.workloads[w->workload];
	struct state_history c = {.window = w,
				  .prerequisites = prerequisites_of_window(f, w)};

	if (w->operation == OPERATION_CONSUME && plan->group)
		c.coordinator = prerequisites_of_coordinator(OFFSETS_TOPIC, plan->group);
	if (w->operation == OPERATION_PRODUCE && workload_is_transactional(plan)) {
		char *id = workload_transactional_id(&f->run->header.plan, plan);

		c.coordinator = prerequisites_of_coordinator(TRANSACTIONS_TOPIC, id);
		free(id);
	}
	return c;
}

/* It is unknown which partitions an application needs, so each one has a history. */
static void outage_reasons_add(struct outage_reasons *y, const struct findings *f,
			       struct window *w)
{
	struct prerequisites p;
	size_t n = 0;

	while (operation_is_of_application(w->operation) &&
	       prerequisites_of_application(&f->run->header.plan, n, &p)) {
		*GROW(y->at, y->len) = (struct state_history){.window = w,
							      .prerequisites = p};
		n++;
	}
	if (n == 0)
		*GROW(y->at, y->len) = state_history_of(f, w);
}

struct outage_reasons *outage_reasons_new(const struct replay *r)
{
	struct findings *f = r->f;
	struct outage_reasons *y = xcalloc(1, sizeof(*y));

	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++)
		for (size_t k = 0; k < f->workloads[i].n_windows; k++)
			outage_reasons_add(y, f, &f->workloads[i].windows[k]);
	sort_nearly(y->at, y->len, sizeof(*y->at), by_begin);
	return y;
}

/* Outages that began since the last instant start with the state of the cluster after it. */
static void begin_until(struct outage_reasons *y, const struct replay *r, int64_t at_ns)
{
	for (; y->begun < y->len && y->at[y->begun].window->from_ns <= at_ns; y->begun++)
		if (r->last_ns != NEVER)
			state_history_update(r, &y->at[y->begun],
					     y->at[y->begun].window->from_ns);
}

void outage_reasons_before(struct outage_reasons *y, const struct replay *r)
{
	begin_until(y, r, r->now_ns);
}

void outage_reasons_after(struct outage_reasons *y, const struct replay *r)
{
	for (size_t i = y->over; i < y->begun; i++) {
		struct state_history *c = &y->at[i];

		if (c->window->to_ns + AFTERMATH_NS >= r->now_ns)
			state_history_update(r, c, r->now_ns);
		else if (i == y->over)
			y->over++;
	}
}

/* ---- pieces ---- */

int64_t state_interval_end_ns(const struct state_history *c,
			      const struct state_interval *m)
{
	return m + 1 < c->state_intervals + c->len ? m[1].from_ns : NEVER;
}

static bool is_served(enum outage_state s)
{
	return s == STATE_SERVES || s == STATE_STALE;
}

/* Obstacles that ended within the start interval, but before its middle, are not part of the outage. */
static int64_t freed_within_bar_ns(const struct state_history *c)
{
	int64_t start = window_start_ns(c->window), freed = NEVER;

	for (size_t i = 1; i < c->len && c->state_intervals[i].from_ns <= start; i++)
		if (!is_served(c->state_intervals[i - 1].state) &&
		    c->state_intervals[i - 1].state != STATE_UNREPORTED)
			freed = c->state_intervals[i].from_ns;
	return freed;
}

int64_t state_history_changed_ns(const struct reason_ctx *reason_ctx,
				 const struct state_history *c)
{
	const struct state_interval *m = c->state_intervals;
	const struct window *w = c->window;
	int64_t freed = freed_within_bar_ns(c);

	if (freed != NEVER || c->len == 0 || !is_served(m->state) ||
	    w->attribution.cause < 0)
		return freed;
	/* Answers after the change show that it did no harm. */
	return m->since_ns >= reason_ctx->f->actions[w->attribution.cause].requested_ns &&
			       m->since_ns >= w->from_ns - SHARP_NS
		       ? m->since_ns
		       : NEVER;
}

const struct controller_span *reason_ctx_controller(const struct reason_ctx *c,
						    int64_t at_ns)
{
	for (size_t i = 0; i < c->n_controllers; i++)
		if (c->controllers[i].from_ns <= at_ns && c->controllers[i].to_ns > at_ns)
			return &c->controllers[i];
	return NULL;
}

/* A controller that an action took away counts as absent from then on, although its claim has not expired yet. */
static int64_t controller_span_end_ns(const struct reason_ctx *c,
				      const struct controller_span *s)
{
	for (size_t i = 0; i < c->node_uptime->len; i++) {
		const struct downtime *x = &c->node_uptime->downtimes[i];

		if (x->node == s->node && x->by && x->from_ns > s->from_ns &&
		    x->from_ns < s->to_ns && s->to_ns - x->from_ns <= MISSED_WITHIN_NS)
			return x->from_ns;
	}
	return s->to_ns;
}

static void find_controllers(struct reason_ctx *c)
{
	for (size_t i = 0; i < c->f->n_controllers; i++) {
		struct controller_span s = c->f->controllers[i];

		if (s.node < 0)
			continue;
		if (i + 1 < c->f->n_controllers)
			s.to_ns = controller_span_end_ns(c, &s);
		*GROW(c->controllers, c->n_controllers) = s;
	}
}

static const struct span *gap_at(const struct findings *f, int64_t at_ns)
{
	for (size_t i = 0; i < f->n_gaps; i++)
		if (f->gaps[i].from_ns <= at_ns && f->gaps[i].to_ns > at_ns)
			return &f->gaps[i];
	return NULL;
}

static const struct state_interval *state_interval_at(const struct state_history *c,
						      int64_t at_ns)
{
	size_t i = c->len;

	while (i > 0 && c->state_intervals[i - 1].from_ns > at_ns)
		i--;
	return i ? &c->state_intervals[i - 1] : NULL;
}

/* True if outdated metadata can have misled the client: it lasted long enough, and the client was looking for
 * the leader, because it was new or the leader had just changed. */
static bool stale_metadata_misleads(const struct state_history *c,
				    const struct state_interval *m)
{
	int64_t end = state_interval_end_ns(c, m);
	bool looks = c->window->operation == OPERATION_NEW_CLIENT ||
		     m->since_ns >= c->window->from_ns - SHARP_NS;

	return looks && (end == NEVER || end - m->from_ns >= STALE_SHOWS_NS);
}

const struct reason_interval *longest_reason_interval(
	const struct reason_intervals *intervals, enum reason reason)
{
	const struct reason_interval *best = NULL;

	for (size_t i = 0; i < intervals->len; i++) {
		const struct reason_interval *p = &intervals->at[i];

		if (p->reason == reason &&
		    (!best || p->to_ns - p->from_ns > best->to_ns - best->from_ns))
			best = p;
	}
	return best;
}

const struct held_write *reason_ctx_held_write(const struct reason_ctx *reason_ctx,
					       const struct state_history *c,
					       const struct state_interval *m,
					       int64_t at_ns)
{
	if (m->state != STATE_SERVES || !c->prerequisites.topic ||
	    !c->prerequisites.all_replicas)
		return NULL;
	return held_writes_at(&reason_ctx->held_writes, c->prerequisites.topic, m->node,
			      at_ns);
}

/* The reason at one moment. CLIENT_ARTEFACT and UNKNOWN are preliminary: client.c decides them by the errors. */
static enum reason outage_reason_at(const struct reason_ctx *reason_ctx,
				    const struct state_history *c,
				    const struct state_interval *m, int64_t at_ns)
{
	bool no_quorum = reason_ctx->n_controllers > 0 &&
			 !reason_ctx_controller(reason_ctx, at_ns);

	switch (m->state) {
	case STATE_UNREPORTED: return REASON_UNKNOWN;
	case STATE_NODE_DOWN: return REASON_NODE_DOWN;
	case STATE_CUT_OFF: return REASON_UNREACHABLE;
	case STATE_REPLICA_RETURNING: return REASON_REPLICA_RETURNING;
	case STATE_LEADERLESS:
	case STATE_LEADER_DEAD:
		if (reason_ctx->f->run->header.topology.len == 1)
			return REASON_NODE_DOWN; /* the quorum is that node */
		if (no_quorum)
			return REASON_NO_QUORUM;
		return c->prerequisites.by_hash ? REASON_COORDINATOR_GONE
						: REASON_NO_LEADER;
	case STATE_DEAD_IN_ISR: return no_quorum ? REASON_NO_QUORUM : REASON_DEAD_IN_ISR;
	case STATE_SMALL_ISR: return REASON_BELOW_MIN_ISR;
	case STATE_NO_COORDINATOR:
		return no_quorum ? REASON_NO_QUORUM : REASON_COORDINATOR_GONE;
	case STATE_UNASSIGNED: return REASON_REBALANCE;
	case STATE_STALE:
		return stale_metadata_misleads(c, m) ? REASON_STALE_METADATA
						     : REASON_CLIENT_ARTEFACT;
	case STATE_SERVES: break;
	}
	if (reason_ctx_held_write(reason_ctx, c, m, at_ns))
		return REASON_REPLICA_BACKOFF;
	return c->prerequisites.controller && no_quorum ? REASON_NO_QUORUM
							: REASON_CLIENT_ARTEFACT;
}

static int64_t outage_earlier_edge_ns(int64_t a_ns, int64_t b_ns, int64_t after_ns)
{
	return b_ns != NEVER && b_ns > after_ns && b_ns < a_ns ? b_ns : a_ns;
}

/* The first instant after `at_ns`, at most `end_ns`, at which the reason may change. */
static int64_t next_edge(const struct reason_ctx *reason_ctx,
			 const struct state_history *c, int64_t at_ns, int64_t end_ns)
{
	int64_t next = end_ns;

	for (size_t i = 0; i < c->len; i++)
		next = outage_earlier_edge_ns(next, c->state_intervals[i].from_ns, at_ns);
	for (size_t i = 0; i < reason_ctx->n_controllers; i++) {
		next = outage_earlier_edge_ns(next, reason_ctx->controllers[i].from_ns,
					      at_ns);
		next = outage_earlier_edge_ns(next, reason_ctx->controllers[i].to_ns,
					      at_ns);
	}
	for (size_t i = 0; i < reason_ctx->f->n_gaps; i++) {
		next = outage_earlier_edge_ns(next, reason_ctx->f->gaps[i].from_ns,
					      at_ns);
		next = outage_earlier_edge_ns(next, reason_ctx->f->gaps[i].to_ns, at_ns);
	}
	for (size_t i = 0; i < reason_ctx->held_writes.len; i++) {
		const struct held_write *h = &reason_ctx->held_writes.at[i];

		next = outage_earlier_edge_ns(next, h->from_ns, at_ns);
		next = outage_earlier_edge_ns(next, h->to_ns, at_ns);
	}
	return next;
}

static void outage_split_by_reason(const struct reason_ctx *reason_ctx,
				   const struct state_history *c,
				   struct reason_intervals *reason_intervals)
{
	int64_t end = window_end_ns(c->window), next;

	for (int64_t at = window_start_ns(c->window); at < end; at = next) {
		const struct state_interval *m = gap_at(reason_ctx->f, at)
							 ? NULL
							 : state_interval_at(c, at);

		next = next_edge(reason_ctx, c, at, end);
		*GROW(reason_intervals->at,
		      reason_intervals->len) = (struct reason_interval){
			at, next,
			m ? outage_reason_at(reason_ctx, c, m, at) : REASON_UNKNOWN, m};
	}
}

static bool is_open(const struct reason_interval *p)
{
	return p->reason == REASON_CLIENT_ARTEFACT || p->reason == REASON_UNKNOWN;
}

/* The exact moment of a failure is unknown: the start interval of an outage belongs to its first reason. */
static void reason_intervals_extend_first(const struct reason_ctx *reason_ctx,
					  const struct state_history *c,
					  struct reason_intervals *reason_intervals)
{
	size_t first = 0;

	while (first < reason_intervals->len && is_open(&reason_intervals->at[first]))
		first++;
	if (first == reason_intervals->len ||
	    reason_intervals->at[first].from_ns >
		    begun_by_ns(reason_ctx->f, c->window) + SHARP_NS)
		return;
	for (size_t i = 0; i < first; i++) {
		reason_intervals->at[i].reason = reason_intervals->at[first].reason;
		reason_intervals->at[i].moment = reason_intervals->at[first].moment;
	}
}

static void outage_reason_sum(struct outage_reason *why,
			      const struct reason_intervals *reason_intervals)
{
	why->reason = REASON_UNKNOWN;
	for (size_t i = 0; i < reason_intervals->len; i++)
		why->ns[reason_intervals->at[i].reason] +=
			reason_intervals->at[i].to_ns - reason_intervals->at[i].from_ns;
	for (unsigned r = 0; r < REASON_COUNT; r++)
		if (why->ns[r] > why->ns[why->reason])
			why->reason = (enum reason)r;
}

/* The action that took the node away; -1: none, or unknown. */
static int find_downtime_action(const struct findings *f, const struct downtime *x)
{
	for (size_t i = 0; x && x->by && i < f->n_actions; i++)
		if (f->actions[i].requested_ns == x->from_ns &&
		    ids_has(&f->actions[i].nodes, x->node))
			return (int)i;
	return -1;
}

/* The last node that an action took away and that was still away at `at_ns`; NULL: none. */
static const struct downtime *find_last_node_away(const struct reason_ctx *c,
						  int64_t at_ns)
{
	const struct downtime *last = NULL;

	for (size_t i = 0; i < c->node_uptime->len; i++) {
		const struct downtime *x = &c->node_uptime->downtimes[i];

		if (x->by && x->from_ns <= at_ns &&
		    (x->to_ns == NEVER || x->to_ns > at_ns))
			last = x;
	}
	return last;
}

/* The last action on `node` that began, or was undone, before `until_ns`; -1: none. */
static int find_last_action(const struct findings *f, int32_t node, int64_t until_ns)
{
	int64_t last_ns = NEVER;
	int best = -1;

	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		bool is_undone = a->undone_ns != NEVER && a->undone_ns <= until_ns;
		int64_t at_ns = is_undone ? a->undone_ns : a->requested_ns;

		if (at_ns == NEVER || at_ns > until_ns || a->failed ||
		    !ids_has(&a->nodes, node) || (last_ns != NEVER && at_ns < last_ns))
			continue;
		last_ns = at_ns;
		best = (int)i;
	}
	return best;
}

/* What is down stays a cause until it is back, and what brought a replica back is the cause of waiting for it. */
static void outage_find_lasting_cause(const struct reason_ctx *c, struct window *w,
				      const struct reason_intervals *intervals)
{
	const struct reason_interval *p = longest_reason_interval(intervals,
								  w->why.reason);
	const struct state_interval *m = p ? p->moment : NULL;

	if (!m || m->state == STATE_SERVES || m->state == STATE_STALE ||
	    m->state == STATE_UNREPORTED)
		return;
	if (m->state == STATE_REPLICA_RETURNING)
		w->attribution.cause = find_last_action(c->f, m->node, p->from_ns);
	else if (w->attribution.cause < 0)
		w->attribution.cause = find_downtime_action(
			c->f, m->node == NO_NODE
				      ? find_last_node_away(c, p->from_ns)
				      : node_uptime_find_downtime(c->node_uptime, m->node,
								  p->from_ns));
}

/* The observer sees no replica that waits. So attribution.c counts this time as the client's. */
static void outage_correct_shares(struct window *w,
				  const struct reason_intervals *intervals)
{
	const struct reason_interval *last = NULL;
	struct attribution *a = &w->attribution;

	for (size_t i = 0; i < intervals->len; i++)
		if (intervals->at[i].reason == REASON_REPLICA_BACKOFF)
			last = &intervals->at[i];
	if (!last || a->cluster_share_ns == NEVER ||
	    a->cluster_share_ns >= last->to_ns - window_start_ns(w))
		return;
	a->cluster_share_ns = last->to_ns - window_start_ns(w);
	a->client_share_ns = window_end_ns(w) - last->to_ns;
}

static void outage_decide_reason(const struct reason_ctx *reason_ctx,
				 struct state_history *c)
{
	struct reason_intervals reason_intervals = {0};

	outage_split_by_reason(reason_ctx, c, &reason_intervals);
	reason_intervals_extend_first(reason_ctx, c, &reason_intervals);
	decide_open_intervals(reason_ctx, c, &reason_intervals);
	outage_reason_sum(&c->window->why, &reason_intervals);
	outage_correct_shares(c->window, &reason_intervals);
	outage_find_lasting_cause(reason_ctx, c->window, &reason_intervals);
	write_evidence(reason_ctx, c, &reason_intervals);
	free(reason_intervals.at);
}

static void outage_decide_application(const struct reason_ctx *reason_ctx,
				      struct state_history *first,
				      const struct state_history *end)
{
	struct application_obstacle o;
	struct state_history *c = application_choose_history(reason_ctx, first, end, &o);

	if (!application_decide_by_service(reason_ctx, c->window)) {
		outage_decide_reason(reason_ctx, c);
		application_set_shares(c->window, &o);
	}
	application_write_errors(reason_ctx, c->window);
}

void outage_reasons_finish(struct outage_reasons *y, const struct replay *r)
{
	struct reason_ctx reason_ctx = {
		.f = r->f, .node_uptime = &r->node_uptime, .records = r->records};

	begin_until(y, r, INT64_MAX); /* after the last event */
	find_controllers(&reason_ctx);
	held_writes_find(&reason_ctx.held_writes, r->f);
	for (size_t i = 0; i < y->len; i++) {
		if (operation_is_of_application(y->at[i].window->operation) &&
		    !y->at[i].is_left_out)
			outage_decide_application(&reason_ctx, &y->at[i], y->at + y->len);
		else if (!y->at[i].is_left_out)
			outage_decide_reason(&reason_ctx, &y->at[i]);
	}
	for (size_t i = 0; i < y->len; i++)
		free(y->at[i].state_intervals);
	free(reason_ctx.controllers);
	free(reason_ctx.held_writes.at);
	free(y->at);
	free(y);
}
