/* stop-client, kill-client, pause-client, slow-client, start-client, scale-group: failures of clients. */
#include "base/format.h"
#include "base/mem.h"
#include "base/str.h"
#include "model/plan/client_kind.h"
#include "runner/fault/job.h"

/* The key of the workload's name. */
#define WORKLOAD_KEY "workload"

#define CLIENT_WORKLOAD                                                                        \
	{                                                                                      \
		WORKLOAD_KEY, FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,                          \
			"name of the workload: a producer, a consumer, a program or a service" \
	}
#define CLIENT_MEMBER                                                                                \
	{                                                                                            \
		"member", FIELD_INT, 0, NULL, NULL,                                                  \
			"number of the client within the workload, from 0; default: all its clients" \
	}

static const struct field end_fields[] = {
	CLIENT_WORKLOAD, CLIENT_MEMBER, ACTION_FOR, ACTION_AT, FIELD_END,
};

static const struct field start_client_fields[] = {
	CLIENT_WORKLOAD,
	CLIENT_MEMBER,
	ACTION_AT,
	FIELD_END,
};

static const struct field slow_client_fields[] = {
	{WORKLOAD_KEY, FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,
	 "name of the consuming workload"},
	{"each_record", FIELD_DURATION, FIELD_REQUIRED, NULL, NULL,
	 "time for which a member works on each record before it polls again"},
	CLIENT_MEMBER,
	ACTION_FOR,
	ACTION_AT,
	FIELD_END,
};

static const struct field scale_fields[] = {
	{WORKLOAD_KEY, FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,
	 "name of the workload that reads as a consumer group"},
	{"members", FIELD_INT, FIELD_REQUIRED, NULL, NULL,
	 "number of running members from now on, at most one per partition"},
	{"for", FIELD_DURATION, 0, NULL, NULL,
	 "time until the group has its previous size again; default: it keeps the new one"},
	ACTION_AT,
	FIELD_END,
};

static const struct bound client_bounds[] = {
	{"member", 0, 1000, "0 or more"},
	{"members", 1, 1000, "1 or more"},
	{EACH_RECORD_BOUND},
	ACTION_BOUNDS,
};

/* ---- checks when the scenario is read ---- */

static const struct workload_plan *client_workload(const struct plan *plan,
						   const struct action_plan *a,
						   struct err *e)
{
	const char *name = action_text(a, WORKLOAD_KEY);
	const struct workload_plan *w = plan_program(plan, name)
						? plan_program(plan, name)
						: plan_workload(plan, name);
	const char *near = str_nearest(name, plan->programs, plan->n_programs,
				       sizeof(*plan->programs));

	if (!near)
		near = str_nearest(name, plan->workloads, plan->n_workloads,
				   sizeof(*plan->workloads));
	if (!w)
		err_set(e, CODE_NAME_UNKNOWN, "no workload is called '%s'%s%s%s", name,
			near ? " (did you mean '" : "", near ? near : "",
			near ? "'?)" : "");
	else if (client_kind_of(w)->refuses_change)
		err_set(e, CODE_ACTION_VALUE, "workload '%s' %s", name,
			client_kind_of(w)->refuses_change);
	else
		return w;
	return NULL;
}

static int client_most_members(const struct plan *plan, const struct workload_plan *w)
{
	return w->kind == WORKLOAD_CONSUME ? plan_most_members(plan, w) : 1;
}

static int client_fits(const struct plan *plan, const struct action_plan *a,
		       struct err *e)
{
	const struct workload_plan *w = client_workload(plan, a, e);
	int64_t member = action_num(a, "member");

	if (!w)
		return -1;
	if (client_kind_of(w)->refuses_pause &&
	    action_type_find(a->kind)->clients == CLIENT_PAUSED)
		return err_set(e, CODE_ACTION_VALUE, "workload '%s' %s", w->name,
			       client_kind_of(w)->refuses_pause);
	if (member < client_most_members(plan, w))
		return 0;
	return err_set(e, CODE_ACTION_VALUE,
		       "workload '%s' has no client %lld; they are numbered from 0 to %d",
		       w->name, (long long)member, client_most_members(plan, w) - 1);
}

static int slow_client_fits(const struct plan *plan, const struct action_plan *a,
			    struct err *e)
{
	const struct workload_plan *w = client_workload(plan, a, e);

