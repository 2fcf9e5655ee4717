#include "predict/simulation/forecast.h"

#include "base/mem.h"
#include "base/sort.h"
#include "model/plan/action_schedule.h"
#include "model/run/watched.h"
#include "predict/simulation/simulation.h"

#include <assert.h>
#include <string.h>

/* Before the first phase, sessions and heartbeats get out of step. */
#define WARM_UP_NS (8 * NS_PER_S)
/* `until: {written: ...}` depends on the machine, and `traffic` and `caught_up` on the application. */
#define UNKNOWN_LENGTH_NS (20 * NS_PER_S)

/* ---- one simulation ---- */

struct played_phase {
	int64_t begin_ns, end_ns, length_ns;
	int64_t done_ns; /* when what the phase waits for came true; else as end_ns */
	bool ends_served; /* it waits until clients are served: no outage lasts to its end */
	bool has_controller;
	int64_t controller_changes, in_sync;
	int replicas;
	/* as in struct simulation */
	char *no_rule;
};

static void played_phase_end(struct simulation *s, struct played_phase *p, size_t changes)
{
	p->end_ns = s->now_ns;
	p->length_ns = p->end_ns - p->begin_ns;
	if (p->done_ns == NEVER)
		p->done_ns = p->end_ns;
	p->no_rule = xstrdup_or_null(s->no_rule);
	p->has_controller = s->controller != NO_INDEX;
	p->controller_changes = (int64_t)(s->controller_changes - changes);
	for (int i = 0; i < s->n_partitions; i++) {
		const struct sim_partition *part = &s->partitions[i];

		if (!part->is_planned)
			continue;
		p->in_sync += node_set_count(part->isr);
		p->replicas += part->n_replicas;
	}
}

static void play_planned(struct simulation *s, const struct phase_plan *p,
			 int64_t begin_ns)
{
	const struct until_plan *u = &p->until;

	for (size_t i = 0; i < p->n_actions; i++) {
		sim_run_until(s, begin_ns + p->actions[i].at_ns);
		sim_play_action(s, &p->actions[i]);
	}
	if (p->settles)
		sim_settle(s, p);
	if (!u->kind) {
		sim_run_until(s, begin_ns + p->for_ns);
		return;
	}
	if (p->settles)
		begin_ns = s->now_ns;
	if (!sim_has_rule_for(u->kind)) {
		sim_run_until(s, begin_ns + UNKNOWN_LENGTH_NS);
		return;
	}
	while (s->now_ns < begin_ns + u->timeout_ns &&
	       !sim_condition(s, u->kind, u->want ? u->want : ""))
		sim_step(s);
}

static bool sim_is_restarting(const struct simulation *s)
{
	for (int i = 0; i < s->n_nodes; i++)
		if (s->nodes[i].restarts_after_ns != NEVER)
			return true;
	return false;
}

/* Goes on until the real phase ended, but notes when it would have ended by the rules. */
static int64_t play_seen_condition(struct simulation *s, const struct until_plan *u,
				   int64_t end_ns)
{
	int64_t done_ns = NEVER;

	for (; s->now_ns < end_ns; sim_step(s))
		if (done_ns == NEVER && !sim_is_restarting(s) &&
		    sim_condition(s, u->kind, u->want ? u->want : ""))
			done_ns = s->now_ns;
	return done_ns;
}

/* Its label stands for the nodes of all its steps. */
static void label_seen_action(struct simulation *s, const struct seen_phase *p,
			      const struct action_plan *a)
{
	SCOPED(ids_release) struct ids nodes = {0};

	for (size_t i = 0; i < p->n_actions; i++)
		if (p->actions[i].plan == a)
			ids_merge(&nodes, &p->actions[i].nodes);
	node_labels_set(&s->labels, a->label, &nodes);
}

static int64_t seen_time(int64_t begin_ns, int64_t after_ns)
{
	return after_ns ? begin_ns + after_ns : NEVER;
}

