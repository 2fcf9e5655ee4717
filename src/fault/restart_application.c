/* restart-application: kills the user's programs and the services that are clients of Kafka, and starts them again. */
#include "admin/group_eviction.h"
#include "base/mem.h"
#include "fault/chain.h"
#include "fault/undo.h"
#include "model/plan/program.h"
#include "model/run/watched.h"

/* About the time until Docker confirms a kill; it is part of `hang`. */
#define DOCKER_KILL_NS (200 * NS_PER_MS)
#define EVICT_NS       (5 * NS_PER_S)

static const struct field restart_application_fields[] = {
	{"hang", FIELD_DURATION, 0, NULL, NULL,
	 "time for which all running brokers are paused before the kill; they resume before the start"},
	{"evict", FIELD_BOOL, 0, "false", NULL,
	 "remove the killed members from their consumer groups, so that these do not wait for the session timeout; needs a capture"},
	{"except", FIELD_TEXT, 0, NULL, NULL,
	 "services and programs that are left alone, separated by commas"},
	ACTION_AT,
	FIELD_END,
};

static const struct bound restart_application_bounds[] = {
	{"hang", 10 * NS_PER_MS, NS_PER_HOUR, "10ms to 1h"},
	ACTION_BOUNDS,
};

/* ---- what is killed ---- */

struct application_parts {
	struct text_list services, programs;
};

static void application_parts_release(struct application_parts *p)
{
	text_list_release(&p->services);
	text_list_release(&p->programs);
}

/* A workload that is a service stands for that service. */
static struct text_list application_exceptions(const struct plan *plan,
					       const struct action_plan *a)
{
	char *text = xstrdup(params_text(&a->params, "except", "")), *rest = NULL;
	struct text_list names = {0};

	for (char *name = strtok_r(text, ", ", &rest); name;
	     name = strtok_r(NULL, ", ", &rest)) {
		const struct workload_plan *w = plan_program(plan, name);

		text_list_add(&names, w && program_is_service(w) ? w->target : name);
	}
	free(text);
	return names;
}

/* Services that have ended stay down: one that sets something up must not run twice. */
static int application_list_services(const struct action_ctx *ctx,
				     const struct text_list *except,
				     struct text_list *out, struct err *e)
{
	struct ids all = {0};
	int rc = 0;

	if (ctx->client_services)
		ctx->client_services(ctx->arg, &all);
	for (size_t i = 0; i < ctx->topology->n_aux_services; i++)
		if (plan_service(ctx->plan, ctx->topology->aux_services[i].name))
			ids_add_once(&all, ctx->topology->aux_services[i].id);
	for (size_t i = 0; rc == 0 && i < all.len; i++) {
		const struct node *n = topology_any_by_id(ctx->topology, all.id[i]);
		bool runs = false;

		if (!text_list_has(except, n->name))
			rc = node_process_runs(ctx->cluster, n, &runs, e);
		if (runs)
			text_list_add(out, n->name);
	}
	ids_release(&all);
	return rc;
}

static int application_find_parts(const struct action_ctx *ctx,
				  const struct action_plan *a,
				  struct application_parts *out, struct err *e)
{
	struct text_list except = application_exceptions(ctx->plan, a);
	int rc = application_list_services(ctx, &except, &out->services, e);

	for (size_t i = 0; ctx->running_members && i < ctx->plan->n_programs; i++) {
		const struct workload_plan *w = &ctx->plan->programs[i];

		if (!program_is_service(w) && !text_list_has(&except, w->name) &&
		    ctx->running_members(ctx->arg, w->name) > 0)
			text_list_add(&out->programs, w->name);
	}
	text_list_release(&except);
	if (rc == 0 && !out->services.len && !out->programs.len)
		return err_set(
			e, CODE_NO_EFFECT,
			"no program or service of the application is known to be a running client");
	return rc;
}

static struct ids application_running_brokers(const struct action_ctx *ctx)
{
	struct ids brokers = {0};

	for (size_t i = 0; i < ctx->topology->len; i++) {
		const struct node *n = &ctx->topology->nodes[i];
		struct err unknown = {0}; /* then the step that needs the node fails */
		struct node_state s;

		if (n->roles & ROLE_BROKER &&
		    (cluster_inspect(ctx->cluster, n, &s, &unknown) < 0 ||
		     s.state == PROCESS_RUNNING))
			ids_add(&brokers, n->id);
	}
	return brokers;
}

