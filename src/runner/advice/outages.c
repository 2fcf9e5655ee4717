/* outages.c - what an outage waited for, and which setting ended the wait or made it necessary. */
#include "runner/advice/fixes.h"

#include "base/field.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "model/plan/action.h"
#include "model/run/view_answers.h"
#include "runner/analyse/common/observations.h"
#include "runner/analyse/common/partition_history.h"
#include "runner/analyse/workloads/group.h"

#include <stdlib.h>

/* An outage that made the expectation fail. */
struct failed_outage {
	const struct window *w;
	const struct workload_plan *workload;
	struct span span;
	/* Its part in the scope of the expectation, and the limit; -1: there is no limit. */
	int64_t ns, limit_ns;
	/* Without steps if it is not about a partition. */
	struct partition_history history;
};

static void advise_wait(struct advice_search *s, const struct failed_outage *o,
			enum timeout_id timeout, const struct workload_plan *whose,
			struct span span)
{
	advise_timeout(s, &(struct timed_wait){timeout, whose, span, o->ns, o->limit_ns});
}

static bool outage_is_much_of(const struct failed_outage *o, enum reason r)
{
	return 4 * o->w->why.ns[r] >= o->span.to_ns - o->span.from_ns;
}

static struct setting_value outage_min_isr(const struct advice_search *s,
					   const struct failed_outage *o,
					   const struct partition_step *step)
{
	return topic_min_isr_at(&s->f->run->settings, o->workload->topic,
				step->replicas.len, step->at_ns);
}

/* Could the partition serve the workload in this state? */
static bool outage_ends_with(const struct advice_search *s, const struct failed_outage *o,
			     const struct partition_step *step)
{
	bool leader_is_enough = o->workload->kind == WORKLOAD_PRODUCE &&
				o->workload->acks != ACKS_ALL;

	return step->leader >= 0 &&
	       (leader_is_enough ||
		(int64_t)step->isr.len >= outage_min_isr(s, o, step).value);
}

/* ---- a controller fails ---- */

/* When an action took the controller away without notice, with a majority left; NEVER: none did. */
static int64_t advice_controller_failed_ns(const struct findings *f,
					   const struct controller_span *old,
					   const struct controller_span *next)
{
	int64_t failed_ns = NEVER;

	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		enum action_effect effect = action_effect(a->kind);
		int64_t back_ns = effect == ACTION_BRINGS_BACK ? a->requested_ns
							       : a->undone_ns;

		/* The election may have waited for a voter that came back. */
		if (back_ns != NEVER && back_ns >= old->to_ns && back_ns <= next->from_ns)
			return NEVER;
		if (effect == ACTION_TAKES_DOWN && ids_has(&a->nodes, old->node) &&
		    a->first_effective_ns != NEVER &&
		    a->first_effective_ns >=
			    old->to_ns - CLAIM_HOLDS_NS - SAME_CHANGE_NS &&
		    a->first_effective_ns < next->from_ns)
			failed_ns = a->first_effective_ns;
	}
	return failed_ns;
}

/* The election that the span of no controller at index `i` is; empty: it is none. */
static struct span advice_election(const struct findings *f, size_t i)
{
	const struct controller_span *c = &f->controllers[i];
	const struct controller_span *old = c;
	int64_t failed_ns;

	while (old > f->controllers && old->node < 0)
		old--;
	if (c->node >= 0 || old->node < 0 || i + 1 == f->n_controllers || c[1].node < 0 ||
	    old->node == c[1].node)
		return (struct span){0, 0};
	failed_ns = advice_controller_failed_ns(f, old, c + 1);
	return failed_ns == NEVER ? (struct span){0, 0}
				  : (struct span){failed_ns, c->to_ns};
}

static void advise_on_election(struct advice_search *s, const struct failed_outage *o)
{
	for (size_t i = 0; o->w->why.ns[REASON_NO_QUORUM] && i < s->f->n_controllers;
	     i++) {
		struct span e = advice_election(s->f, i);

		if (e.to_ns > o->span.from_ns && e.from_ns < o->span.to_ns)
			advise_wait(s, o, TIMEOUT_CONTROLLER_ELECTION, NULL, e);
	}
}

