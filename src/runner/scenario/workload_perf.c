/* workload_perf.c - workloads without a schedule (`records`), and conditions that wait for them. */
#include "runner/scenario/build.h"

#include "base/mem.h"
#include "model/run/ledger.h"

static void perf_refuse_key(struct build *b, const struct ynode *map, const char *key,
			    const char *why)
{
	const struct ynode *at = ynode_key(map, key);

	if (at)
		diags_report(b->diags, CODE_KEYS_TOGETHER, at,
			     "'%s' goes with 'rate', not with 'records': %s", key, why);
}

/* Refuses keys that need a schedule. */
static void perf_check_keys(struct build *b, const struct ynode *map,
			    const struct workload_plan *w)
{
	if (ynode_key(map, "rate"))
		diags_report(
			b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "rate"),
			"workload '%s' has a 'rate' or a number of 'records', not both",
			w->name);
	perf_refuse_key(
		b, map, "late_after",
		"such records are due when there is room for them, so none is late");
	perf_refuse_key(b, map, "keys", "such records go to the partitions in turn");
}

static void check_rest(struct build *b, const struct ynode *map,
		       const struct workload_plan *w)
{
	if (w->acks == ACKS_NONE)
		diags_report(
			b->diags, CODE_WORKLOAD_UNFIT, ynode_get(map, "acks"),
			"acks 0 acknowledges nothing: none of the 'records' could be "
			"accounted for");
	if (w->value != VALUE_SIZE)
		diags_report(b->diags, CODE_WORKLOAD_UNFIT,
			     ynode_get(map, "value") ? ynode_get(map, "value")
						     : ynode_key(map, "records"),
			     "'records' requires a value of a fixed size, such as "
			     "'value: {size: 1000B}'");
	if (w->join_batches && !ynode_get(ynode_get(map, "config"), "batch.size"))
		diags_report(
			b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "join_batches"),
			"'join_batches' needs the size of one batch, such as 'config: {batch.size: 16384}'");
}

void read_perf_workload(struct build *b, const struct ynode *map, const struct params *p,
			struct workload_plan *w)
{
	if (!params_get(p, "records")) {
		if (ynode_key(map, "phase"))
			diags_report(
				b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "phase"),
				"'phase' goes with 'records': a 'rate' is due in all "
				"phases");
		if (params_num(p, "join_batches", 0))
			diags_report(
				b->diags, CODE_KEYS_TOGETHER,
				ynode_key(map, "join_batches"),
				"'join_batches' goes with 'records': at a 'rate', 'linger.ms' decides what a request holds");
		return;
	}
	w->records = params_num(p, "records", 0);
	w->records_per_turn = perf_records_per_turn(w->records);
	w->join_batches = params_num(p, "join_batches", 0);
	w->rate_mps = 0;
	perf_check_keys(b, map, w);
	check_rest(b, map, w);
}

static size_t phase_called(const struct plan *p, const char *name)
{
	size_t i = 0;

	while (i < p->n_phases && strcmp(p->phases[i].name, name) != 0)
		i++;
	return i;
}

static void perf_read_phase(struct build *b, const struct ynode *at,
			    struct workload_plan *w)
{
	const struct plan *p = b->plan;
	SCOPED(strbuf_release) struct strbuf hint = STRBUF_INIT;
	size_t i;

	if (!ynode_is_scalar(at))
		return; /* none, or refused by its type */
	i = phase_called(p, at->text);
	if (i < p->n_phases)
		w->begin_phase = (int)i;
	else
		diags_report(b->diags, CODE_NAME_UNKNOWN, at,
			     "no phase is called '%.80s'%s", at->text,
			     did_you_mean(at->text, p->phases, p->n_phases,
					  sizeof(*p->phases), &hint));
}

static const struct workload_plan *perf_to(const struct plan *p, const char *topic)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (workload_is_perf(&p->workloads[i]) &&
		    strcmp(p->workloads[i].topic, topic) == 0)
			return &p->workloads[i];
	return NULL;
}

/* Consumers are measured by the time when each record was acknowledged, which is not recorded for workloads with
 * `records`. */
static void perf_check_consumer(struct build *b, const struct ynode *at,
				const struct workload_plan *w)
{
	const struct workload_plan *perf = perf_to(b->plan, w->topic);

	if (perf)
		diags_report(b->diags, CODE_WORKLOAD_UNFIT, at,
			     "workload '%s' cannot be measured on '%s': '%s' writes "
			     "'records' there, of which no acknowledgement is kept by "
			     "itself; give one of them another topic",
			     w->name, w->topic, perf->name);
}

void check_written(struct build *b, const struct ynode *at, const char *name)
{
	const struct workload_plan *w = plan_workload(b->plan, name);
	SCOPED(strbuf_release) struct strbuf hint = {};

	if (!w)
		diags_report(b->diags, CODE_NAME_UNKNOWN, at,
			     "no workload is called '%.60s'%s", name,
			     did_you_mean(name, b->plan->workloads, b->plan->n_workloads,
					  sizeof(*b->plan->workloads), &hint));
	else if (!workload_is_perf(w))
		diags_report(
			b->diags, CODE_WORKLOAD_UNFIT, at,
			"workload '%s' has no number of 'records': it is never written "
			"to the end",
			w->name);
}

static void check_waiting(struct build *b, const struct ynode *phases, size_t i)
{
	const struct until_plan *u = &b->plan->phases[i].until;

	if (!until_is(u, CONDITION_WRITTEN))
		return;

	const struct workload_plan *w = plan_workload(b->plan, u->want);
	const struct ynode *until = ynode_get(phases->items[i].value, "until");

	if (w && workload_is_perf(w) && (size_t)w->begin_phase > i)
		diags_report(b->diags, CODE_TOO_LATE, ynode_get(until, u->kind),
			     "workload '%s' starts later, in phase '%s'", w->name,
			     b->plan->phases[w->begin_phase].name);
}

void check_perf_workloads(struct build *b, const struct ynode *workloads,
			  const struct ynode *phases)
{
	for (size_t i = 0; i < b->plan->n_workloads; i++) {
		struct workload_plan *w = &b->plan->workloads[i];

		if (workload_is_perf(w))
			perf_read_phase(
				b, ynode_get(ynode_get(workloads, w->name), "phase"), w);
		if (w->kind == WORKLOAD_CONSUME)
			perf_check_consumer(b, ynode_key(workloads, w->name), w);
	}
	for (size_t i = 0; ynode_is_list(phases) && i < b->plan->n_phases; i++)
		check_waiting(b, phases, i);
}
