/* wait: delays the next action of the phase, for a time or until a condition holds. */
#include "base/format.h"
#include "base/mem.h"
#include "fault/job.h"
#include "selector/condition.h"

static const struct field wait_fields[] = {
	{"for", FIELD_DURATION, 0, NULL, NULL, "duration of the wait"},
	{"isr", FIELD_TEXT, 0, NULL, NULL,
	 "full, or the minimum number of in-sync replicas, for every partition of the scenario's topics"},
	{"quorum", FIELD_CHOICE, 0, NULL, "present|absent",
	 "present: there is an active controller; absent: there is none"},
	{"leaders", FIELD_CHOICE, 0, NULL, "preferred|present",
	 "preferred: every partition of the scenario's topics is led by its preferred replica; present: every partition has a leader"},
	{"nodes", FIELD_CHOICE, 0, NULL, "up", "up: every node responds"},
	{"timeout", FIELD_DURATION, 0, "60s", NULL,
	 "time limit; the action fails if the condition does not hold by then"},
	ACTION_AT,
	FIELD_END,
};

static int wait_action(struct action_ctx *ctx, const struct action_plan *a,
		       UNUSED struct action_result *r, struct strbuf *text, struct err *e)
{
	const struct params *p = &a->params;
	int64_t ns = params_num(p, "for", 0);

	for (const struct condition_row *row = condition_rows; row->name; row++)
		if (params_get(p, row->name))
			return action_await(ctx, row->name, params_text(p, row->name, ""),
					    params_num(p, "timeout", 60 * NS_PER_S), text,
					    e);
	if (action_sleep(ctx, clock_now(ctx->clock) + ns, e) < 0)
		return -1;
	strbuf_addf(text, "waited %s", DURATION_TEXT(ns));
	return 0;
}

static const struct action_row wait_row = {
	.type.name = "wait",
	.type.order = 390,
	.type.fields = wait_fields,
	.type.sentence = {"wait", "ожидание"},
	.help = "wait for a duration or a condition before the next action",
	.proven = "the condition holds, or the duration has passed",
	.shorthand = "for",
	.one_of = "for|isr|quorum|leaders|nodes",
	.on_cluster = wait_action,
};
ACTION_REGISTER(wait_row)
