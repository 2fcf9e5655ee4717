/*
 * deploy: replaces the application under load, as a deployment does.
 *
 * A second instance of each reader joins its groups. Then all parts get SIGTERM, and the second instances take their
 * partitions over. These end, too, before the parts start again, so that the analysis sees an ordinary restart.
 */
#include "application/fault/application_parts.h"
#include "application/fault/second_instance.h"
#include "base/mem.h"
#include "model/run/watched.h"
#include "runner/admin/group_eviction.h"
#include "runner/fault/heal.h"
#include "runner/fault/undo.h"

#define DEPLOY_JOIN_NS (60 * NS_PER_S)
/* Two of the usual intervals of heartbeats, by which members learn of a rebalance. */
#define DEPLOY_TAKEOVER_NS (6 * NS_PER_S)
/* For how long both instances work. */
#define DEPLOY_OVERLAP_NS NS_PER_S
#define DEPLOY_LOOK_NS    (250 * NS_PER_MS)

static const struct field deploy_fields[] = {
	{"second_instance", FIELD_BOOL, 0, "true", NULL,
	 "first let a second container of each reading service join its groups"},
	APPLICATION_KEYS,
	ACTION_AT,
	FIELD_END,
};

struct group_census {
	/* in the groups of one service */
	int members;
	bool is_rebalancing;
};

struct deployed_reader {
	struct action_ctx *ctx;
	const struct node *service;
	struct text_list groups;
	struct group_census before;
	bool is_doubled, has_joined;
};

struct deployment {
	struct action_ctx *ctx;
	struct action_result *result;
	struct strbuf *text;
	struct application_parts parts;
	/* one for each service */
	struct deployed_reader *readers;
};

static struct group_census deploy_count_members(const struct deployed_reader *x)
{
	struct group_census c = {0};
	SCOPED(view_release) struct view v = {0};

	x->ctx->copy_view(x->ctx->arg, &v);
	for (size_t i = 0; i < x->groups.len; i++) {
		const struct watched_group *g = watched_group(v.watched,
							      x->groups.items[i]);

		c.members += g ? g->members : 0;
		c.is_rebalancing |= g && g->is_rebalancing;
	}
	return c;
}

static void deploy_note_single(const struct action_ctx *ctx, const char *name,
			       const char *why)
{
	action_note(ctx, FACT(NO_SECOND_INSTANCE, name, why));
}

static int deploy_sleep(const struct action_ctx *ctx, int64_t ns, struct err *e)
{
	return action_sleep(ctx, clock_now(ctx->clock) + ns, e);
}

/* ---- which services run twice ---- */

/* A URL or a command may list what one instance keeps in its memory or its files. */
static bool plan_may_read_instance(const struct plan *p, const char *service)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		for (size_t k = 0; k < p->workloads[i].n_arrives; k++) {
			const struct stage_plan *s = &p->workloads[i].arrives[k];

			if (s->kind == STAGE_URL ||
			    (s->kind == STAGE_COMMAND &&
			     (!s->service || strcmp(s->service, service) == 0)))
				return true;
		}
	return false;
}

/* With the same transactional.id or group.instance.id, the second one would fence the first. */
static const char *deploy_find_obstacle(const struct deployed_reader *x,
					const struct live_traffic *t)
{
	const char *why = second_instance_obstacle(x->ctx->cluster, x->service);
	struct ids brokers;

	if (why)
		return why;
	if (x->service->connect_port)
		return "Connect gives it no task of a worker that has just stopped";
	if (!x->before.members)
		return "no member of its groups is seen";
	if (plan_may_read_instance(x->ctx->plan, x->service->name))
		return "a URL or a command may show the results of only one instance";
	for (size_t i = 0; i < t->n_clients; i++)
		if (t->clients[i].is_transactional && t->clients[i].service &&
		    strcmp(t->clients[i].service, x->service->name) == 0)
			return "it would have the same transactional.id";
	brokers = application_running_brokers(x->ctx);
	for (size_t i = 0; i < x->groups.len && !why; i++)
		if (admin_group_may_be_static(x->ctx->cluster, &brokers,
					      x->groups.items[i]))
			why = "it would have the same group.instance.id";
	ids_release(&brokers);
	return why;
}

