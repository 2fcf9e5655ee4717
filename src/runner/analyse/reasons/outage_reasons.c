/*
 * outage_reasons.c - divides each outage into intervals, and derives its reason, its cause and the shares of cluster
 * and client from the reasons that reason_rules.c gives them.
 *
 * Every moment of an outage gets one reason, so their times add up to its length.
 */
#include "runner/analyse/reasons/outage_reasons.h"

#include "base/mem.h"
#include "base/sort.h"
#include "model/run/coordinator.h"
#include "runner/analyse/cluster/replay.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/common/steps.h"
#include "runner/analyse/reasons/steps.h"

/* For this long after the end of an outage, the end of its obstacle is searched. */
#define AFTERMATH_NS NS_PER_S

struct outage_reasons {
	struct state_history *at; /* by their window's begin */
	size_t len;
	size_t begun; /* number of windows that have started */
	size_t over;  /* number of windows, from the first on, that have ended */
};

static int by_begin(const void *a, const void *b)
{
	const struct state_history *x = a, *y = b;

	return (x->window->outage.from_ns > y->window->outage.from_ns) -
	       (x->window->outage.from_ns < y->window->outage.from_ns);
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

/* It is unknown which of its partitions a request to an application needs, so each one has a history. */
static void outage_reasons_add(struct outage_reasons *y, const struct findings *f,
			       size_t workload)
{
	const struct workload_finding *x = &f->workloads[workload];
	struct application_needs needs = {0};

	if (x->n_windows && operation_is_of_application(x->operation))
		needs = application_needs_of(f, &f->run->header.plan.workloads[workload]);
	for (size_t k = 0; k < x->n_windows; k++) {
		struct window *w = &x->windows[k];

		if (!needs.len || application_has_other_cause(f, w)) {
			*GROW(y->at, y->len) = state_history_of(f, w);
			continue;
		}
		for (size_t i = 0; i < needs.len; i++)
			*GROW(y->at, y->len) = (struct state_history){
				.window = w,
				.prerequisites = needs.at[i],
				.refusal = application_find_refusal(f, w,
								    needs.at[i].topic)};
	}
	free(needs.at);
}

struct outage_reasons *outage_reasons_new(const struct replay *r)
{
	struct findings *f = r->f;
	struct outage_reasons *y = xcalloc(1, sizeof(*y));

	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++)
		outage_reasons_add(y, f, i);
	sort_nearly(y->at, y->len, sizeof(*y->at), by_begin);
	return y;
}

/* Outages that began since the last instant start with the state of the cluster after it. */
static void begin_until(struct outage_reasons *y, const struct replay *r, int64_t at_ns)
{
	for (; y->begun < y->len && y->at[y->begun].window->outage.from_ns <= at_ns;
	     y->begun++)
		if (r->last_ns != NEVER)
			state_history_update(r, &y->at[y->begun],
					     y->at[y->begun].window->outage.from_ns);
}

void outage_reasons_before(struct outage_reasons *y, const struct replay *r)
{
	begin_until(y, r, r->now_ns);
}

void outage_reasons_after(struct outage_reasons *y, const struct replay *r)
{
	for (size_t i = y->over; i < y->begun; i++) {
		struct state_history *c = &y->at[i];

		if (c->window->outage.to_ns + AFTERMATH_NS >= r->now_ns)
			state_history_update(r, c, r->now_ns);
		else if (i == y->over)
			y->over++;
	}
}

/* ---- intervals ---- */

const struct controller_span *reason_ctx_controller(const struct reason_ctx *c,
						    int64_t at_ns)
{
	for (size_t i = 0; i < c->f->n_controllers; i++) {
		const struct controller_span *s = &c->f->controllers[i];

		if (s->node >= 0 && s->from_ns <= at_ns && s->to_ns > at_ns)
			return s;
	}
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
	for (size_t i = 0;
	     c->prerequisites.controller && i < reason_ctx->f->n_controllers; i++)
		next = outage_earlier_edge_ns(next, reason_ctx->f->controllers[i].to_ns,
					      at_ns);
	for (unsigned kind = 0; kind < OBSERVATION_KINDS; kind++)
		FOR_EACH_OBSERVATION (x, &c->seen, kind) {
			next = outage_earlier_edge_ns(next, x->from_ns, at_ns);
			next = outage_earlier_edge_ns(next, x->to_ns, at_ns);
		}
	return next;
}

void reason_interval_decide(struct reason_interval *p, struct moment m)
{
	m.at_ns = p->from_ns;
	m.state = p->moment;
	p->reason = reason_at(&m);
	p->seen = m.seen;
	p->is_by_errors = m.is_by_errors;
	p->open = m.open;
}

