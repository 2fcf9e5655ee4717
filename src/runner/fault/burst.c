/* burst: adds records to the load for a limited time. */
#include "base/format.h"
#include "base/mem.h"
#include "model/plan/client_kind.h"
#include "runner/fault/job.h"

/* Time that the threads of the producers need to notice the change. */
#define AHEAD_NS (50 * NS_PER_MS)

static const struct field burst_fields[] = {
	{"workload", FIELD_TEXT, 0, NULL, NULL,
	 "name of the producing workload; default: all of them"},
	{"rate", FIELD_RATE, FIELD_REQUIRED, NULL, NULL,
	 "rate of the additional records, for each workload"},
	{"for", FIELD_DURATION, FIELD_REQUIRED, NULL, NULL,
	 "duration; the next action starts without waiting for the end"},
	ACTION_AT,
	FIELD_END,
};

static const struct bound burst_bounds[] = {
	{"rate", 1, INT64_C(1000000000), "at most 1000000/s"},
	ACTION_BOUNDS,
};

static bool burst_affects_workload(const struct workload_plan *w, const char *name)
{
	return client_kind_takes_bursts(client_kind_of(w)) &&
	       (!name || strcmp(name, w->name) == 0);
}

static int burst_fits(const struct plan *plan, const struct action_plan *a, struct err *e)
{
	const char *name = action_text(a, "workload");
	const struct workload_plan *w = name ? plan_workload(plan, name) : NULL;

	if (w && client_kind_of(w)->refuses_burst)
		return err_set(e, CODE_ACTION_VALUE, "workload '%s' %s", name,
			       client_kind_of(w)->refuses_burst);
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (burst_affects_workload(&plan->workloads[i], name))
			return 0;
	return err_set(e, CODE_ACTION_VALUE, "no workload%s%s produces",
		       name ? " called " : "", name ? name : "");
}

/* "500/s more for checkout (200/s) and fire-hose (50/s), for 10 s" */
static void burst_format(const struct action_ctx *ctx, const struct action_plan *a,
			 struct strbuf *text)
{
	const char *name = action_text(a, "workload"), *between = "";

	strbuf_addf(text, "%g/s more for ", (double)action_num(a, "rate") / 1000.0);
	for (size_t i = 0; i < ctx->plan->n_workloads; i++) {
		const struct workload_plan *w = &ctx->plan->workloads[i];

		if (!burst_affects_workload(w, name))
			continue;
		strbuf_addf(text, "%s%s (%g/s)", between, w->name,
			    (double)w->rate_mps / 1000.0);
		between = ", ";
	}
	strbuf_addf(text, ", for %s", DURATION_TEXT(action_num(a, "for")));
}

static int burst_action(struct action_ctx *ctx, const struct action_plan *a,
			struct action_result *r, struct strbuf *text, struct err *e)
{
	int64_t from = clock_now(ctx->clock) + AHEAD_NS;

	if (!ctx->add_load)
		return err_set(e, CODE_NO_EFFECT, "no effect: there is no load");
	if (ctx->add_load(ctx->arg, action_text(a, "workload"), action_num(a, "rate"),
			  from, from + action_num(a, "for"), e) < 0 ||
	    action_sleep(ctx, from, e) < 0)
		return -1;
	r->effective_ns = from;
	burst_format(ctx, a, text);
	return 0;
}

static const struct action_row burst_row = {
	.type.name = "burst",
	.type.order = 290,
	.type.fields = burst_fields,
	.type.sentence =
		{"{rate} additional records/s[workload: of {workload}] for {for}",
		 "[workload:{workload}: ]дополнительно {rate} записей/с в течение {for}"},
	.help = "produce additional records for a limited time",
	.example = "burst: {workload: checkout, rate: 1000/s, for: 5s}",
	.needs = "a producing workload",
	.proven =
		"the producers have scheduled the additional records; each one is recorded",
	.bounds = burst_bounds,
	.fits = burst_fits,
	.on_cluster = burst_action,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(burst_row)
