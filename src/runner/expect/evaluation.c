#include "runner/expect/evaluation.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/plan/action.h"
#include "runner/analyse/findings/phase_name.h"

enum { FEWEST_RECORDS = 10 }; /* for a claim of unavailability */

struct evaluation evaluation_of(const struct findings *f, const struct expect_plan *x,
				bool strict)
{
	return (struct evaluation){
		.f = f,
		.plan = &f->run->header.plan,
		.x = x,
		.strict = strict,
		.from_ns = x->phase < 0 ? f->begin_ns : f->phases[x->phase].begin_ns,
		.to_ns = x->phase < 0 ? f->end_ns : f->phases[x->phase].end_ns};
}

void evaluation_release(struct evaluation *j)
{
	caveat_free(j->caveat);
}

bool evaluation_has(const struct evaluation *j, const char *name)
{
	return params_get(&j->x->params, name) != NULL;
}

int64_t evaluation_num(const struct evaluation *j, const char *name)
{
	return params_num(&j->x->params, name, 0);
}

/* ---- doubts ---- */

struct caveat *caveat_new(enum code code, struct message text)
{
	struct caveat *d = xcalloc(1, sizeof(*d));

	d->code = code;
	d->text = text;
	return d;
}

void caveat_free(struct caveat *d)
{
	free(d);
}

/* ---- the worst reading ---- */

static int rank(enum verdict v)
{
	return v == VERDICT_FAIL ? 2 : v == VERDICT_INCONCLUSIVE ? 1 : 0;
}

/* Keeps the worse of what is there and what comes; takes the texts. */
static void evaluation_keep_worst(struct evaluation *j, enum verdict v, bool close,
				  double excess, struct measured_value r)
{
	bool worse = !j->any || rank(v) > rank(j->verdict) ||
		     (v == j->verdict && excess > j->excess);

	if (!worse) {
		caveat_free(r.caveat);
		return;
	}
	caveat_free(j->caveat);
	j->any = true;
	j->verdict = v;
	j->close = close;
	j->excess = excess;
	j->observed = r.observed;
	j->brief = r.brief;
	j->value = r.value;
	j->bar = r.bar;
	j->limit = r.limit;
	j->at_most = r.at_most;
	j->caveat = r.caveat;
}

static double measured_value_excess(const struct measured_value *r)
{
	double excess = r->at_most ? r->value - r->limit : r->limit - r->value;

	return excess > 0 && excess <= r->tolerance ? 0 : excess;
}

bool measured_value_fails(const struct measured_value *r)
{
	return !r->caveat && measured_value_excess(r) > 0;
}

bool measured_value_passes(const struct measured_value *r)
{
	return !r->caveat && measured_value_excess(r) <= 0;
}

void evaluation_add(struct evaluation *j, const struct measured_value *r)
{
	double over = measured_value_excess(r);
	bool close = r->bar > 0 && (over < 0 ? -over : over) <= r->bar;
	enum verdict v = over <= 0 ? VERDICT_PASS : VERDICT_FAIL;
	struct measured_value kept = *r;

	if (!kept.caveat && close && j->strict)
		kept.caveat = caveat_new(CODE_WITHIN_BAR, MESSAGE_PLAIN(WITHIN_BAR));
	if (kept.caveat)
		v = VERDICT_INCONCLUSIVE;
	evaluation_keep_worst(j, v, close, over / (r->limit > 0 ? r->limit : 1), kept);
}

void evaluation_add_caveat(struct evaluation *j, struct caveat *d)
{
	evaluation_keep_worst(
		j, VERDICT_INCONCLUSIVE, false, 0,
		(struct measured_value){.observed = MESSAGE_PLAIN(NOTHING_COUNTS),
					.caveat = d});
}