/* The caller releases c->seen, into which the intervals point. */
static void outage_split_by_reason(const struct reason_ctx *reason_ctx,
				   struct state_history *c,
				   struct reason_intervals *reason_intervals)
{
	int64_t end = outage_end_ns(&c->window->outage);

	observations_copy_within(
		&c->seen, reason_ctx->seen,
		(struct span){c->window->outage.from_ns - SHOWS_WITHIN_NS,
			      c->window->outage.to_ns});
	for (int64_t at = outage_start_ns(&c->window->outage); at < end;) {
		struct reason_interval *p = GROW(reason_intervals->at,
						 reason_intervals->len);

		*p = (struct reason_interval){.from_ns = at,
					      .to_ns = next_edge(reason_ctx, c, at, end)};
		if (!observations_at(&c->seen, SEEN_GAP, at))
			p->moment = state_interval_at(c, at);
		reason_interval_decide(p,
				       (struct moment){.ctx = reason_ctx, .history = c});
		at = p->to_ns;
	}
}

/* Acknowledged records fail with their transaction, so the cause may be as late as the request to commit it. */
static int64_t outage_latest_cause_ns(const struct findings *f, const struct window *w)
{
	int64_t first_ns = w->outage.from_latest_ns, by_ns = begun_by_ns(f, w);
	struct ledger_cursor at = {0};
	struct produced t;

	if (!workload_is_transactional(&f->run->header.plan.workloads[w->workload]) ||
	    !w->errors[0].count)
		return by_ns;
	for (const uint8_t *p;
	     (p = ledger_next_row(f->run, LEDGER_REQUESTS, w->workload, &at));) {
		produced_unpack(&t, p);
		if (t.sent_ns >= first_ns)
			return t.due_ns <= first_ns && t.outcome != OUTCOME_ACKED
				       ? ns_max(by_ns, t.sent_ns)
				       : by_ns;
	}
	return by_ns;
}

/* The exact moment of a failure is unknown: the start interval of an outage belongs to its first reason. */
static void reason_intervals_extend_first(const struct reason_ctx *reason_ctx,
					  const struct state_history *c,
					  struct reason_intervals *reason_intervals)
{
	size_t first = 0;

	while (first < reason_intervals->len &&
	       reason_intervals->at[first].reason == REASON_UNKNOWN)
		first++;
	if (first == 0 || first == reason_intervals->len ||
	    reason_intervals->at[first].from_ns >
		    outage_latest_cause_ns(reason_ctx->f, c->window) + SHARP_NS)
		return;
	for (size_t i = 0; i < first; i++) {
		reason_intervals->at[i].reason = reason_intervals->at[first].reason;
		reason_intervals->at[i].moment = reason_intervals->at[first].moment;
		reason_intervals->at[i].seen = reason_intervals->at[first].seen;
	}
}

