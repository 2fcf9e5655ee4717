#include "application/fault/application_parts.h"

#include "base/mem.h"
#include "model/plan/program.h"
#include "model/run/watched.h"
#include "runner/admin/group_eviction.h"
#include "runner/fault/undo.h"

#define EVICT_NS (5 * NS_PER_S)

void application_parts_add(struct application_parts *to,
			   const struct application_parts *more)
{
	text_list_copy(&to->services, &more->services);
	text_list_copy(&to->programs, &more->programs);
	to->has_all_programs |= more->has_all_programs;
}

void application_note_each(const struct action_ctx *ctx,
			   const struct application_parts *p, enum fact_id fact,
			   const char *value)
{
	for (size_t i = 0; i < p->services.len; i++)
		action_note(ctx,
			    fact_new(fact, (const char *const[]){p->services.items[i],
								 value, NULL}));
	for (size_t i = 0; i < p->programs.len; i++)
		action_note(ctx,
			    fact_new(fact, (const char *const[]){p->programs.items[i],
								 value, NULL}));
}

void application_parts_release(struct application_parts *p)
{
	text_list_release(&p->services);
	text_list_release(&p->programs);
}

/* A workload that is a service stands for that service. */
static struct text_list application_names(const struct plan *plan,
					  const struct action_plan *a, const char *key)
{
	char *text = xstrdup(params_text(&a->params, key, "")), *rest = NULL;
	struct text_list names = {0};

	for (char *name = strtok_r(text, ", ", &rest); name;
	     name = strtok_r(NULL, ", ", &rest)) {
		const struct workload_plan *w = plan_program(plan, name);

		text_list_add(&names, w && program_is_service(w) ? w->target : name);
	}
	free(text);
	return names;
}

void traffic_list_services(const struct live_traffic *traffic, const struct topology *t,
			   struct ids *out)
{
	for (size_t i = 0; i < traffic->n_clients; i++) {
		const char *name = traffic->clients[i].service;
		const struct node *n = name ? topology_any_by_name(t, name) : nullptr;

		if (n && is_aux_service(n->id))
			ids_add_once(out, n->id);
	}
}

/* Services that have ended stay down: one that sets something up must not run twice. */
static int application_list_services(const struct action_ctx *ctx,
				     const struct action_plan *a,
				     const struct text_list *except,
				     struct text_list *out, struct err *e)
{
	SCOPED(text_list_release)
	struct text_list also = application_names(ctx->plan, a, "also");
	SCOPED(live_traffic_release)
	struct live_traffic traffic = action_copy_traffic(ctx);
	SCOPED(ids_release) struct ids all = {0};
	int rc = 0;

	traffic_list_services(&traffic, ctx->topology, &all);
	for (size_t i = 0; i < ctx->topology->n_aux_services; i++)
		if (plan_service(ctx->plan, ctx->topology->aux_services[i].name) ||
		    text_list_has(&also, ctx->topology->aux_services[i].name))
			ids_add_once(&all, ctx->topology->aux_services[i].id);
	for (size_t i = 0; rc == 0 && i < all.len; i++) {
		const struct node *n = topology_any_by_id(ctx->topology, all.id[i]);
		bool runs = false;

		if (!text_list_has(except, n->name))
			rc = node_process_runs(ctx->cluster, n, &runs, e);
		if (runs)
			text_list_add(out, n->name);
	}
	return rc;
}

int application_find_parts(const struct action_ctx *ctx, const struct action_plan *a,
			   struct application_parts *out, struct err *e)
{
	struct text_list except = application_names(ctx->plan, a, "except");
	int rc = application_list_services(ctx, a, &except, &out->services, e);

	out->has_all_programs = true;
	for (size_t i = 0; ctx->running_members && i < ctx->plan->n_programs; i++) {
		const struct workload_plan *w = &ctx->plan->programs[i];

		if (program_is_service(w) || ctx->running_members(ctx->arg, w->name) <= 0)
			continue;
		if (text_list_has(&except, w->name))
			out->has_all_programs = false;
		else
			text_list_add(&out->programs, w->name);
	}
	text_list_release(&except);
	if (rc == 0 && !out->services.len && !out->programs.len)
		return err_set(
			e, CODE_NO_EFFECT,
			"no program or service of the application is known to be a running client");
	return rc;
}

struct ids application_running_brokers(const struct action_ctx *ctx)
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

static bool traffic_knows_programs(const struct live_traffic *t)
{
	for (size_t i = 0; i < t->n_clients; i++)
		if (t->clients[i].program)
			return true;
	return false;
}

/* Where the system does not tell programs apart, all of them together are the clients of this machine. */
bool application_has_client(const struct application_parts *p,
			    const struct live_traffic *t, const struct live_client *c)
{
	if (c->service)
		return text_list_has(&p->services, c->service);
	if (c->program)
		return text_list_has(&p->programs, c->program);
	return p->programs.len && p->has_all_programs && !traffic_knows_programs(t);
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
			text_list_add(application_has_client(p, t, c) ? &killed : &alive,
				      c->client_id ? c->client_id : "");
	}
	for (size_t i = 0; i < killed.len; i++)
		if (!text_list_has(&alive, killed.items[i]))
			text_list_add(&dead, killed.items[i]);
	text_list_release(&killed);
	text_list_release(&alive);
	return dead;
}