void evaluation_add_count(struct evaluation *j, uint64_t n, struct message observed,
			  struct caveat *more)
{
	for (int at_most = 0; at_most <= 1; at_most++) {
		const char *limit = at_most ? "at_most" : "at_least";
		struct measured_value r = {.value = (double)n,
					   .limit = (double)evaluation_num(j, limit),
					   .at_most = at_most};

		if (!evaluation_has(j, limit))
			continue;
		r.observed = observed;
		if (more && (n == 0 || measured_value_passes(&r) == r.at_most))
			r.caveat = caveat_new(more->code, more->text);
		evaluation_add(j, &r);
	}
	caveat_free(more);
}

/* ---- the scope ---- */

/* `recovered` judges the clients that a phase has waited for in vain. */
static bool plan_judges_wait(const struct plan *plan, const struct until_plan *until)
{
	return plan_counts(plan, ANOMALY_NO_RECOVERY) &&
	       until_is(until, CONDITION_CLIENTS);
}

struct caveat *evaluation_until_caveat(const struct findings *f, size_t phase)
{
	const struct phase_plan *p = &f->run->header.plan.phases[phase];

	if (!f->phases[phase].ended || f->phases[phase].ended_by != PHASE_END_TIMEOUT ||
	    !p->until.kind || plan_judges_wait(&f->run->header.plan, &p->until))
		return NULL;
	return caveat_new(CODE_UNTIL_NOT_MET,
			  MESSAGE(UNTIL_NOT_MET, message_phase_name(p),
				  message_duration(p->until.timeout_ns),
				  message_textf("%s: %s", p->until.kind,
						p->until.want ? p->until.want : "")));
}

static struct message phase_not_started(const struct run *run,
					const struct phase_plan *phase)
{
	struct message m = MESSAGE(PHASE_NOT_STARTED, message_phase_name(phase));

	for (size_t i = 0; phase == run->header.plan.phases && i < run->timeline.len; i++)
		if (fact_id(&run->timeline.at[i].fact) == FACT_RUN_FAILED)
			message_append(&m, ": ",
				       message_text(fact_value(&run->timeline.at[i].fact,
							       "error")));
	return m;
}

static struct caveat *phase_caveat(const struct evaluation *j, size_t phase)
{
	const struct phase_finding *p = &j->f->phases[phase];
	const struct phase_plan *plan = &j->plan->phases[phase];

	if (!p->begun)
		return caveat_new(CODE_PHASE_UNFINISHED,
				  phase_not_started(j->f->run, plan));
	if (!p->ended)
		return caveat_new(CODE_PHASE_UNFINISHED,
				  MESSAGE(PHASE_NOT_COMPLETED, message_phase_name(plan)));
	/* Expectations about the run need one fault at least. */
	if (p->ended_by == PHASE_END_INTERRUPTED ||
	    (p->ended_by == PHASE_END_LEFT_OUT &&
	     (j->x->phase >= 0 || !findings_have_fault(j->f))))
		return caveat_new(CODE_PHASE_UNFINISHED,
				  MESSAGE(PHASE_WAS, message_phase_name(plan),
					  message_recorded(p->why)));
	return NULL;
}

static const struct action_finding *find_action(const struct findings *f, size_t phase,
						size_t action)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].phase == (int)phase &&
		    f->actions[i].action == (int)action)
			return &f->actions[i];
	return NULL;
}

static struct caveat *failed_caveat(const struct evaluation *j,
				    const struct action_finding *a, size_t phase)
{
	SCOPED(text_free) char *why = action_outcome_text(a);

	return caveat_new(CODE_ACTION_UNPROVEN,
			  MESSAGE(ACTION_FAILED_IN, a->kind,
				  message_phase_name(&j->plan->phases[phase]),
				  message_recorded(why)));
}