static int deploy_double(struct deployment *d, size_t i, const struct live_traffic *t,
			 struct err *e)
{
	const struct application_parts one = {
		.services = {&d->parts.services.items[i], 1}};
	struct deployed_reader *x = &d->readers[i];
	const char *why;

	*x = (struct deployed_reader){
		.ctx = d->ctx,
		.service = topology_any_by_name(d->ctx->topology, one.services.items[0]),
		.groups = application_groups(d->ctx->plan, &one, t)};
	if (!x->groups.len)
		return 0;
	x->before = deploy_count_members(x);
	why = deploy_find_obstacle(x, t);
	if (why) {
		deploy_note_single(d->ctx, x->service->name, why);
		return 0;
	}
	if (result_add_undo(d->result, d->ctx->journal, UNDO_SECOND_INSTANCE, x->service,
			    NULL, e) < 0)
		return -1;
	x->is_doubled = true;
	return second_instance_start(d->ctx->cluster, x->service, e);
}

/* ---- the steps ---- */

/* As with a group.id that is different in each instance. */
static bool deploy_has_new_group(const struct deployed_reader *x)
{
	char *name = x->service->name;
	SCOPED(live_traffic_release) struct live_traffic t = action_copy_traffic(x->ctx);
	SCOPED(text_list_release)
	struct text_list groups = application_groups(
		x->ctx->plan, &(struct application_parts){.services = {&name, 1}}, &t);

	return groups.len > x->groups.len;
}

static int deploy_await_join(struct deployed_reader *x, int64_t until_ns, struct err *e)
{
	while (x->is_doubled) {
		const struct group_census now = deploy_count_members(x);
		const char *why;
		bool first_runs;

		x->has_joined = now.members > x->before.members && !now.is_rebalancing;
		if (x->has_joined)
			break;
		if (node_process_runs(x->ctx->cluster, x->service, &first_runs, e) < 0)
			return -1;
		why = second_instance_failure((struct instance_wait){
			.has_second_ended = second_instance_has_ended(x->ctx->cluster,
								      x->service),
			.has_first_ended = !first_runs,
			.has_own_group = deploy_has_new_group(x) && !now.is_rebalancing,
			.is_overdue = clock_now(x->ctx->clock) > until_ns});
		if (why) {
			deploy_note_single(x->ctx, x->service->name, why);
			break;
		}
		if (deploy_sleep(x->ctx, DEPLOY_LOOK_NS, e) < 0)
			return -1;
	}
	return 0;
}

static int deploy_add_instances(struct deployment *d, const struct live_traffic *t,
				struct err *e)
{
	int64_t until_ns = clock_now(d->ctx->clock) + DEPLOY_JOIN_NS;
	bool has_any = false;

	for (size_t i = 0; i < d->parts.services.len; i++)
		if (deploy_double(d, i, t, e) < 0)
			return -1;
	for (size_t i = 0; i < d->parts.services.len; i++) {
		if (deploy_await_join(&d->readers[i], until_ns, e) < 0)
			return -1;
		if (d->readers[i].has_joined)
			strbuf_addf(d->text, "; a second instance of %s joined",
				    d->parts.services.items[i]);
		has_any |= d->readers[i].has_joined;
	}
	return has_any ? deploy_sleep(d->ctx, DEPLOY_OVERLAP_NS, e) : 0;
}

/* Programs stop one after the other, and a reader needs the load of the writers. */
static void deploy_put_readers_first(struct deployment *d, const struct live_traffic *t,
				     bool wants_second)
{
	char **names = d->parts.programs.items;

	for (size_t i = 0, n = 0; i < d->parts.programs.len; i++) {
		char *name = names[i];
		SCOPED(text_list_release)
		struct text_list groups = application_groups(
			d->ctx->plan, &(struct application_parts){.programs = {&name, 1}},
			t);

		if (groups.len) {
			names[i] = names[n];
			names[n++] = name;
			if (wants_second)
				deploy_note_single(d->ctx, name, "it is no container");
		}
	}
}

static void deploy_record_line(void *arg, int64_t wall_ns, bool is_stderr,
			       const char *text)
{
	const struct deployed_reader *x = arg;

	if (x->ctx->log_second_instance)
		x->ctx->log_second_instance(x->ctx->arg, x->service, wall_ns, is_stderr,
					    text);
}