	if (!w)
		return -1;
	if (w->kind != WORKLOAD_CONSUME)
		return err_set(
			e, CODE_ACTION_VALUE,
			"workload '%s' has no 'consume', so it cannot be slowed; pause-client lets it hang",
			w->name);
	if (client_kind_of(w)->refuses_slowing)
		return err_set(e, CODE_ACTION_VALUE, "workload '%s' %s", w->name,
			       client_kind_of(w)->refuses_slowing);
	if (action_num(a, "each_record") <= w->each_record_ns)
		return err_set(
			e, CODE_ACTION_VALUE,
			"workload '%s' takes %s for each record anyway: 'each_record' must be longer",
			w->name, DURATION_TEXT(w->each_record_ns));
	return client_fits(plan, a, e);
}

static int scale_fits(const struct plan *plan, const struct action_plan *a, struct err *e)
{
	const struct workload_plan *w = client_workload(plan, a, e);
	int64_t members = action_num(a, "members");

	if (!w)
		return -1;
	if (!w->group)
		return err_set(e, CODE_ACTION_VALUE,
			       "workload '%s' is no consumer group: it has no 'group'",
			       w->name);
	if (!topic_lacks_partition(plan_topic(plan, w->topic), members - 1))
		return 0;
	return err_set(
		e, CODE_ACTION_VALUE,
		"%lld members cannot share the %d partitions of '%s'; a partition goes to one member only, so more members need more partitions",
		(long long)members, plan_topic(plan, w->topic)->partitions, w->topic);
}

/* ---- the actions ---- */

static int change_clients(struct action_ctx *ctx, const struct client_change *change,
			  struct action_result *r, struct strbuf *text, struct err *e)
{
	int rc;

	if (!ctx->change_clients)
		return err_set(e, CODE_NO_EFFECT, "no effect: there is no load");
	rc = ctx->change_clients(ctx->arg, change, text, &r->effective_ns, e);
	r->reverts_clients = text->len > 0; /* also if some changed before the failure */
	if (rc == 0 && !text->len)
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: the clients of '%s' are in this state already",
			     change->workload);
	return rc;
}

static int client_action(struct action_ctx *ctx, const struct action_plan *a,
			 struct action_result *r, struct strbuf *text, struct err *e)
{
	struct client_change change = {
		.workload = action_text(a, WORKLOAD_KEY),
		.member = (int)action_num_or(a, "member", ALL_MEMBERS),
		.want = action_type_find(a->kind)->clients};

	r->clients = change;
	r->clients.want = CLIENT_RUNNING;
	change.changed = &r->effect;
	return change_clients(ctx, &change, r, text, e);
}

static int slow_client_action(struct action_ctx *ctx, const struct action_plan *a,
			      struct action_result *r, struct strbuf *text, struct err *e)
{
	struct client_change change = {
		.workload = action_text(a, WORKLOAD_KEY),
		.member = (int)action_num_or(a, "member", ALL_MEMBERS),
		.each_record_ns = action_num(a, "each_record")};

	r->clients = change;
	r->clients.ends_slowing = true;
	return change_clients(ctx, &change, r, text, e);
}

static int scale_group_action(struct action_ctx *ctx, const struct action_plan *a,
			      struct action_result *r, struct strbuf *text, struct err *e)
{
	struct client_change change = {.workload = action_text(a, WORKLOAD_KEY),
				       .running = (int)action_num(a, "members")};

	r->clients = change;
	r->clients.running = ctx->running_members
				     ? ctx->running_members(ctx->arg, change.workload)
				     : 0;
	if (r->clients.running == 0)
		r->clients.want = CLIENT_STOPPED;
	return change_clients(ctx, &change, r, text, e);
}

/* What the actions on single clients have in common. */
#define CLIENT_ROW                                                  \
	.needs = "a producer or consumer", .bounds = client_bounds, \
	.shorthand = WORKLOAD_KEY, .fits = client_fits, .on_cluster = client_action
#define CLIENT_END_ROW                                                                 \
	.proven = "the client has ended; the report names the partitions that it had", \
	.undone = "the client is started again", .type.lasts = true,                   \
	.type.fields = end_fields, CLIENT_ROW