static struct caveat *action_caveat(const struct evaluation *j, size_t phase,
				    size_t action)
{
	const struct phase_plan *p = &j->plan->phases[phase];
	const struct action_finding *a = find_action(j->f, phase, action);
	const char *kind = p->actions[action].kind;

	if (!a)
		return caveat_new(CODE_ACTION_UNPROVEN,
				  MESSAGE(ACTION_NOT_EXECUTED, kind, p->name));
	if (a->failed && j->ignores_waits && a->traits & ACTION_WAITS &&
	    str_is(a->code, code_text(CODE_IN_VAIN)))
		return NULL;
	if (a->failed)
		return failed_caveat(j, a, phase);
	if (a->effective_ns == NEVER)
		return caveat_new(CODE_ACTION_UNPROVEN,
				  MESSAGE(ACTION_UNCONFIRMED, kind, p->name));
	return NULL;
}

/* Parts of a repetition or a storm: those that took place must have done so. */
static struct caveat *inner_caveat(const struct evaluation *j, size_t phase)
{
	for (size_t i = 0; i < j->f->n_actions; i++) {
		const struct action_finding *a = &j->f->actions[i];

		if (a->is_inner && a->phase == (int)phase && a->failed)
			return failed_caveat(j, a, phase);
	}
	return NULL;
}

struct caveat *evaluation_actions_caveat(const struct evaluation *j, size_t phase)
{
	struct caveat *caveat = NULL;

	if (j->f->phases[phase].ended_by == PHASE_END_LEFT_OUT)
		return NULL;
	for (size_t a = 0; a < j->plan->phases[phase].n_actions && !caveat; a++)
		caveat = action_caveat(j, phase, a);
	return caveat ? caveat : inner_caveat(j, phase);
}

struct caveat *evaluation_scope_caveat(const struct evaluation *j)
{
	struct caveat *caveat = NULL;

	for (size_t i = 0; i < j->plan->n_phases && !caveat; i++) {
		bool is_last = j->x->phase == (int)i || i + 1 == j->plan->n_phases;

		if (j->x->phase < 0 || is_last)
			caveat = phase_caveat(j, i);
		if (!caveat && (is_last || j->f->phases[i].ended))
			caveat = evaluation_actions_caveat(j, i);
		if (is_last)
			break;
	}
	return caveat;
}

struct caveat *evaluation_user_data_caveat(const struct evaluation *j)
{
	struct caveat *caveat = evaluation_scope_caveat(j);

	if (!caveat && j->f->ended_early)
		return caveat_new(CODE_PHASE_UNFINISHED,
				  MESSAGE_PLAIN(READ_BACK_MISSING));
	return caveat;
}

/* ---- workloads ---- */

static enum operation expectation_operation(const struct expect_plan *x)
{
	enum operation p = operation_find(
		params_text(&x->params, "operation", "produce"));

	return p == OPERATION_COUNT ? OPERATION_PRODUCE : p; /* a garbled run.json */
}

/* An unknown node has no data. */
static int32_t node_part(const struct topology *t, const char *name)
{
	const struct node *n = topology_by_name(t, name);

	return n ? (int32_t)(n - t->nodes) : (int32_t)t->len;
}

int32_t expectation_target(const struct findings *f, const struct expect_plan *x)
{
	const char *node = params_text(&x->params, "node", NULL);

	if (node) /* the operations that have it have a part per node */
		return node_part(&f->run->header.topology, node);
	return (int32_t)params_num(&x->params, "partition", ANY_PARTITION);
}

int32_t evaluation_partition(const struct evaluation *j)
{
	return expectation_target(j->f, j->x);
}

bool expectation_is_about(const struct findings *f, const struct expect_plan *x,
			  size_t workload)
{
	const char *name = params_text(&x->params, "workload", NULL);
	const struct workload_finding *w = &f->workloads[workload];

	if (name)
		return strcmp(name, f->run->header.plan.workloads[workload].name) == 0;
	return w->measurable && w->operation == expectation_operation(x) &&
	       (!w->perf || !expect_is(x, EXPECT_NEEDS_SCHEDULE));
}