/* ---- evict ---- */

static bool application_has_client(const struct application_parts *p,
				   const struct live_client *c)
{
	return (c->service && text_list_has(&p->services, c->service)) ||
	       (c->program && text_list_has(&p->programs, c->program));
}

/* The client ids in the group that only killed clients have. */
static struct text_list application_dead_ids(const struct application_parts *p,
					     const struct live_traffic *t,
					     const char *group)
{
	struct text_list killed = {0}, alive = {0}, dead = {0};

	for (size_t i = 0; i < t->n_clients; i++) {
		const struct live_client *c = &t->clients[i];

		if (text_list_has(&c->groups, group))
			text_list_add(application_has_client(p, c) ? &killed : &alive,
				      c->client_id ? c->client_id : "");
	}
	for (size_t i = 0; i < killed.len; i++)
		if (!text_list_has(&alive, killed.items[i]))
			text_list_add(&dead, killed.items[i]);
	text_list_release(&killed);
	text_list_release(&alive);
	return dead;
}

static struct text_list application_killed_groups(const struct plan *plan,
						  const struct application_parts *p,
						  const struct live_traffic *t)
{
	struct text_list groups = {0};

	for (size_t i = 0; i < t->n_clients; i++) {
		const struct text_list *own = &t->clients[i].groups;

		if (!application_has_client(p, &t->clients[i]))
			continue;
		for (size_t k = 0; k < own->len; k++)
			if (!plan_owns_group(plan, own->items[k]) &&
			    !text_list_has(&groups, own->items[k]))
				text_list_add(&groups, own->items[k]);
	}
	return groups;
}

static void application_evict(const struct action_ctx *ctx,
			      const struct application_parts *p, struct strbuf *text)
{
	struct live_traffic t = action_copy_traffic(ctx);
	struct text_list names = application_killed_groups(ctx->plan, p, &t);
	struct group_eviction *groups = xcalloc(names.len + 1, sizeof(*groups));
	struct ids brokers = application_running_brokers(ctx);

	for (size_t i = 0; i < names.len; i++) {
		groups[i].group = names.items[i];
		groups[i].client_ids = application_dead_ids(p, &t, names.items[i]);
	}
	admin_evict_members(ctx->cluster, &brokers, groups, names.len, EVICT_NS);
	for (size_t i = 0; i < names.len; i++) {
		char *name = watched_shown_name(names.items[i]);

		strbuf_addf(text, "; group %s: %zu member%s removed%s", name,
			    groups[i].removed, groups[i].removed == 1 ? "" : "s",
			    groups[i].is_done ? "" : ", timed out");
		free(name);
		text_list_release(&groups[i].client_ids);
	}
	free(groups);
	ids_release(&brokers);
	text_list_release(&names);
	live_traffic_release(&t);
}

/* ---- the steps; one that fails does not keep the others from running ---- */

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

static void application_append_names(const struct text_list *names, struct strbuf *out)
{
	for (size_t i = 0; i < names->len; i++)
		strbuf_addf(out, "%s%s", out->len ? ", " : "", names->items[i]);
}

static int application_change_services(struct chain *s, const char *kind,
				       const struct application_parts *p, struct err *e)
{
	struct strbuf names = STRBUF_INIT;
	int rc = 0;

	application_append_names(&p->services, &names);
	if (names.len)
		rc = application_step(s, kind, "target", strbuf_text(&names), e);
	strbuf_release(&names);
	return rc;
}

static int application_change_programs(struct chain *s, const char *kind,
				       const struct application_parts *p, struct err *e)
{
	for (size_t i = 0; i < p->programs.len; i++)
		if (application_step(s, kind, "workload", p->programs.items[i], e) < 0)
			return -1;
	return 0;
}

/* Programs first: they end at once, and so have no time to crash for want of a service. */
static int application_kill(struct chain *s, const struct application_parts *p,
			    struct err *e)
{
	if (application_change_programs(s, "kill-client", p, e) < 0)
		return -1;
	return application_change_services(s, "kill", p, e);
}