void advise_on_quorum(struct advice_search *s)
{
	int64_t limit_ns = params_num(&s->x->params, "within", -1);

	if (strcmp(params_text(&s->x->params, "leader", ""), "present") != 0)
		return;
	for (size_t i = 0; i < s->f->n_controllers; i++) {
		struct span e = advice_election(s->f, i);
		int64_t late_ns = e.to_ns - s->scope.from_ns;

		if (e.to_ns > e.from_ns && e.from_ns < s->scope.to_ns &&
		    (limit_ns < 0 ? e.to_ns > s->scope.to_ns : late_ns > limit_ns))
			advise_sole_timeout(
				s, &(struct timed_wait){TIMEOUT_CONTROLLER_ELECTION, NULL,
							e, late_ns, limit_ns});
	}
	if (!s->found.len)
		(void)advise_by_rank((struct fix_case){.search = s,
						       .subject = FIX_CLUSTER,
						       .cause = SEARCH_QUORUM},
				     RANK_USUAL, RANK_DECIDES);
}

/* ---- a broker fails, or falls behind ---- */

int64_t advice_fenced_ns(const struct findings *f, int32_t node, struct span within)
{
	const struct timeline *t = &f->run->timeline;
	bool was_unfenced = false;

	for (size_t i = 0; i < t->len && t->at[i].at_ns <= within.to_ns; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind != EVENT_REGISTERED)
			continue;
		if (was_unfenced && !ids_has(&ev->ids, node) &&
		    ev->at_ns >= within.from_ns)
			return ev->at_ns;
		was_unfenced = ids_has(&ev->ids, node);
	}
	return NEVER;
}

struct span advice_session(const struct findings *f, struct span wait)
{
	for (size_t i = 0; i < f->n_controllers; i++) {
		const struct controller_span *c = &f->controllers[i];

		if (c->node >= 0 && c->from_ns > wait.from_ns && c->from_ns < wait.to_ns)
			wait.from_ns = c->from_ns;
	}
	return wait;
}

/* A replica left the ISR: because its broker was fenced, or else because it lagged. */
static void advise_on_isr_change(struct advice_search *s, const struct failed_outage *o,
				 const struct partition_step *step, int32_t node)
{
	struct span wait = {o->span.from_ns, step->at_ns};
	struct span around = {step->at_ns - SAME_CHANGE_NS, step->at_ns + SAME_CHANGE_NS};

	if (advice_fenced_ns(s->f, node, around) != NEVER)
		advise_wait(s, o, TIMEOUT_BROKER_SESSION, NULL,
			    advice_session(s->f, wait));
	else if (step->leader == step[-1].leader && ids_has(&step->replicas, node) &&
		 !o->w->why.ns[REASON_NO_QUORUM])
		advise_wait(s, o, TIMEOUT_REPLICA_LAG, NULL, wait);
}

static void advise_on_isr_changes(struct advice_search *s, const struct failed_outage *o)
{
	for (size_t i = 1; i < o->history.len; i++) {
		const struct partition_step *step = &o->history.steps[i];

		if (step->at_ns <= o->span.from_ns ||
		    step->at_ns > o->w->outage.to_ns + SAME_CHANGE_NS ||
		    !outage_ends_with(s, o, step))
			continue;
		for (size_t k = 0; k < step[-1].isr.len; k++)
			if (!ids_has(&step->isr, step[-1].isr.id[k]))
				advise_on_isr_change(s, o, step, step[-1].isr.id[k]);
	}
}

/* The partitions of coordinators have no history: the outage must end soon after the fencing. */
static void advise_on_coordinator(struct advice_search *s, const struct failed_outage *o)
{
	int cause = o->w->outage.action;
	const struct ids *nodes = cause >= 0 ? &s->f->actions[cause].nodes : NULL;

	if (!nodes || o->w->outage.open || !outage_is_much_of(o, REASON_COORDINATOR_GONE))
		return;
	for (size_t i = 0; i < nodes->len; i++) {
		struct span wait = {o->span.from_ns,
				    advice_fenced_ns(s->f, nodes->id[i], o->span)};

		if (wait.to_ns != NEVER &&
		    o->w->why.ns[REASON_COORDINATOR_GONE] <=
			    wait.to_ns - wait.from_ns + SAME_CHANGE_NS)
			advise_wait(s, o, TIMEOUT_BROKER_SESSION, NULL,
				    advice_session(s->f, wait));
	}
}

/* ---- as a case for the table ---- */

/* The state with a leader and the smallest ISR during the outage; NULL: there was no leader. */
static const struct partition_step *outage_smallest_isr(const struct failed_outage *o)
{
	const struct partition_step *first = partition_step_at(o->history,
							       o->span.from_ns);
	const struct partition_step *least = NULL;

	for (const struct partition_step *p = first;
	     p && p < o->history.steps + o->history.len && p->at_ns < o->span.to_ns; p++)
		if (p->leader >= 0 && p->isr.len &&
		    (!least || p->isr.len < least->isr.len))
			least = p;
	return least;
}