size_t evaluation_targets(const struct evaluation *j, struct target *out, size_t cap)
{
	size_t n = 0;

	for (size_t i = 0; i < j->plan->n_workloads && n < cap; i++) {
		const struct workload_finding *w = &j->f->workloads[i];

		if (expectation_is_about(j->f, j->x, i))
			out[n++] = (struct target){
				.workload = i,
				.plan = &j->plan->workloads[i],
				.finding = w,
				.scheduled_load = j->x->phase < 0
							  ? &w->run
							  : &w->phases[j->x->phase]};
	}
	return n;
}

static const struct share *shares_of(const struct evaluation *j, const struct target *t)
{
	size_t row = j->x->phase < 0 ? j->plan->n_phases : (size_t)j->x->phase;

	return t->finding->shares + row * t->finding->n_partitions;
}

struct share evaluation_share(const struct evaluation *j, const struct target *t)
{
	int32_t p = evaluation_partition(j);

	if (p == ANY_PARTITION)
		return (struct share){t->scheduled_load->due, t->scheduled_load->served,
				      t->scheduled_load->hit_by_action};
	if (p < 0 || (size_t)p >= t->finding->n_partitions)
		return (struct share){0};
	return shares_of(j, t)[p];
}

int64_t evaluation_spacing_ns(const struct evaluation *j, const struct target *t)
{
	const struct share *shares = shares_of(j, t);
	int32_t only = evaluation_partition(j);
	uint64_t due = 0, partitions = 0;

	for (size_t p = 0; p < t->finding->n_partitions; p++) {
		if (only != ANY_PARTITION && (size_t)only != p)
			continue;
		due += shares[p].due;
		partitions += shares[p].due > 0;
	}
	if (due == 0)
		return INT64_MAX;
	return (int64_t)((double)(j->to_ns - j->from_ns) * (double)partitions /
			 (double)due);
}

struct caveat *evaluation_target_caveat(const struct evaluation *j,
					const struct target *t)
{
	const char *name = t->plan->name;

	if (!t->finding->measurable)
		return caveat_new(CODE_NOT_MEASURED, MESSAGE(NOT_ACKNOWLEDGED, name));
	if (evaluation_share(j, t).due == 0)
		return caveat_new(CODE_NO_DEMAND, MESSAGE(NO_REQUESTS, name));
	if (t->scheduled_load->worst_lag_ns > t->plan->late_after_ns)
		return caveat_new(
			CODE_GENERATOR_LAGGED,
			MESSAGE(GENERATOR_SLOW, name,
				message_duration(t->scheduled_load->worst_lag_ns)));
	if (t->scheduled_load->saturated > t->scheduled_load->held_by_queue)
		return caveat_new(
			CODE_GENERATOR_LAGGED,
			MESSAGE(GENERATOR_SATURATED, name, t->scheduled_load->saturated));
	return NULL;
}

/* When the last bucket in which a record was due ends. */
static int64_t target_last_due_ns(const struct findings *f, const struct target *t)
{
	size_t n = f->n_buckets;

	while (n > 0 && t->finding->rates[n - 1].due == 0)
		n--;
	return f->begin_ns + (int64_t)n * f->bucket_ns;
}

struct caveat *evaluation_dead_client_caveat(const struct evaluation *j,
					     const struct target *t)
{
	const struct timeline *all = &j->f->run->timeline;
	int64_t last_ns = target_last_due_ns(j->f, t);

	if (t->plan->kind == WORKLOAD_CONSUME ||
	    j->to_ns - last_ns <= t->plan->late_after_ns)
		return NULL;
	for (size_t i = 0; i < all->len && all->at[i].at_ns < j->to_ns; i++) {
		const struct event *ev = &all->at[i];

		if (ev->kind == EVENT_WORKLOAD &&
		    ev->at_ns >= last_ns - j->f->bucket_ns &&
		    strcmp(ev->name, t->plan->name) == 0 && fact_is_fatal(&ev->fact))
			return caveat_new(CODE_NO_DEMAND,
					  MESSAGE(WORKLOAD_DIED, t->plan->name,
						  evaluation_when(j, ev->at_ns)));
	}
	return NULL;
}