static void play_seen_action(struct simulation *s, const struct seen_action *a,
			     int64_t begin_ns, int64_t end_ns)
{
	SCOPED(schedule_step_release)
	struct action_plan step = a->step ? schedule_step(a->plan, a->step)
					  : (struct action_plan){0};
	struct sim_recorded times = {begin_ns + a->at_ns,
				     seen_time(begin_ns, a->first_effect_ns),
				     seen_time(begin_ns, a->last_effect_ns),
				     seen_time(begin_ns, a->undone_ns)};

	sim_replay_action(s, a->step ? &step : a->plan, sim_node_set(s, &a->nodes), times,
			  end_ns);
}

/* The real rolling restart went on when its replicas were in sync; simulated ones may take longer. */
static void await_seen_restart(struct simulation *s, const struct seen_action *before,
			       const struct seen_action *a, int64_t end_ns)
{
	if (before->plan != a->plan || !(action_traits(a->step) & ACTION_RESTARTS) ||
	    !action_text_is(a->plan, "wait", "isr"))
		return;
	while (s->now_ns < end_ns &&
	       (sim_is_restarting(s) || !sim_condition(s, "isr", "full")))
		sim_step(s);
}

static int64_t play_seen(struct simulation *s, const struct seen_phase *p,
			 const struct until_plan *u, int64_t begin_ns)
{
	int64_t end_ns = begin_ns + p->length_ns;

	for (size_t i = 0; i < p->n_actions; i++) {
		int64_t at_ns = begin_ns + p->actions[i].at_ns;

		sim_run_until(s, at_ns < end_ns ? at_ns : end_ns);
		if (i > 0)
			await_seen_restart(s, &p->actions[i - 1], &p->actions[i], end_ns);
		if (p->actions[i].plan->label)
			label_seen_action(s, p, p->actions[i].plan);
		play_seen_action(s, &p->actions[i], begin_ns, end_ns);
	}
	if (u->kind && sim_has_rule_for(u->kind))
		return play_seen_condition(s, u, end_ns);
	sim_run_until(s, end_ns);
	return NEVER;
}

static void play(struct simulation *s, const struct forecast_input *in,
		 struct played_phase *out)
{
	sim_run_until(s, WARM_UP_NS);
	for (size_t i = 0; i < in->plan->n_phases; i++) {
		const char *until = in->plan->phases[i].until.kind;
		size_t changes;

		if (in->seen && in->seen[i].state)
			sim_adopt_state(s, in->seen[i].state);
		changes = s->controller_changes;
		out[i] = (struct played_phase){
			.begin_ns = s->now_ns,
			.done_ns = NEVER,
			.ends_served = until && strcmp(until, "served") == 0};
		if (in->seen)
			out[i].done_ns = play_seen(s, &in->seen[i],
						   &in->plan->phases[i].until, s->now_ns);
		else
			play_planned(s, &in->plan->phases[i], s->now_ns);
		played_phase_end(s, &out[i], changes);
	}
	sim_recover(s);
}

/* ---- its outages, phase by phase ---- */

struct played_outage {
	int64_t longest_ns, targets;
	bool is_to_end;
	int64_t why_ns[RULE_COUNT];
};

static int64_t overlap_ns(const struct sim_outage *o, int64_t begin_ns, int64_t end_ns)
{
	int64_t from = o->from_ns > begin_ns ? o->from_ns : begin_ns;
	int64_t to = o->to_ns < end_ns ? o->to_ns : end_ns;

	return to - from;
}

/* Does it last for nearly the whole phase? */
static bool outage_is_to_end(const struct sim_outage *o, const struct played_phase *p)
{
	int64_t ns = overlap_ns(o, p->begin_ns, p->done_ns);

	return !p->ends_served && ns > NS_PER_S &&
	       ns > (p->done_ns - p->begin_ns) * 93 / 100 - 300 * NS_PER_MS;
}

static void played_outage_add(struct played_outage *to, const struct sim_outage *o,
			      const struct played_phase *p, bool is_counted)
{
	int64_t ns = overlap_ns(o, p->begin_ns, p->end_ns);

	to->targets += !is_counted;
	if (ns > to->longest_ns)
		to->longest_ns = ns;
	to->why_ns[o->why] += ns;
	to->is_to_end |= outage_is_to_end(o, p);
}

