/* id_dual_writes.c - requests that failed, and left their id at one stage but not at another. */
#include "application/analyse/ids/id_lookup.h"

struct dual_write_case {
	const struct id_lookup *t;
	const struct scheduled_record *r;
	/* The first stage that has the id, and the first one that lacks it and needs no reader; STAGES_MAX: none. */
	size_t has, lacks;
	/* the observed stages that need no reader */
	size_t n_direct;
	/* The id is in a topic, or behind one. */
	bool is_published;
};

/* A stage that a reader writes can show that the id was published. What it lacks is no dual write. */
static void dual_write_find_stages(struct dual_write_case *x)
{
	const struct id_lookup *t = x->t;

	x->has = x->lacks = STAGES_MAX;
	for (size_t i = t->plan->n_arrives; i-- > 0;) {
		const struct stage_plan *s = &t->plan->arrives[i];
		bool is_direct = stage_source(t->plan, i) == FROM_REQUEST;
		bool has_id = t->counts[x->r->seq][i] > 0;

		if (!t->out->stages[i].is_observed || s->kind == STAGE_LOG ||
		    (s->is_unplaced && !has_id))
			continue;
		x->n_direct += is_direct;
		x->is_published |= has_id && (!is_direct || s->kind == STAGE_TOPIC);
		if (has_id)
			x->has = i;
		else if (is_direct && !request_was_wiped(t, x->r, i) &&
			 lookup_missing(t, x->r, i)->fate == FATE_LOST)
			x->lacks = i;
	}
}

/* Ids were still arriving when the run ended, so the other stage may yet get this one. */
static bool stages_are_still_moving(const struct dual_write_case *x)
{
	return !x->t->is_drained;
}

/* The server gives the id in its response, so a request that failed has none to look for. */
static bool id_comes_from_response(const struct dual_write_case *x)
{
	return x->t->plan->id_from != NULL;
}

/* The process may have died of the poison record between its two writes. */
static bool request_is_beyond_poison_horizon(const struct dual_write_case *x)
{
	return x->r->sent_ns >= x->t->horizon_ns;
}

/* The path has no topic, so it is not known which of its tables a reader writes. */
static bool path_has_no_topic(const struct dual_write_case *x)
{
	return !path_first_topic(x->t->plan);
}

/* The application has given the row a status such as FAILED, and has told nobody else of the request. */
static bool request_is_marked_failed(const struct dual_write_case *x)
{
	return !x->is_published && x->t->marked_failed[x->r->seq] & ~x->t->usually_failed;
}

enum dual_write_outcome {
	DUAL_WRITE_NOT_TRIED,
	DUAL_WRITE_NONE,
	DUAL_WRITE_IF_STAGES_DIFFER
};

static const struct dual_write_rule {
	struct judge_rule rule;
	bool (*holds)(const struct dual_write_case *x);
	enum dual_write_outcome outcome;
} dual_write_rules[] = {
	{RULE(stages_are_still_moving, "design-dual-write, edited"),
	 DUAL_WRITE_NOT_TRIED},
	{RULE(id_comes_from_response, "design-dual-write, edited"), DUAL_WRITE_NOT_TRIED},
	{RULE(request_is_beyond_poison_horizon, "design-dual-write, edited"),
	 DUAL_WRITE_NOT_TRIED},
	{RULE(path_has_no_topic, "design-dual-write, edited"), DUAL_WRITE_NOT_TRIED},
	{RULE(request_is_marked_failed, "design-dual-write, edited"), DUAL_WRITE_NONE},
	{OTHERWISE, DUAL_WRITE_IF_STAGES_DIFFER},
};
const struct judge_rule_table dual_write_rule_table = RULE_TABLE(dual_write_rules);

void lookup_dual_write(struct id_lookup *t, const struct scheduled_record *r)
{
	struct arrival_finding *a = t->out;
	struct dual_write_case x = {.t = t, .r = r};
	const struct dual_write_rule *row = dual_write_rules;

	dual_write_find_stages(&x);
	while (RULE_PASSES(t->f, row, &x))
		row++;
	a->is_dual_write_tried |= row->outcome != DUAL_WRITE_NOT_TRIED && x.n_direct > 1;
	if (row->outcome != DUAL_WRITE_IF_STAGES_DIFFER || x.has == STAGES_MAX ||
	    x.lacks == STAGES_MAX)
		return;
	damaged_add(t->damaged, t->f,
		    (struct damaged_records){ANOMALY_DUAL_WRITE,
					     a->workload,
					     1,
					     {r->sent_ns, r->sent_ns},
					     record_ref_of(a->workload, r->seq)});
	if (a->dual_writes++)
		return;
	a->dual_write_seq = r->seq;
	a->dual_write_has = x.has;
	a->dual_write_lacks = x.lacks;
}