struct caveat *evaluation_sparse_load(const struct evaluation *j, const struct target *t,
				      int64_t most_ns)
{
	uint64_t due = evaluation_share(j, t).due;
	int64_t spacing = evaluation_spacing_ns(j, t);

	if (due < FEWEST_RECORDS)
		return caveat_new(CODE_THIN_DEMAND,
				  MESSAGE(FEW_RECORDS, t->plan->name, due));
	if (spacing > most_ns)
		return caveat_new(CODE_THIN_DEMAND, MESSAGE(SPARSE_LOAD, t->plan->name,
							    message_duration(spacing)));
	return NULL;
}

/* ---- the cluster ---- */

struct caveat *evaluation_controller_caveat(const struct evaluation *j)
{
	if (!j->f->observed)
		return caveat_new(CODE_NOT_OBSERVED, MESSAGE_PLAIN(NO_MONITORING));
	for (size_t i = 0; i < j->f->n_controllers; i++)
		if (j->f->controllers[i].node >= 0)
			return NULL;
	return caveat_new(CODE_NOT_OBSERVED, MESSAGE_PLAIN(NO_CONTROLLER_SEEN));
}

int64_t evaluation_nodes_down(const struct evaluation *j, unsigned roles, int64_t at_ns)
{
	int64_t n = 0;

	for (size_t i = 0; i < j->f->n_node_spans; i++) {
		const struct node_span *s = &j->f->node_spans[i];

		n += s->from_ns < at_ns && at_ns <= s->to_ns && s->state != NODE_UP &&
		     s->state != NODE_UNRESPONSIVE &&
		     (j->f->run->header.topology.nodes[s->node].roles & roles);
	}
	return n;
}

/* ---- texts ---- */

struct message evaluation_when(const struct evaluation *j, int64_t at_ns)
{
	return message_at(at_ns - j->f->begin_ns);
}

struct message evaluation_subject(const struct evaluation *j)
{
	const char *name = params_text(&j->x->params, "workload", NULL);
	const struct workload_plan *w = name ? plan_workload(j->plan, name) : NULL;
	int32_t partition = evaluation_partition(j);
	struct message of = message_text(
		name ? name : operation_name(expectation_operation(j->x)));

	if (evaluation_has(j, "node"))
		return MESSAGE(ABOUT_TARGET, of, params_text(&j->x->params, "node", ""));
	if (!evaluation_has(j, "partition"))
		return MESSAGE(ABOUT, of);
	return MESSAGE(ABOUT_TARGET, of,
		       w ? message_textf("%s/%d", w->topic, partition)
			 : MESSAGE(PARTITION_NUMBER, message_textf("%d", partition)));
}

struct message evaluation_count(int64_t n)
{
	return message_textf("%lld", (long long)n);
}

struct message evaluation_limits(const struct evaluation *j,
				 struct message (*value)(int64_t n))
{
	bool least = evaluation_has(j, "at_least"), most = evaluation_has(j, "at_most");

	if (least && most)
		return MESSAGE(AT_LEAST_AT_MOST, value(evaluation_num(j, "at_least")),
			       value(evaluation_num(j, "at_most")));
	return least ? MESSAGE(AT_LEAST, value(evaluation_num(j, "at_least")))
		     : MESSAGE(AT_MOST, value(evaluation_num(j, "at_most")));
}

struct caveat *evaluation_long_gap_caveat(const struct evaluation *j, int64_t limit_ns)
{
	for (size_t i = 0; i < j->f->n_gaps; i++) {
		const struct span *g = &j->f->gaps[i];
		int64_t length = g->to_ns - g->from_ns;

		if (g->to_ns > j->from_ns && g->from_ns < j->to_ns && length > limit_ns)
			return caveat_new(
				CODE_OBSERVER_GAP,
				MESSAGE(MONITORING_GAP, message_duration(length)));
	}
	return NULL;
}
