/* repeat: runs the same actions again and again, at times that are the same for the same seed. */
#include "base/mem.h"
#include "fault/chain.h"
#include "selector/condition.h"

static const struct field repeat_fields[] = {
	{"every", FIELD_DURATION, FIELD_REQUIRED, NULL, NULL,
	 "interval between two starts; a round that takes longer delays the next one"},
	{"jitter", FIELD_DURATION, 0, "0s", NULL,
	 "maximum random delay of each start, repeatable with the same seed"},
	{"times", FIELD_INT, 0, NULL, NULL, "number of rounds"},
	{"for", FIELD_DURATION, 0, NULL, NULL, "duration; no round starts afterwards"},
	{"until", FIELD_MAP, 0, NULL, NULL,
	 "condition that ends the loop (isr, quorum or nodes, and a timeout, as in a phase); checked before each round except the first"},
	{"do", FIELD_LIST, FIELD_REQUIRED, NULL, NULL, "actions of a round, in order"},
	ACTION_AT,
	FIELD_END,
};

static const struct bound repeat_bounds[] = {
	{"times", 1, 100000, "1 to 100000"},
	ACTION_BOUNDS,
};

struct repeating {
	struct chain chain;
	const struct action_plan *plan;
	int64_t begin_ns;
	size_t times;            /* rounds so far */
	const char *kind, *want; /* of the condition; NULL: none */
	struct strbuf seen;      /* its last state */
};

/* A scenario with `until: {isr: full}` gives the parameter "until:isr". */
static void find_condition(struct repeating *r)
{
	for (const struct condition_row *row = condition_rows; row->name; row++) {
		char *name = xasprintf("until:%s", row->name);
		const struct param *p = params_get(&r->plan->params, name);

		free(name);
		if (!p)
			continue;
		r->kind = row->name;
		r->want = p->text;
	}
}

static int64_t param(const struct repeating *r, const char *name, int64_t fallback)
{
	return params_num(&r->plan->params, name, fallback);
}

/* 1: another round is due at `due_ns`. -1: the time limit of the condition is over. */
static int is_more(struct repeating *r, int64_t due_ns, struct err *e)
{
	int64_t limit = param(r, "until:timeout", 60 * NS_PER_S);
	int64_t now = clock_now(r->chain.ctx->clock);

	if (params_get(&r->plan->params, "times"))
		return (int64_t)r->times < param(r, "times", 1);
	if (!r->kind)
		return (due_ns > now ? due_ns : now) - r->begin_ns < param(r, "for", 0);
	if (r->times == 0)
		return 1;
	if (action_holds(r->chain.ctx, r->kind, r->want, &r->seen))
		return 0;
	if (now - r->begin_ns < limit)
		return 1;
	return err_set(e, CODE_IN_VAIN, "repeated for %g s in vain: %s", ns_to_s(limit),
		       strbuf_text(&r->seen));
}

/* A condition is checked when the next round is due; `for` and `times` are checked before waiting for it. */
static int repeat_run_rounds(struct repeating *r, struct rng *timetable, struct err *e)
{
	for (;;) {
		int64_t due = r->begin_ns + chain_due(timetable, r->times,
						      param(r, "every", NS_PER_S),
						      param(r, "jitter", 0));
		int more = r->kind ? 1 : is_more(r, due, e);

		if (more > 0 && action_sleep(r->chain.ctx, due, e) < 0)
			return -1;
		if (more > 0 && r->kind)
			more = is_more(r, due, e);
		if (more <= 0)
			return more;
		for (size_t i = 0; i < r->plan->n_inner; i++)
			if (chain_run(&r->chain, &r->plan->inner[i], e) < 0)
				return -1;
		r->times++;
	}
}

static int repeat_action(struct action_ctx *ctx, const struct action_plan *a,
			 UNUSED struct action_result *result, struct strbuf *text,
			 struct err *e)
{
	struct repeating r = {.plan = a, .seen = STRBUF_INIT};
	struct rng timetable;
	int rc;

	if (chain_begin(&r.chain, ctx, e) < 0)
		return -1;
	find_condition(&r);
	rng_init(&timetable, r.chain.seed, "timetable");
	r.begin_ns = clock_now(ctx->clock);
	rc = repeat_run_rounds(&r, &timetable, e);
	if (rc == 0) /* with `for`, the action lasts exactly this long */
		rc = action_sleep(ctx, r.begin_ns + param(&r, "for", 0), e);
	if (rc == 0)
		rc = chain_end(&r.chain, e);
	strbuf_addf(text, "%zu time%s%s%s", r.times, r.times == 1 ? "" : "s",
		    r.seen.len ? "; then " : "", strbuf_text(&r.seen));
	chain_release(&r.chain);
	strbuf_release(&r.seen);
	return rc;
}

static const struct action_row repeat_row = {
	.type.name = "repeat",
	.type.order = 410,
	.type.fields = repeat_fields,
	.type.is_chain = true,
	.type.inner = "do",
	.type.sentence = {"repeated actions", "повторяющиеся действия"},
	.help = "repeat actions: a number of times, for a duration, or until a condition holds",
	.proven = "as for each of the actions",
	.undone = "as for each of the actions",
	.bounds = repeat_bounds,
	.one_of = "times|for|until",
	.possible = chain_possible,
	.on_cluster = repeat_action,
};
ACTION_REGISTER(repeat_row)