static struct fix_case outage_case(struct advice_search *s, const struct failed_outage *o)
{
	return (struct fix_case){s,
				 FIX_OUTAGE,
				 (int)o->w->why.reason,
				 .client = o->workload,
				 .outage = o->w,
				 .state = outage_smallest_isr(o)};
}

/* A reason that is not the longest one needs its fix, too, if it alone lasted for longer than the limit, and a quarter of the time. */
static void advise_on_lesser_reasons(struct advice_search *s,
				     const struct failed_outage *o)
{
	struct fix_case c = outage_case(s, o);

	for (c.cause = 0; o->limit_ns >= 0 && c.cause < REASON_COUNT; c.cause++)
		if (c.cause != (int)o->w->why.reason &&
		    o->w->why.ns[c.cause] > ns_max(o->limit_ns, o->ns / 4))
			(void)advise_by_rank(c, RANK_DECIDES, RANK_DECIDES);
}

/* ---- a client fails ---- */

/* With group.protocol=consumer the timeout is not the client's. */
static void advise_on_members(struct advice_search *s, const struct failed_outage *o,
			      size_t workload)
{
	const struct workload_plan *w = &s->plan->workloads[workload];
	struct client_losses losses;

	if (!w->group || !workloads_read_together(w, o->workload) ||
	    workload_has_new_group_protocol(w))
		return;
	losses = client_losses_find(s->f, workload);
	for (const struct client_loss *l = losses.at; l && l < losses.at + losses.len;
	     l++)
		if (strcmp(l->how, "killed") == 0 &&
		    ids_has(&l->partitions, o->w->partition) &&
		    l->at_ns >= o->w->outage.from_ns - SAME_CHANGE_NS &&
		    l->at_ns <= o->w->outage.from_latest_ns + SAME_CHANGE_NS &&
		    (outage_is_much_of(o, REASON_REBALANCE) ||
		     outage_is_much_of(o, REASON_CLIENT_STOPPED)))
			advise_wait(s, o, TIMEOUT_MEMBER_SESSION, w, o->span);
	client_losses_free(&losses);
}

/* The producer that an action ended or paused in the outage, if it writes to the topic in transactions. */
static const struct workload_plan *advice_hung_producer(const struct advice_search *s,
							const struct failed_outage *o)
{
	SCOPED(observations_release) struct observations seen = {0};
	const struct workload_plan *hung = NULL;

	observations_find_faults(&seen, s->f);
	FOR_EACH_OBSERVATION (x, &seen, SEEN_CLIENT_STOPPED) {
		const struct workload_plan *w = &s->plan->workloads[x->workload];

		if (workload_is_transactional(w) &&
		    strcmp(w->topic, o->workload->topic) == 0 &&
		    observation_holds(x, (o->span.from_ns + o->span.to_ns) / 2))
			hung = w;
	}
	return hung;
}

static void advise_on_transaction(struct advice_search *s, const struct failed_outage *o)
{
	const struct workload_plan *producer =
		outage_is_much_of(o, REASON_OPEN_TRANSACTION) ? advice_hung_producer(s, o)
							      : NULL;
	int64_t end_ns = o->span.from_ns + o->w->why.ns[REASON_OPEN_TRANSACTION];

	if (producer)
		advise_wait(s, o, TIMEOUT_TRANSACTION, producer,
			    (struct span){o->span.from_ns, end_ns});
}

/* ---- the outages of an expectation ---- */

/* A median or a number of records may fail for other reasons than one outage. */
static int64_t advice_outage_limit_ns(const struct expect_plan *x)
{
	const struct expect_row *row = expect_row_find(x->kind);

	if (!row || !row->outage_limits ||
	    strcmp(params_text(&x->params, "at", ""), "end") == 0)
		return -1;
	for (const struct field *key = row->fields; key->name; key++)
		if (word_list_has(row->outage_limits, key->name) &&
		    params_get(&x->params, key->name))
			return params_num(&x->params, key->name, 0);
	return -1;
}

static bool advice_is_about_backlog(const struct advice_search *s)
{
	return expect_is(s->x, EXPECT_OF_LAG) && advice_outage_limit_ns(s->x) < 0;
}

/* Was too little served, or too much rejected? An expectation may also fail by the opposite. */
static bool advice_load_fails(const struct advice_search *s, size_t workload)
{
	const struct scheduled_load *d = advice_load(s, workload);
	const struct params *p = &s->x->params;

	if (expect_counts(s->x) == ANOMALY_REJECTED)
		return d->rejected && !params_get(p, "at_least");
	if (!expect_is(s->x, EXPECT_OF_SHARE))
		return advice_outage_limit_ns(s->x) >= 0 || advice_is_about_backlog(s);
	if (expectation_target(s->f, s->x) != ANY_PARTITION)
		return !params_get(p, "at_most");
	return (double)d->served * 1e6 <
	       (double)params_num(p, "at_least", 0) * (double)d->due;
}