static int application_kill_in_hang(struct chain *s, const struct application_parts *p,
				    int64_t hang_ns, struct err *e)
{
	struct ids brokers = application_running_brokers(s->ctx);
	int64_t kill_ns = clock_now(s->ctx->clock) + hang_ns;
	struct strbuf nodes = STRBUF_INIT;
	int rc;

	for (size_t i = 0; i < brokers.len; i++)
		strbuf_addf(&nodes, "%snode %d", i ? ", " : "", (int)brokers.id[i]);
	if (p->services.len && hang_ns >= 4 * DOCKER_KILL_NS)
		kill_ns -= DOCKER_KILL_NS;
	rc = brokers.len ? application_step(s, "pause", "target", strbuf_text(&nodes), e)
			 : err_set(e, CODE_NO_EFFECT, "no effect: no broker is running");
	if (rc == 0)
		rc = action_sleep(s->ctx, kill_ns, e);
	if (rc == 0)
		rc = application_kill(s, p, e);
	if (rc == 0)
		rc = application_step(s, "unpause", "target", strbuf_text(&nodes), e);
	strbuf_release(&nodes);
	ids_release(&brokers);
	return rc;
}

static int restart_application(struct action_ctx *ctx, const struct action_plan *a,
			       UNUSED struct action_result *r, struct strbuf *text,
			       struct err *e)
{
	int64_t hang_ns = action_num(a, "hang");
	struct application_parts p = {0};
	struct chain s;
	int rc = chain_begin(&s, ctx, e);

	if (rc == 0)
		rc = application_find_parts(ctx, a, &p, e);
	application_append_names(&p.services, text);
	application_append_names(&p.programs, text);
	if (rc == 0)
		rc = hang_ns ? application_kill_in_hang(&s, &p, hang_ns, e)
			     : application_kill(&s, &p, e);
	/* After a failed kill, a member may be alive. */
	if (rc == 0 && !s.failed && action_num(a, "evict"))
		application_evict(ctx, &p, text);
	if (rc == 0)
		rc = application_change_services(&s, "start", &p, e);
	if (rc == 0)
		rc = application_change_programs(&s, "start-client", &p, e);
	if (rc == 0)
		rc = chain_end(&s, e);
	chain_release(&s);
	application_parts_release(&p);
	return rc;
}

/* ---- checks ---- */

static int restart_application_has_subject(struct action_ctx *ctx,
					   const struct action_plan *a, struct err *e)
{
	struct application_parts p = {0};
	int rc = application_find_parts(ctx, a, &p, e);

	application_parts_release(&p);
	return rc;
}

static int restart_application_possible(struct action_ctx *ctx,
					const struct action_plan *a, struct err *e)
{
	struct text_list except = application_exceptions(ctx->plan, a);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < except.len; i++)
		if (!plan_program(ctx->plan, except.items[i]) &&
		    !topology_any_by_name(ctx->topology, except.items[i]))
			rc = err_set(e, CODE_NAME_UNKNOWN,
				     "'except': no service or program is called '%s'",
				     except.items[i]);
	text_list_release(&except);
	if (rc == 0 && action_num(a, "hang"))
		rc = cluster_can(ctx->cluster, &ctx->topology->nodes[0], CAN_PAUSE, e);
	return rc;
}

static int restart_application_fits(const struct plan *plan, const struct action_plan *a,
				    struct err *e)
{
	if (action_num(a, "evict") && !plan->capture)
		return err_set(
			e, CODE_ACTION_VALUE,
			"'evict' needs 'capture: true', which finds the application's groups");
	if (plan->capture || plan->n_programs)
		return 0;
	return err_set(
		e, CODE_ACTION_VALUE,
		"the application is not known: set 'capture: true', or add a workload with 'program' or 'service'");
}

static const struct action_row restart_application_row = {
	.type.name = "restart-application",
	.type.traits = ACTION_RESTARTS_APPLICATION,
	.type.order = 345,
	.type.fields = restart_application_fields,
	.type.is_chain = true,
	.type.sentence =
		{"the application[except: except {except}] killed[hang: after Kafka hung for {hang},] and started again",
		 "приложение[except:, кроме {except}]: принудительное завершение[hang: после зависания Kafka на {hang}] и запуск"},
	.help = "kill the running programs of the scenario and the services that the capture has seen as clients, and start them again",
	.example = "restart-application: {hang: 2s}",
	.needs = "a capture, or a workload with `program` or `service`",
	.proven = "each of them has ended, and runs again",
	.undone =
		"services are started again, and brokers resumed, if the action was interrupted",
	.fits = restart_application_fits,
	.bounds = restart_application_bounds,
	.possible = restart_application_possible,
	.has_subject = restart_application_has_subject,
	.on_cluster = restart_application,
};
ACTION_REGISTER(restart_application_row)