struct text_list application_groups(const struct plan *plan,
				    const struct application_parts *p,
				    const struct live_traffic *t)
{
	struct text_list groups = {0};

	for (size_t i = 0; i < t->n_clients; i++) {
		const struct text_list *own = &t->clients[i].groups;

		if (!application_has_client(p, t, &t->clients[i]))
			continue;
		for (size_t k = 0; k < own->len; k++)
			if (!plan_owns_group(plan, own->items[k]) &&
			    !text_list_has(&groups, own->items[k]))
				text_list_add(&groups, own->items[k]);
	}
	return groups;
}

void application_evict_from(const struct action_ctx *ctx,
			    const struct application_parts *p,
			    const struct text_list *names, struct strbuf *text)
{
	SCOPED(live_traffic_release) struct live_traffic t = action_copy_traffic(ctx);
	struct group_eviction *groups = xcalloc(names->len + 1, sizeof(*groups));
	SCOPED(ids_release) struct ids brokers = application_running_brokers(ctx);

	for (size_t i = 0; i < names->len; i++) {
		groups[i].group = names->items[i];
		groups[i].client_ids = application_dead_ids(p, &t, names->items[i]);
	}
	admin_evict_members(ctx->cluster, &brokers, groups, names->len, EVICT_NS);
	for (size_t i = 0; i < names->len; i++) {
		SCOPED(text_free) char *name = watched_shown_name(names->items[i]);

		strbuf_addf(text, "; group %s: %zu member%s removed%s", name,
			    groups[i].removed, groups[i].removed == 1 ? "" : "s",
			    groups[i].is_done ? "" : ", timed out");
		text_list_release(&groups[i].client_ids);
	}
	free(groups);
}

void application_evict(const struct action_ctx *ctx, const struct application_parts *p,
		       struct strbuf *text)
{
	SCOPED(live_traffic_release) struct live_traffic t = action_copy_traffic(ctx);
	SCOPED(text_list_release)
	struct text_list groups = application_groups(ctx->plan, p, &t);

	application_evict_from(ctx, p, &groups, text);
}

/* ---- the steps; one that fails does not keep the others from running ---- */

int application_step(struct chain *s, const char *kind, const char *key,
		     const char *value, struct err *e)
{
	SCOPED(schedule_step_release) struct action_plan step = {.kind = xstrdup(kind)};
	int rc;

	params_set(&step.params, key, value, 0);
	rc = s->schedule.ops->run(s, &step, e);
	return rc < 0 ? -1 : 0;
}

void application_append_names(const struct text_list *names, struct strbuf *out)
{
	for (size_t i = 0; i < names->len; i++)
		strbuf_addf(out, "%s%s", out->len ? ", " : "", names->items[i]);
}

static int application_change_services(struct chain *s, const char *kind,
				       const struct application_parts *p, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf names = STRBUF_INIT;
	int rc = 0;

	application_append_names(&p->services, &names);
	if (names.len)
		rc = application_step(s, kind, "target", strbuf_text(&names), e);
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

/* Programs first, so that they do not crash for want of a service. */
int application_change(struct chain *s, const char *of_program, const char *of_service,
		       const struct application_parts *p, struct err *e)
{
	if (application_change_programs(s, of_program, p, e) < 0)
		return -1;
	return application_change_services(s, of_service, p, e);
}

int application_start(struct chain *s, const struct application_parts *p, struct err *e)
{
	if (application_change_services(s, "start", p, e) < 0)
		return -1;
	return application_change_programs(s, "start-client", p, e);
}

int application_start_again(struct chain *s, const struct action_plan *a,
			    const struct application_parts *p, struct strbuf *text,
			    struct err *e)
{
	/* After a failed step, a member may be alive. */
	if (!s->failed && action_num(a, "evict"))
		application_evict(s->ctx, p, text);
	return application_start(s, p, e) < 0 ? -1 : chain_end(s, e);
}

/* ---- checks ---- */

int application_has_parts(struct action_ctx *ctx, const struct action_plan *a,
			  struct err *e)
{
	SCOPED(application_parts_release) struct application_parts p = {0};

	return application_find_parts(ctx, a, &p, e);
}

static int application_check_names(const struct action_ctx *ctx,
				   const struct action_plan *a, const char *key,
				   struct err *e)
{
	SCOPED(text_list_release)
	struct text_list names = application_names(ctx->plan, a, key);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < names.len; i++)
		if (!plan_program(ctx->plan, names.items[i]) &&
		    !topology_any_by_name(ctx->topology, names.items[i]))
			rc = err_set(e, CODE_NAME_UNKNOWN,
				     "'%s': no service or program is called '%s'", key,
				     names.items[i]);
	return rc;
}

int application_check_exceptions(struct action_ctx *ctx, const struct action_plan *a,
				 struct err *e)
{
	return application_check_names(ctx, a, "except", e) < 0
		       ? -1
		       : application_check_names(ctx, a, "also", e);
}

int application_is_known(const struct plan *plan, const struct action_plan *a,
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