/* -1: the scenario sets none. */
static int64_t producer_timeout_ns(const struct workload_plan *w)
{
	const char *text = params_text(
		&w->config, "message.timeout.ms",
		params_text(&w->config, "delivery.timeout.ms", ""));
	int64_t ms;

	return str_to_int(text, &ms) && ms > 0 && ms <= INT32_MAX ? ms * NS_PER_MS : -1;
}

static void advice_add_outages(const struct advice_search *s, size_t workload,
			       struct failed_outage **all, size_t *len)
{
	const struct workload_finding *load = &s->f->workloads[workload];
	int32_t target = expectation_target(s->f, s->x);
	int64_t limit_ns = advice_outage_limit_ns(s->x);

	for (size_t i = 0; i < load->n_windows; i++) {
		const struct workload_finding alone = {.windows = &load->windows[i],
						       .n_windows = 1};
		struct failed_outage o = {
			.w = alone.windows,
			.workload = &s->plan->workloads[workload],
			.span = {outage_start_ns(&alone.windows->outage),
				 outage_end_ns(&alone.windows->outage)},
			.ns = findings_longest(&alone, target, s->scope.from_ns,
					       s->scope.to_ns)
				      .ns,
			.limit_ns = limit_ns};

		if (operation_targets(load->operation) == TARGETS_PARTITIONS)
			o.history = partition_history_of(s->f, load->topic,
							 o.w->partition);
		/* No record is rejected in an outage that is shorter than the producer's patience. */
		if (expect_counts(s->x) == ANOMALY_REJECTED &&
		    symptom_of_error(o.w->errors[0].code) == SYMPTOM_TIMES_OUT &&
		    !params_num(&s->x->params, "at_most", 0))
			o.limit_ns = ns_min(producer_timeout_ns(o.workload), o.ns - 1);
		/* A consumer that has caught up has no lag at the end. */
		if (advice_is_about_backlog(s) &&
		    o.span.to_ns < s->scope.to_ns - SAME_CHANGE_NS)
			continue;
		if (o.ns > 0 && o.ns > o.limit_ns)
			*GROW(*all, *len) = o;
	}
}

static int advice_longest_first(const void *a, const void *b)
{
	const struct failed_outage *x = a, *y = b;

	if (x->ns != y->ns)
		return x->ns < y->ns ? 1 : -1;
	if (x->w->workload != y->w->workload)
		return x->w->workload > y->w->workload ? 1 : -1;
	return (x->w > y->w) - (x->w < y->w);
}

/* Adds the timeouts only if together they can meet the limit. Returns what they leave of the outage. */
static int64_t advise_on_timeouts(struct advice_search *s, const struct failed_outage *o,
				  bool takes_least)
{
	struct advice_search t = {.f = s->f,
				  .plan = s->plan,
				  .x = s->x,
				  .scope = s->scope,
				  .takes_least = takes_least};
	int64_t left_ns;

	advise_on_isr_changes(&t, o);
	advise_on_coordinator(&t, o);
	advise_on_election(&t, o);
	for (size_t i = 0; i < s->plan->n_workloads; i++)
		advise_on_members(&t, o, i);
	advise_on_transaction(&t, o);
	left_ns = o->ns - t.gain_ns;
	if (o->limit_ns < 0 || left_ns <= o->limit_ns) {
		for (size_t i = 0; i < t.found.len; i++)
			next_steps_add(&s->found, t.found.at[i]);
		t.found.len = 0;
	}
	next_steps_release(&t.found);
	return left_ns;
}

/* Without a remedy for the longest outage, its cause is the next step. */
static void advise_without_remedy(struct advice_search *s, const struct failed_outage *o,
				  int64_t left_ns)
{
	enum reason r = o->w->why.reason;
	struct message name;

	if (r == REASON_UNKNOWN || r == REASON_ANSWERS_LATE)
		return;
	if (left_ns < o->ns && r == REASON_REBALANCE) {
		(void)advise((struct fix_case){s, FIX_SYMPTOM, SYMPTOM_DEAD_MEMBER,
					       .client = o->workload,
					       .when = {0, o->limit_ns}});
		return;
	}
	if (left_ns >= o->ns && advise_by_rank(outage_case(s, o), RANK_USUAL, RANK_USUAL))
		return;
	name = message_pair(reason_name(r), reason_name_in(r, LANG_RU));
	if (left_ns < o->ns)
		advise_hint(s, MESSAGE(HINT_NO_TIMEOUT, message_duration(o->limit_ns),
				       message_duration(left_ns), name));
	else
		advise_hint(s, MESSAGE(HINT_LONGEST_CAUSE, o->workload->name, name,
				       message_pair(reason_meaning(r),
						    reason_meaning_in(r, LANG_RU)),
				       MESSAGE_PLAIN(LOOK_AT_OUTAGES)));
}