/* [phase * workloads + workload] */
static void find_outages(struct simulation *s, const struct played_phase *phases,
			 struct played_outage *out)
{
	for (size_t p = 0; p < s->plan->n_phases; p++)
		for (size_t i = 0; i < s->n_outages; i++) {
			const struct sim_outage *o = &s->outages[i];
			struct sim_workload *w = &s->workloads[o->workload];
			struct sim_target *t = &w->targets[o->target];

			if (o->to_ns - o->from_ns <= w->plan->late_after_ns ||
			    overlap_ns(o, phases[p].begin_ns, phases[p].end_ns) <= 0)
				continue;
			played_outage_add(&out[p * s->n_workloads + o->workload], o,
					  &phases[p], t->counted == p + 1);
			t->counted = p + 1;
		}
}

/* ---- all simulations ---- */

struct draws {
	size_t n; /* simulations */
	size_t n_phases, n_workloads;
	struct played_phase *phases; /* [draw * n_phases + phase] */
	/* [(draw * n_phases + phase) * n_workloads + workload] */
	struct played_outage *outages;
};

#define UNUSUAL 0.03

/* Of a member in all simulations, without the most unusual values on either side. `first`: of the first simulation;
 * `step`: bytes from one to the next. */
static struct range draws_range(const struct draws *d, const int64_t *first, size_t step,
				double unusual)
{
	int64_t *values = xcalloc(d->n, sizeof(*values));
	size_t cut = (size_t)((double)d->n * unusual);
	struct range range;

	for (size_t i = 0; i < d->n; i++)
		memcpy(&values[i], (const char *)first + i * step, sizeof(*values));
	qsort(values, d->n, sizeof(*values), int64_compare);
	range = (struct range){values[cut], values[d->n - 1 - cut]};
	free(values);
	return range;
}

/* The rule that explains the most time of outages, in all simulations. A shared connection only
 * passes on the outage of another partition. */
static enum rule_id main_rule(const struct draws *d, size_t phase, size_t workload)
{
	enum rule_id best = RULE_NONE;
	int64_t best_ns = 0;

	for (enum rule_id id = 0; id < RULE_COUNT; id++) {
		int64_t ns = 0;

		for (size_t draw = 0; draw < d->n; draw++)
			ns += d->outages[(draw * d->n_phases + phase) * d->n_workloads +
					 workload]
				      .why_ns[id];
		if (ns > best_ns && (id != RULE_SHARED_CONNECTION || best == RULE_NONE)) {
			best = id;
			best_ns = ns;
		}
	}
	return best;
}

/* What keeps writes with acks=all back also stops consumers and coordinators, by other rules. */
static enum rule_id rule_for_operation(enum rule_id id, enum operation operation)
{
	bool awaits = id == RULE_SILENT_REPLICA || id == RULE_REPLICA_RETRIES ||
		      id == RULE_RETURNING_REPLICA;

	if (!awaits && id != RULE_BELOW_MIN_ISR)
		return id;
	if (operation == OPERATION_CONSUME)
		return awaits ? RULE_READ_AWAITS_REPLICA : RULE_READ_BELOW_MIN_ISR;
	return operation == OPERATION_GROUP ? RULE_NO_COORDINATOR : id;
}

static struct expected_outage expect_outage(const struct draws *d, size_t phase,
					    size_t workload, const struct simulation *s)
{
	size_t per_draw = d->n_phases * d->n_workloads;
	const struct played_outage *first =
		&d->outages[phase * d->n_workloads + workload];
	size_t step = per_draw * sizeof(*first);
	struct expected_outage e = {
		.workload = s->plan->workloads[workload].name,
		.is_measured = s->workloads[workload].is_measured,
		.n_targets = (int)s->workloads[workload].n_targets,
		.ns = draws_range(d, &first->longest_ns, step, UNUSUAL),
		.targets = draws_range(d, &first->targets, step, UNUSUAL),
		.why = rule_for_operation(main_rule(d, phase, workload),
					  s->workloads[workload].operation)};

	for (size_t i = 0; i < d->n; i++)
		e.to_end += first[i * per_draw].is_to_end;
	e.to_end /= (double)d->n;
	return e;
}

