/*
 * storm: random faults at random times, repeatable with the same seed. The number of nodes affected at once
 * is limited.
 *
 * Two runs with the same seed differ only if a selector depends on the state of the cluster, such
 * as the active controller.
 */
#include "runner/fault/chain.h"

static const struct field storm_fields[] = {
	{"for", FIELD_DURATION, FIELD_REQUIRED, NULL, NULL,
	 "duration; no fault starts afterwards"},
	{"every", FIELD_DURATION, FIELD_REQUIRED, NULL, NULL,
	 "interval between two faults; a fault that takes longer delays the next one"},
	{"jitter", FIELD_DURATION, 0, "0s", NULL,
	 "maximum random delay of each fault, repeatable with the same seed"},
	{"at_once", FIELD_TEXT, 0, "minority", NULL,
	 "most nodes under fault at once: minority (of the voters), all, or a number; a fault that would exceed it, or selects no node, is skipped"},
	{"of", FIELD_LIST, FIELD_REQUIRED, NULL, NULL,
	 "actions to choose from, each with an optional `weight` beside it"},
	ACTION_AT,
	FIELD_END,
};

/* The voters of a dynamic quorum may have changed. */
static size_t storm_limit_now(const struct action_ctx *ctx, const struct action_plan *a)
{
	struct view view = {0};
	size_t spare, lost;

	if (ctx->topology->quorum != QUORUM_DYNAMIC ||
	    !action_text_is(a, "at_once", "minority"))
		return schedule_storm_limit(a, ctx->topology);
	ctx->copy_view(ctx->arg, &view);
	spare = quorum_minority(view.n_voters);
	lost = view.lost_voters.len;
	view_release(&view);
	return spare > lost ? spare - lost : 1;
}

static int storm_action(struct action_ctx *ctx, const struct action_plan *a,
			UNUSED struct action_result *r, struct strbuf *text,
			struct err *e)
{
	struct chain c;
	size_t done;
	int rc;

	if (chain_begin(&c, ctx, e) < 0)
		return -1;
	c.may_skip = true;
	c.at_once = storm_limit_now(ctx, a);
	rc = schedule_storm(&c.schedule, a, e);
	if (rc == 0)
		rc = chain_end(&c, e);
	done = c.run - c.skipped;
	if (rc == 0 && done == 0)
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: each of its %zu faults was skipped", c.run);
	strbuf_addf(text, "%zu fault%s, %zu skipped", done, done == 1 ? "" : "s",
		    c.skipped);
	chain_release(&c);
	return rc;
}

static const struct action_row storm_row = {
	.type.name = "storm",
	.type.order = 420,
	.type.fields = storm_fields,
	.type.is_chain = true,
	.type.inner = "of",
	.type.sentence = {"a random fault every {every} for {for}",
			  "случайные отказы с интервалом {every} в течение {for}"},
	.help = "random faults, repeatable with the same seed; the number of simultaneous faults is limited",
	.example = "storm: {for: 2m, every: 20s, of: [restart: random 1]}",
	.proven =
		"as for each of the actions; the storm fails if every fault was skipped",
	.undone = "as for each of the actions",
	.possible = chain_possible,
	.on_cluster = storm_action,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(storm_row)
