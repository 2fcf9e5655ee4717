/* restart-application: kills the user's programs and the services that are clients of Kafka, and starts them again. */
#include "base/mem.h"
#include "fault/chain.h"
#include "model/plan/program.h"

static const struct field restart_application_fields[] = {ACTION_AT, FIELD_END};

static int application_step(struct chain *s, const char *kind, const char *key,
			    const char *value, struct err *e)
{
	struct action_plan step = {.kind = xstrdup(kind)};
	int rc;

	params_set(&step.params, key, value, 0);
	rc = s->schedule.ops->run(s, &step, e);
	schedule_step_release(&step);
	return rc < 0 ? -1 : 0;
}

/* Services that have ended stay down: one that sets something up must not run twice. */
static int application_list_services(struct chain *s, struct strbuf *names, struct err *e)
{
	struct action_ctx *ctx = s->ctx;
	struct ids all = {0};
	int rc = 0;

	if (ctx->client_services)
		ctx->client_services(ctx->arg, &all);
	for (size_t i = 0; i < ctx->topology->n_aux_services; i++)
		if (plan_service(ctx->plan, ctx->topology->aux_services[i].name))
			ids_add_once(&all, ctx->topology->aux_services[i].id);
	for (size_t i = 0; rc >= 0 && i < all.len; i++) {
		rc = s->schedule.ops->is_down(s, all.id[i], e);
		if (rc == 0)
			strbuf_addf(names, "%s%s", names->len ? ", " : "",
				    topology_name(ctx->topology, all.id[i]));
	}
	ids_release(&all);
	return rc < 0 ? -1 : 0;
}

static int application_restart_programs(struct chain *s, struct strbuf *text,
					struct err *e)
{
	const struct action_ctx *ctx = s->ctx;

	for (size_t i = 0; i < ctx->plan->n_programs; i++) {
		const char *name = ctx->plan->programs[i].name;

		if (!ctx->running_members || ctx->running_members(ctx->arg, name) == 0)
			continue;
		if (application_step(s, "kill-client", "workload", name, e) < 0 ||
		    application_step(s, "start-client", "workload", name, e) < 0)
			return -1;
		strbuf_addf(text, "%s%s", text->len ? ", " : "", name);
	}
	return 0;
}

static int restart_application(struct action_ctx *ctx, UNUSED const struct action_plan *a,
			       UNUSED struct action_result *r, struct strbuf *text,
			       struct err *e)
{
	struct chain s;
	int rc = chain_begin(&s, ctx, e);

	if (rc == 0)
		rc = application_list_services(&s, text, e);
	if (rc == 0 && text->len)
		rc = application_step(&s, "kill", "target", strbuf_text(text), e);
	if (rc == 0 && text->len)
		rc = application_step(&s, "start", "target", strbuf_text(text), e);
	if (rc == 0)
		rc = application_restart_programs(&s, text, e);
	if (rc == 0 && !text->len)
		rc = err_set(
			e, CODE_NO_EFFECT,
			"no effect: no program runs, and no service that the capture has seen as a client");
	if (rc == 0)
		rc = chain_end(&s, e);
	chain_release(&s);
	return rc;
}

static int restart_application_fits(const struct plan *plan,
				    UNUSED const struct action_plan *a, struct err *e)
{
	if (plan->capture || plan->n_programs)
		return 0;
	return err_set(
		e, CODE_ACTION_VALUE,
		"the application is not known: set 'capture: true', or add a workload with 'program' or 'service'");
}

static const struct action_row restart_application_row = {
	.type.name = "restart-application",
	.type.order = 345,
	.type.fields = restart_application_fields,
	.type.is_chain = true,
	.type.sentence = {"the application killed and started again",
			  "приложение: принудительное завершение и запуск"},
	.help = "kill the running programs of the scenario and the services that the capture has seen as clients, and start them again",
	.needs = "a capture, or a workload with `program` or `service`",
	.proven = "each of them has ended, and runs again",
	.undone = "services are started again if the action was interrupted",
	.fits = restart_application_fits,
	.on_cluster = restart_application,
};
ACTION_REGISTER(restart_application_row)