static const struct action_row stop_client_row = {
	.type.name = "stop-client",
	.type.traits = ACTION_IS_ORDERLY | ACTION_STOPS_CLIENTS,
	.type.clients = CLIENT_STOPPED,
	.type.order = 300,
	.type.sentence = {"client[member: {member}] of {workload} stopped",
			  "{workload}: клиент[member: {member}] остановлен"},
	.help = "shut down clients of a workload gracefully: a consumer commits and leaves its group, a producer waits for its acknowledgements",
	.example = "stop-client: {workload: ledger, member: 0}",
	CLIENT_END_ROW,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(stop_client_row)

static const struct action_row kill_client_row = {
	.type.name = "kill-client",
	.type.traits = ACTION_STOPS_CLIENTS,
	.type.clients = CLIENT_KILLED,
	.type.order = 310,
	.type.sentence = {"client[member: {member}] of {workload} killed",
			  "{workload}: клиент[member: {member}] принудительно завершён"},
	.help = "end clients of a workload as by a crash: no commit, no leave of the group, unsent records are dropped",
	.example = "kill-client: {workload: ledger, member: 0}",
	CLIENT_END_ROW,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(kill_client_row)

static const struct action_row pause_client_row = {
	.type.name = "pause-client",
	.type.traits = ACTION_STOPS_CLIENTS,
	.type.clients = CLIENT_PAUSED,
	.type.order = 320,
	.type.fields = end_fields,
	.type.lasts = true,
	.type.sentence = {"client[member: {member}] of {workload} paused",
			  "{workload}: клиент[member: {member}] приостановлен"},
	.help = "let the application of a client hang: it neither polls nor sends, but heartbeats continue; with 'client: java', the whole process is frozen, heartbeats included",
	.example = "pause-client: {workload: ledger, for: 20s}",
	.proven = "the client has stopped to poll and to send",
	.undone = "the application continues",
	CLIENT_ROW,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(pause_client_row)

static const struct action_row slow_client_row = {
	.type.name = "slow-client",
	.type.traits = ACTION_SLOWS_CLIENTS,
	.type.order = 325,
	.type.fields = slow_client_fields,
	.type.lasts = true,
	.type.sentence =
		{"[member:client {member} of ]{workload} slowed to {each_record} for each record",
		 "{workload}: клиент[member: {member}] замедлен до {each_record} на запись"},
	.help = "let consumers take longer for each record, as when the system behind them is slow; heartbeats continue",
	.example = "slow-client: {workload: ledger, each_record: 50ms}",
	.needs = "a consuming workload of librdkafka",
	.proven =
		"the clients have the new time, which applies from their next record on",
	.undone = "the clients take their previous time for each record",
	.bounds = client_bounds,
	.fits = slow_client_fits,
	.on_cluster = slow_client_action,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(slow_client_row)

static const struct action_row start_client_row = {
	.type.name = "start-client",
	.type.traits = ACTION_IS_HARMLESS | ACTION_IS_ORDERLY | ACTION_STARTS_CLIENTS,
	.type.clients = CLIENT_RUNNING,
	.type.order = 330,
	.type.fields = start_client_fields,
	.type.sentence = {"client[member: {member}] of {workload} started",
			  "{workload}: клиент[member: {member}] запущен"},
	.help = "start stopped and killed clients and those with `started: false`, and resume paused ones",
	.example = "start-client: ledger",
	.proven = "the client exists; the report names the partitions that it gets",
	CLIENT_ROW,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(start_client_row)

static const struct action_row scale_group_row = {
	.type.name = "scale-group",
	.type.traits = ACTION_IS_ORDERLY | ACTION_SCALES_GROUP,
	.type.order = 340,
	.type.fields = scale_fields,
	.type.lasts = true,
	.type.sentence = {"number of members of {workload} set to {members}",
			  "{workload}: участников группы теперь {members}"},
	.help = "change the number of running members of a consumer group",
	.example = "scale-group: {workload: ledger, members: 3}",
	.needs = "a consuming workload with a group",
	.proven = "the new members exist, or the others have left the group",
	.undone = "the group gets its previous number of members",
	.bounds = client_bounds,
	.fits = scale_fits,
	.on_cluster = scale_group_action,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(scale_group_row)