static void outage_reason_sum(struct outage_reason *why,
			      const struct reason_intervals *reason_intervals)
{
	why->reason = REASON_UNKNOWN;
	why->first = reason_intervals->len ? reason_intervals->at[0].reason
					   : REASON_UNKNOWN;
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

struct returning_replica {
	int32_t node;
	int64_t since_ns;
};

/* An action changes a node when it begins, and when it is reverted. */
static bool action_reaches_replica(UNUSED const struct findings *f,
				   const struct action_finding *a, const void *replica,
				   struct span *out)
{
	const struct returning_replica *r = replica;
	bool is_undone = a->undone_ns != NEVER && a->undone_ns <= r->since_ns;

	out->from_ns = out->to_ns = is_undone ? a->undone_ns : a->requested_ns;
	return out->from_ns != NEVER && !a->failed && ids_has(&a->nodes, r->node);
}

static int find_last_action(const struct findings *f, int32_t node, int64_t until_ns)
{
	struct returning_replica replica = {node, until_ns};
	struct symptom symptom = {.onset = {until_ns, until_ns},
				  .earlier_ns = HOWEVER_LONG,
				  .reach = action_reaches_replica,
				  .subject = &replica};

	return fault_behind(f, symptom).action;
}

/* The action that the evidence of the interval names; -1: none. */
static int reason_interval_action(const struct state_history *c,
				  const struct reason_interval *p)
{
	if (p->reason == REASON_OPEN_TRANSACTION) {
		FOR_EACH_OBSERVATION (x, &c->seen, SEEN_CLIENT_STOPPED)
			if (x->workload == p->seen->workload &&
			    x->from_ns < p->seen->to_ns && x->to_ns > p->seen->from_ns)
				return x->action;
	}
	if (p->reason == REASON_QUEUE_FULL) {
		const struct observation *fault = observations_at(&c->seen, SEEN_FAULT,
								  p->seen->from_ns);

		return fault ? fault->action : -1;
	}
	if (p->seen)
		return p->seen->action;
	return p->moment && reason_side(p->reason) == SIDE_OF_CLUSTER ? p->moment->action
								      : -1;
}

/* What is down stays a cause until it is back, and what brought a replica back is the cause of waiting for it. */
static void outage_find_lasting_cause(const struct reason_ctx *c, struct window *w,
				      const struct reason_interval *p)
{
	const struct state_interval *m = p->moment;

	if (w->why.reason == REASON_NO_QUORUM && w->outage.action < 0)
		w->outage.action = find_downtime_action(
			c->f, find_last_node_away(c, p->from_ns));
	if (!m || !state_is_obstacle(m->state))
		return;
	if (w->why.reason == REASON_REPLICA_RETURNING && m->action < 0)
		w->outage.action = find_last_action(c->f, m->node, p->from_ns);
	else if (w->outage.action < 0)
		w->outage.action = find_downtime_action(
			c->f, m->node == NO_NODE
				      ? find_last_node_away(c, p->from_ns)
				      : node_uptime_find_downtime(c->node_uptime, m->node,
								  p->from_ns));
}

/* The time after `from_ns` that belongs to neither side. */
static int64_t outage_unowned_ns(const struct reason_intervals *intervals,
				 int64_t from_ns)
{
	int64_t ns = 0;

	for (const struct reason_interval *p = intervals->at;
	     p < intervals->at + intervals->len; p++)
		if (p->from_ns >= from_ns && reason_side(p->reason) == SIDE_UNKNOWN)
			ns += p->to_ns - p->from_ns;
	return ns;
}

/* The cluster's share ends with the last of its reasons, or with the change of leader that began it. The rest is the client's
 * only if its reasons say so. */
static void outage_set_shares(const struct reason_ctx *reason_ctx,
			      const struct state_history *c,
			      const struct reason_intervals *intervals)
{
	struct window *w = c->window;
	int64_t start = outage_start_ns(&w->outage), end = outage_end_ns(&w->outage),
		served = start, unowned;
	const struct leader_step *moved = state_history_leader_change(
		reason_ctx, c,
		(struct span){start, begun_by_ns(reason_ctx->f, w) + SHARP_NS});

	for (size_t i = 0; i < intervals->len; i++)
		if (reason_side(intervals->at[i].reason) == SIDE_OF_CLUSTER)
			served = intervals->at[i].to_ns;
	if (moved && moved->at_ns > served && moved->at_ns <= end)
		served = moved->at_ns;
	unowned = outage_unowned_ns(intervals, served);
	if (reason_side(w->why.reason) == SIDE_UNKNOWN ||
	    (unowned > SHARP_NS && 2 * unowned > end - served))
		return;
	w->attribution.cluster_share_ns = served - start;
	w->attribution.client_share_ns = end - served;
}

static void outage_decide_reason(const struct reason_ctx *reason_ctx,
				 struct state_history *c, bool has_shares)
{
	struct reason_intervals intervals = {0};
	const struct reason_interval *longest;
	struct window *w = c->window;

	outage_split_by_reason(reason_ctx, c, &intervals);
	reason_intervals_extend_first(reason_ctx, c, &intervals);
	decide_open_intervals(reason_ctx, c, &intervals);
	outage_reason_sum(&w->why, &intervals);
	if (intervals.len && reason_interval_action(c, intervals.at) >= 0)
		w->why.first_action = reason_interval_action(c, intervals.at);
	longest = longest_reason_interval(&intervals, w->why.reason);
	if (longest && reason_interval_action(c, longest) >= 0)
		w->outage.action = reason_interval_action(c, longest);
	if (has_shares && w->outage.action >= 0)
		outage_set_shares(reason_ctx, c, &intervals);
	if (longest)
		outage_find_lasting_cause(reason_ctx, w, longest);
	write_stages(reason_ctx, c, &intervals);
	write_evidence(reason_ctx, c, &intervals);
	observations_release_copy(&c->seen);
	free(intervals.at);
}

static void outage_decide_application(const struct reason_ctx *reason_ctx,
				      struct state_history *first,
				      const struct state_history *end)
{
	struct application_obstacle o;
	struct state_history *c = application_choose_history(reason_ctx, first, end, &o);

	/* Without an obstacle in time, what came later explains nothing. */
	if (o.ns == 0)
		state_history_keep_first(c);
	if (!application_decide_by_service(reason_ctx, c->window)) {
		outage_decide_reason(reason_ctx, c, o.ns > 0 && !c->refusal);
		application_write_downtime(reason_ctx, c->window);
	}
	application_write_errors(reason_ctx, c->window);
}

/* ---- writes that others wait behind ---- */

/* With these reasons the leader has the write, and does not respond until its replicas have it. */
static bool leader_holds_write(const struct reason_interval *p)
{
	enum outage_state state = p->moment->state;

	return state == STATE_DEAD_IN_ISR || state == STATE_LEADER_CUT_OFF ||
	       state == STATE_FOLLOWER_CUT_OFF || state == STATE_REPLICA_RETURNING ||
	       p->reason == REASON_DEAD_IN_ISR || p->reason == REASON_REPLICA_BACKOFF ||
	       p->reason == REASON_FAILED_LOG_DIR || p->reason == REASON_SLOWED;
}

static void waiting_write_add(struct observations *all, const struct state_history *c,
			      const struct reason_interval *p, int32_t node)
{
	struct observation_list *list = &all->of[SEEN_WAITING_WRITE];
	struct observation *x = list->len ? &list->at[list->len - 1] : NULL;

	if (!x || x->workload != c->window->workload || x->number != c->partition ||
	    x->node != node || x->to_ns != p->from_ns)
		x = observations_add(all, SEEN_WAITING_WRITE, p->from_ns, p->to_ns);
	x->to_ns = p->to_ns;
	x->workload = c->window->workload;
	x->topic = c->prerequisites.topic;
	x->number = c->partition;
	x->node = node;
}

static void observe_waiting_writes(const struct reason_ctx *reason_ctx,
				   struct state_history *c, struct observations *out)
{
	bool is_transactional = c->coordinator.topic != NULL;
	struct reason_intervals intervals = {0};

	outage_split_by_reason(reason_ctx, c, &intervals);
	for (size_t i = 0; i < intervals.len; i++) {
		const struct reason_interval *p = &intervals.at[i];

		if (!p->moment || reason_side(p->reason) != SIDE_OF_CLUSTER)
			continue;
		if (is_transactional)
			waiting_write_add(out, c, p, NO_NODE);
		else if (leader_holds_write(p))
			waiting_write_add(out, c, p, p->moment->leader);
	}
	observations_release_copy(&c->seen);
	free(intervals.at);
}

static int by_observation_begin(const void *a, const void *b)
{
	const struct observation *x = a, *y = b;

	return (x->from_ns > y->from_ns) - (x->from_ns < y->from_ns);
}

/* Of a thousand partitions that wait at one leader, only those are kept that wait for longer than the earlier ones. */
static void keep_waiting_writes(struct observations *all, struct observation_list *found)
{
	struct observation_list *kept = &all->of[SEEN_WAITING_WRITE];

	sort_nearly(found->at, found->len, sizeof(*found->at), by_observation_begin);
	for (size_t i = 0; i < found->len; i++) {
		const struct observation *x = &found->at[i];
		size_t k = kept->len;

		while (k > 0 && (kept->at[k - 1].workload != x->workload ||
				 kept->at[k - 1].node != x->node))
			k--;
		if (k == 0 || kept->at[k - 1].to_ns < x->to_ns)
			*GROW(kept->at, kept->len) = *x;
	}
}

void outage_reasons_finish(struct outage_reasons *y, struct replay *r)
{
	struct reason_ctx reason_ctx = {.f = r->f,
					.node_uptime = &r->node_uptime,
					.records = r->records,
					.seen = &r->seen};
	struct observations waiting = {0};

	begin_until(y, r, INT64_MAX); /* after the last event */
	for (size_t i = 0; i < y->len; i++)
		if (y->at[i].window->operation == OPERATION_PRODUCE)
			observe_waiting_writes(&reason_ctx, &y->at[i], &waiting);
	keep_waiting_writes(&r->seen, &waiting.of[SEEN_WAITING_WRITE]);
	observations_release(&waiting);
	for (size_t i = 0; i < y->len; i++) {
		if (operation_is_of_application(y->at[i].window->operation) &&
		    !y->at[i].is_left_out)
			outage_decide_application(&reason_ctx, &y->at[i], y->at + y->len);
		else if (!y->at[i].is_left_out)
			outage_decide_reason(&reason_ctx, &y->at[i], true);
	}
	for (size_t i = 0; i < y->len; i++)
		state_history_release(&y->at[i]);
	free(y->at);
	free(y);
}