/* What there was no rule for, in more simulations than a range leaves out; NULL: nothing. */
static const char *draws_missing_rule(const struct draws *d, size_t phase)
{
	size_t n = 0;

	for (size_t i = 0; i < d->n; i++) {
		const char *what = d->phases[i * d->n_phases + phase].no_rule;

		if (what && ++n > (size_t)((double)d->n * UNUSUAL))
			return what;
	}
	return NULL;
}

static struct expected_phase expect_phase(const struct draws *d, size_t phase,
					  const struct simulation *s)
{
	assert(s->plan && s->workloads); /* there was a simulation */

	const struct played_phase *first = &d->phases[phase];
	size_t step = d->n_phases * sizeof(*first);
	struct expected_phase e = {
		.name = s->plan->phases[phase].name,
		.n_workloads = d->n_workloads,
		.replicas = first->replicas,
		.length_ns = draws_range(d, &first->length_ns, step, UNUSUAL),
		.controller_changes = draws_range(d, &first->controller_changes, step, 0),
		.in_sync = draws_range(d, &first->in_sync, step, UNUSUAL),
		.workloads = xcalloc(d->n_workloads + 1, sizeof(*e.workloads))};

	for (size_t i = 0; i < d->n; i++)
		e.has_controller += first[i * d->n_phases].has_controller;
	e.has_controller /= (double)d->n;
	e.no_claim = xstrdup_or_null(draws_missing_rule(d, phase));
	for (size_t i = 0; i < d->n_workloads; i++)
		e.workloads[i] = expect_outage(d, phase, i, s);
	return e;
}

/* ---- the whole ---- */

void forecast_make(struct forecast *f, const struct forecast_input *in)
{
	const struct plan *plan = in->plan;
	struct draws d = {.n = (size_t)(in->draws ? in->draws : FORECAST_DRAWS),
			  .n_phases = plan->n_phases,
			  .n_workloads = plan->n_workloads};
	struct simulation s = {0};
	struct plan drawn = *plan;

	*f = (struct forecast){.in = *in};
	f->phases = xcalloc(plan->n_phases + 1, sizeof(*f->phases));
	f->records = xcalloc(plan->n_workloads + 1, sizeof(*f->records));
	d.phases = xcalloc(d.n * d.n_phases + 1, sizeof(*d.phases));
	d.outages = xcalloc(d.n * d.n_phases * d.n_workloads + 1, sizeof(*d.outages));
	for (size_t draw = 0; draw < d.n; draw++) {
		simulation_release(&s);
		/* Transactional ids follow from the seed, which only a run has fixed. */
		if (!in->seen)
			drawn.seed = draw + 1;
		simulation_make(&s, &drawn, in->topology, in->settings, in->traits,
				draw + 1);
		play(&s, in, &d.phases[draw * d.n_phases]);
		find_outages(&s, &d.phases[draw * d.n_phases],
			     &d.outages[draw * d.n_phases * d.n_workloads]);
		for (size_t i = 0; i < d.n_workloads; i++) {
			f->records[i].may_lose += sim_may_lose(&s, &s.workloads[i]);
			f->records[i].may_repeat += s.workloads[i].may_repeat;
		}
		if (in->progress)
			in->progress(in->progress_arg, draw + 1, d.n);
	}
	for (size_t i = 0; i < d.n_phases; i++)
		f->phases[i] = expect_phase(&d, i, &s);
	for (size_t i = 0; i < d.n_workloads; i++) {
		f->records[i].workload = plan->workloads[i].name;
		f->records[i].may_lose /= (double)d.n;
		f->records[i].may_repeat /= (double)d.n;
	}
	forecast_mark_unknown(f);
	simulation_release(&s);
	for (size_t i = 0; i < d.n * d.n_phases; i++)
		free(d.phases[i].no_rule);
	free(d.phases);
	free(d.outages);
}

void forecast_release(struct forecast *f)
{
	for (size_t i = 0; f->phases && i < f->in.plan->n_phases; i++) {
		free(f->phases[i].no_claim);
		free(f->phases[i].workloads);
	}
	free(f->phases);
	free(f->records);
	*f = (struct forecast){0};
}