/* Returns what timeouts leave of it. */
static int64_t advise_on_outage(struct advice_search *s, const struct failed_outage *o)
{
	int64_t left_ns;

	advise_on_lesser_reasons(s, o);
	if (advise_by_rank(outage_case(s, o), RANK_DECIDES, RANK_PRECEDES))
		return o->ns;
	(void)advise_by_rank(outage_case(s, o), RANK_SHARES, RANK_SHARES);
	/* No timeout runs out while there is no quorum, and this one has not come back. */
	if (o->w->why.reason == REASON_NO_QUORUM &&
	    (o->w->outage.open || o->span.to_ns >= s->f->end_ns))
		return o->ns;
	left_ns = advise_on_timeouts(s, o, false);
	return o->limit_ns < 0 || left_ns <= o->limit_ns ? left_ns
							 : advise_on_timeouts(s, o, true);
}

/* Its records were late because it kept trying. It comes after the advice that keeps them. */
static void advise_on_patience(struct advice_search *s, const struct failed_outage *o)
{
	int64_t timeout_ns = producer_timeout_ns(o->workload);

	if (!expect_is(s->x, EXPECT_OF_LATENCY) ||
	    params_num(&s->x->params, "end_to_end", 0) ||
	    o->workload->kind != WORKLOAD_PRODUCE || o->limit_ns < NS_PER_S ||
	    o->w->why.reason == REASON_THROTTLED ||
	    (timeout_ns >= 0 && timeout_ns < o->ns))
		return;
	(void)advise((struct fix_case){s, FIX_SYMPTOM, SYMPTOM_PATIENT,
				       .client = o->workload, .when = {0, o->limit_ns}});
}

/* A workload that is slow throughout has a short outage now and then. That is not why its share is low. */
static bool outages_are_incidental(const struct advice_search *s, size_t workload,
				   const struct failed_outage *all, size_t len)
{
	const struct scheduled_load *d = advice_load(s, workload);
	double out_ns = 0;

	if (!expect_is(s->x, EXPECT_OF_SHARE) ||
	    expectation_target(s->f, s->x) != ANY_PARTITION)
		return false;
	for (size_t i = 0; i < len; i++)
		out_ns += (double)all[i].ns;
	return 4 * out_ns * (double)d->due <
	       (double)span_ns(s->scope) * (double)(d->due - d->served);
}

/* The longest first. Caller frees. */
static struct failed_outage *advice_failed_outages(const struct advice_search *s,
						   size_t *out_len)
{
	struct failed_outage *all = NULL;
	size_t len = 0;

	for (size_t i = 0; i < s->plan->n_workloads; i++) {
		size_t first = len;

		if (advice_is_about(s, i) && advice_load_fails(s, i))
			advice_add_outages(s, i, &all, &len);
		if (len > first && outages_are_incidental(s, i, all + first, len - first))
			len = first;
	}
	if (len)
		qsort(all, len, sizeof(*all), advice_longest_first);
	*out_len = len;
	return all;
}

void advise_on_outages(struct advice_search *s)
{
	bool wants_more = !params_get(&s->x->params, expect_is(s->x, EXPECT_WANTS_MORE)
							     ? "at_most"
							     : "at_least");
	int64_t left_ns = 0;
	size_t len;
	struct failed_outage *all = advice_failed_outages(s, &len);

	for (size_t i = 0; i < len && i < OUTAGES_EXAMINED; i++) {
		int64_t ns = advise_on_outage(s, &all[i]);

		left_ns = i == 0 ? ns : left_ns;
	}
	if (!s->found.len && wants_more)
		advise_on_signals(s);
	if (!s->found.len && len) {
		advise_without_remedy(s, all, left_ns);
		if (all->w->why.reason == REASON_CLIENT_ARTEFACT ||
		    expect_counts(s->x) == ANOMALY_REJECTED)
			advise_hint(s, hint_by_error(all->workload, all->w->errors));
	}
	if (!s->found.len && wants_more)
		advise_on_own_settings(s);
	if (len)
		advise_on_patience(s, all);
	free(all);
}
