/* restart-application: kills the user's programs and the services that are clients of Kafka, and starts them again. */
#include "application/fault/backlog_kill.h"
#include "application/fault/hang_kill.h"
#include "application/fault/reading_parts.h"
#include "model/plan/expectation.h"
#include "model/plan/path.h"
#include "model/plan/program.h"

static const struct field restart_application_fields[] = {
	{"hang", FIELD_DURATION, 0, NULL, NULL,
	 "how long all brokers are paused before the kill"},
	{"backlog", FIELD_BOOL, 0, "false", NULL,
	 "pause the readers for 5 s, and kill each at its next commit"},
	APPLICATION_KEYS,
	ACTION_AT,
	FIELD_END,
};

static const struct bound restart_application_bounds[] = {
	{"hang", 10 * NS_PER_MS, NS_PER_HOUR, "10ms to 1h"},
	ACTION_BOUNDS,
};

static int application_kill_all(struct chain *s, const struct action_plan *a,
				struct strbuf *text, struct err *e)
{
	struct application_parts p = {0};
	int rc = application_find_parts(s->ctx, a, &p, e);

	application_append_names(&p.services, text);
	application_append_names(&p.programs, text);
	if (rc == 0)
		rc = action_num(a, "hang")
			     ? application_kill_in_hang(s, a, &p, e)
			     : application_change(s, "kill-client", "kill", &p, e);
	if (rc == 0)
		rc = application_start_again(s, a, &p, text, e);
	application_parts_release(&p);
	return rc;
}

static int restart_application(struct action_ctx *ctx, const struct action_plan *a,
			       UNUSED struct action_result *r, struct strbuf *text,
			       struct err *e)
{
	struct chain s;
	int rc = chain_begin(&s, ctx, e);

	if (rc == 0)
		rc = action_num(a, "backlog") ? kill_readers_in_backlog(&s, a, text, e)
					      : application_kill_all(&s, a, text, e);
	chain_release(&s);
	return rc;
}

/* ---- checks ---- */

static bool plan_follows_ids_to_one_topic(const struct plan *p)
{
	for (size_t i = 0; i < p->n_workloads; i++) {
		const struct workload_plan *w = &p->workloads[i];

		if (workload_has_ids(w) && (w->n_arrives != 1 || !path_first_topic(w)))
			return false;
	}
	return plan_has_ids(p);
}

static bool plan_kills_in_hang_after(const struct plan *p, int phase)
{
	for (size_t i = (size_t)phase + 1; i < p->n_phases; i++)
		for (size_t k = 0; k < p->phases[i].n_actions; k++)
			if (params_get(&p->phases[i].actions[k].params, "hang") &&
			    !action_text(&p->phases[i].actions[k], "except"))
				return true;
	return false;
}

static int restart_application_has_subject(struct action_ctx *ctx,
					   const struct action_plan *a, struct err *e)
{
	struct reading_parts readers;
	int rc;

	if (!action_num(a, "hang") && plan_follows_ids_to_one_topic(ctx->plan) &&
	    !plan_expectation(ctx->plan, EXPECT_IS_INVARIANT) &&
	    plan_kills_in_hang_after(ctx->plan, ctx->phase) &&
	    cluster_can(ctx->cluster, &ctx->topology->nodes[0], CAN_PAUSE,
			&(struct err){0}) == 0)
		return err_set(
			e, CODE_NO_EFFECT,
			"no results of a reader were found, and another kill follows");
	if (!action_num(a, "backlog"))
		return application_has_parts(ctx, a, e);
	rc = reading_parts_find(ctx, a, &readers, e);
	reading_parts_release(&readers);
	return rc;
}

static int restart_application_fits(const struct plan *plan, const struct action_plan *a,
				    struct err *e)
{
	if (action_num(a, "backlog") &&
	    (action_num(a, "hang") || !plan->capture || !plan->watch.all_groups))
		return err_set(
			e, CODE_ACTION_VALUE,
			"'backlog' needs 'capture: true' and 'watch: all', and excludes 'hang'");
	return application_is_known(plan, a, e);
}

static int restart_application_possible(struct action_ctx *ctx,
					const struct action_plan *a, struct err *e)
{
	if (application_check_exceptions(ctx, a, e) < 0)
		return -1;
	return action_num(a, "hang") || action_num(a, "backlog")
		       ? cluster_can(ctx->cluster, &ctx->topology->nodes[0], CAN_PAUSE, e)
		       : 0;
}

static const struct action_row restart_application_row = {
	.type.name = "restart-application",
	.type.traits = ACTION_RESTARTS_APPLICATION,
	.type.order = 345,
	.type.fields = restart_application_fields,
	.type.is_chain = true,
	.type.sentence =
		{"the application[except: except {except}] killed[hang: after Kafka hung for {hang},][backlog: within a backlog,] and started again",
		 "приложение[except:, кроме {except}]: принудительное завершение[hang: после зависания Kafka на {hang}][backlog: при разборе очереди] и запуск"},
	.help = "kill the scenario's programs and the services that are clients, and start them again",
	.example = "restart-application: {hang: 2s}",
	.needs = "a capture, or a workload with `program` or `service`",
	.proven = "each of them has ended, and runs again",
	.undone = "services are started again, and brokers resumed",
	.fits = restart_application_fits,
	.bounds = restart_application_bounds,
	.possible = restart_application_possible,
	.has_subject = restart_application_has_subject,
	.on_cluster = restart_application,
};
ACTION_REGISTER(restart_application_row)