static int deploy_end_instance(struct deployed_reader *x, int64_t until_ns, struct err *e)
{
	while (x->has_joined && clock_now(x->ctx->clock) < until_ns) {
		if (deploy_sleep(x->ctx, DEPLOY_LOOK_NS, e) < 0)
			return -1;
		if (!deploy_count_members(x).is_rebalancing)
			break;
	}
	if (x->has_joined && second_instance_has_ended(x->ctx->cluster, x->service))
		deploy_note_single(x->ctx, x->service->name, "it ended by itself");
	if (second_instance_stop(x->ctx->cluster, x->service,

				 (struct instance_output){deploy_record_line, x}, e) < 0)
		return -1;
	deploy_record_line(x, NEVER, false, NULL);
	return 0;
}

static int deploy_end_all(struct deployment *d, struct chain *s, struct err *e)
{
	int rc = application_change(s, "stop-client", "stop", &d->parts, e);
	int64_t until_ns = clock_now(d->ctx->clock) + DEPLOY_TAKEOVER_NS;

	for (size_t i = 0; rc == 0 && i < d->parts.services.len; i++)
		if (d->readers[i].is_doubled)
			rc = deploy_end_instance(&d->readers[i], until_ns, e);
	if (rc < 0 || !d->result->n_numbers)
		return rc;
	return heal_these(d->ctx->cluster, d->ctx->journal, d->result->numbers,
			  d->result->n_numbers, NULL, NULL, e) < 0
		       ? -1
		       : 0;
}

static int deploy_application(struct action_ctx *ctx, const struct action_plan *a,
			      struct action_result *r, struct strbuf *text, struct err *e)
{
	struct deployment d = {.ctx = ctx, .result = r, .text = text};
	SCOPED(live_traffic_release) struct live_traffic t = action_copy_traffic(ctx);
	bool wants_second = action_num(a, "second_instance");
	SCOPED(chain_release) struct chain s = {};
	int rc = chain_begin(&s, ctx, e);

	if (rc == 0)
		rc = application_find_parts(ctx, a, &d.parts, e);
	d.readers = xcalloc(d.parts.services.len + 1, sizeof(*d.readers));
	deploy_put_readers_first(&d, &t, wants_second);
	application_append_names(&d.parts.services, text);
	application_append_names(&d.parts.programs, text);
	if (rc == 0 && wants_second)
		rc = deploy_add_instances(&d, &t, e);
	if (rc == 0)
		rc = deploy_end_all(&d, &s, e);
	if (rc == 0)
		rc = application_start_again(&s, a, &d.parts, text, e);
	for (size_t i = 0; i < d.parts.services.len; i++)
		text_list_release(&d.readers[i].groups);
	free(d.readers);
	application_parts_release(&d.parts);
	return rc;
}

static int undo_second_instance(struct undo_job *job, struct err *e)
{
	int rc = job->node ? second_instance_remove(job->cluster, job->node, e)
			   : undo_damaged(job, e);

	if (rc > 0)
		undo_append_text(job, "no longer has a second instance");
	return rc < 0 ? -1 : 0;
}

static const struct action_row deploy_row = {
	.type.name = "deploy",
	.type.traits = ACTION_RESTARTS_APPLICATION | ACTION_DEPLOYS,
	.type.order = 346,
	.type.fields = deploy_fields,
	.type.is_chain = true,
	.type.sentence = {"the application[except: except {except}] deployed again",
			  "приложение[except:, кроме {except}]: повторное развёртывание"},
	.help = "stop the application with SIGTERM under load, and start it again",
	.example = "deploy: {second_instance: false}",
	.needs = "a capture, or a workload with `program` or `service`",
	.proven = "each program and client service has ended, and runs again",
	.undone = "second instances are removed, and services started again",
	.fits = application_is_known,
	.possible = application_check_exceptions,
	.has_subject = application_has_parts,
	.on_cluster = deploy_application,
};
ACTION_REGISTER(deploy_row)

REGISTER_ROW(undo_rows, UNDO_SECOND_INSTANCE, .revert = undo_second_instance)
