/*
 * storm: random faults at random times, repeatable with the same seed. The number of nodes affected at once
 * is limited.
 *
 * Times and choices come from their own random generator, so the result of one fault, or whether it is
 * skipped, does not change the next ones. Two runs with the same seed differ only if a selector depends on
 * the state of the cluster, such as the active controller.
 */
#include "base/mem.h"
#include "base/str.h"
#include "fault/chain.h"

static const struct field storm_fields[] = {
	{"for", FIELD_DURATION, FIELD_REQUIRED, NULL, NULL,
	 "duration; no fault starts afterwards"},
	{"every", FIELD_DURATION, FIELD_REQUIRED, NULL, NULL,
	 "interval between two faults; a fault that takes longer delays the next one"},
	{"jitter", FIELD_DURATION, 0, "0s", NULL,
	 "maximum random delay of each fault, repeatable with the same seed"},
	{"at_once", FIELD_TEXT, 0, "minority", NULL,
	 "maximum number of nodes under fault at the same time: minority (of the voters), all, or a number; a fault that would exceed it, or selects no node, is skipped"},
	{"of", FIELD_LIST, FIELD_REQUIRED, NULL, NULL,
	 "actions to choose from, each with an optional `weight` beside it"},
	ACTION_AT,
	FIELD_END,
};

struct storm {
	struct chain chain;
	const struct action_plan *plan;
	struct rng rng; /* of times and choices */
	int64_t begin_ns, end_ns;
};

/* 0: any number. */
static size_t storm_max_affected(const struct action_ctx *ctx,
				 const struct action_plan *a)
{
	const char *text = params_text(&a->params, "at_once", "minority");
	size_t minority = quorum_minority(topology_voters(ctx->topology));
	int64_t n;

	if (strcmp(text, "all") == 0)
		return 0;
	if (str_to_int(text, &n) && n > 0)
		return (size_t)n;
	return minority > 0 ? minority : 1;
}

static const struct action_plan *storm_draw_action(struct storm *s)
{
	const struct action_plan *a = s->plan;
	uint64_t total = 0, at;
	size_t n;

	for (size_t i = 0; i < a->n_inner; i++)
		total += (uint64_t)a->inner[i].weight;
	at = rng_below(&s->rng, total);
	for (n = 0; at >= (uint64_t)a->inner[n].weight; n++)
		at -= (uint64_t)a->inner[n].weight;
	return &a->inner[n];
}

static int storm_run_actions(struct storm *s, struct err *e)
{
	const struct params *p = &s->plan->params;
	int64_t every = params_num(p, "every", NS_PER_S);

	for (size_t n = 0;; n++) {
		int64_t due = s->begin_ns +
			      chain_due(&s->rng, n, every, params_num(p, "jitter", 0));
		const struct action_plan *random_fault = storm_draw_action(s);

		if (due >= s->end_ns || clock_now(s->chain.ctx->clock) >= s->end_ns)
			return 0;
		if (action_sleep(s->chain.ctx, due, e) < 0 ||
		    chain_run(&s->chain, random_fault, e) < 0)
			return -1;
	}
}

static int storm_action(struct action_ctx *ctx, const struct action_plan *a,
			UNUSED struct action_result *r, struct strbuf *text,
			struct err *e)
{
	struct storm s = {.plan = a};
	size_t done;
	int rc;

	if (chain_begin(&s.chain, ctx, e) < 0)
		return -1;
	s.chain.may_skip = true;
	s.chain.at_once = storm_max_affected(ctx, a);
	rng_init(&s.rng, s.chain.seed, "timetable");
	s.begin_ns = clock_now(ctx->clock);
	s.end_ns = s.begin_ns + params_num(&a->params, "for", 0);
	rc = storm_run_actions(&s, e);
	if (rc == 0)
		rc = action_sleep(ctx, s.end_ns, e);
	if (rc == 0)
		rc = chain_end(&s.chain, e);
	done = s.chain.run - s.chain.skipped;
	if (rc == 0 && done == 0)
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: each of its %zu strokes was passed over",
			     s.chain.run);
	strbuf_addf(text, "%zu stroke%s, %zu passed over", done, done == 1 ? "" : "s",
		    s.chain.skipped);
	chain_release(&s.chain);
	return rc;
}

static const struct action_row storm_row = {
	.type.name = "storm",
	.type.order = 420,
	.type.fields = storm_fields,
	.type.is_chain = true,
	.type.inner = "of",
	.type.sentence = {"random faults", "случайные отказы"},
	.help = "random faults, repeatable with the same seed; the number of simultaneous faults is limited",
	.proven =
		"as for each of the actions; the storm fails if every fault was skipped",
	.undone = "as for each of the actions",
	.possible = chain_possible,
	.on_cluster = storm_action,
};
ACTION_REGISTER(storm_row)
