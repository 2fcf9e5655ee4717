/*
 * expire-sessions: freezes the readers until Kafka has removed them from their groups, as a long garbage collection or a
 * starved container does. Their next commit is then refused.
 */
#include "application/fault/reading_parts.h"
#include "model/run/watched.h"

/* Records arrive meanwhile, so a reader wakes up with work in hand that it can no longer commit. */
constexpr int64_t EXPIRY_LEAST_NS = 2 * NS_PER_S;
/* For members that cannot be removed: longer than the default session of each client library. */
constexpr int64_t EXPIRY_MOST_NS = 50 * NS_PER_S;
constexpr int64_t EXPIRY_LOOK_NS = 100 * NS_PER_MS;

static const struct field expire_sessions_fields[] = {
	APPLICATION_EXCEPT,
	ACTION_AT,
	FIELD_END,
};

/* Not the group of Connect's workers, which commits nothing. The caller releases the list. */
static struct text_list readers_committing_groups(const struct reading_parts *all)
{
	struct text_list groups = {0};

	for (size_t i = 0; i < all->len; i++)
		for (size_t k = 0; k < all->at[i].n_partitions; k++)
			text_list_add_once(&groups, all->at[i].partitions[k].of.group);
	return groups;
}

/* A reader that assigns its partitions itself commits without a session. */
static int group_count_members(const struct view *v, const char *name)
{
	const struct watched_group *g = watched_group(v->watched, name);

	return g ? g->members : 0;
}

/* The first group that has all the members of before; nullptr: each has lost one. */
static const char *readers_find_whole_group(const struct reading_parts *all,
					    const struct text_list *groups)
{
	SCOPED(view_release) struct view now = {0};

	all->ctx->copy_view(all->ctx->arg, &now);
	for (size_t i = 0; i < groups->len; i++) {
		const int before = group_count_members(&all->view, groups->items[i]);

		if (before > 0 && group_count_members(&now, groups->items[i]) >= before)
			return groups->items[i];
	}
	return nullptr;
}

/* Sets `out_whole` to a group that has not lost a member in time, or to nullptr. */
[[nodiscard]] static int readers_await_expiry(const struct reading_parts *all,
					      const struct text_list *groups,
					      const char **out_whole, struct err *e)
{
	const struct action_ctx *ctx = all->ctx;
	const int64_t until_ns = clock_now(ctx->clock) + EXPIRY_MOST_NS;

	if (action_sleep(ctx, clock_now(ctx->clock) + EXPIRY_LEAST_NS, e) < 0)
		return -1;
	while ((*out_whole = readers_find_whole_group(all, groups)) &&
	       clock_now(ctx->clock) < until_ns)
		if (action_sleep(ctx, clock_now(ctx->clock) + EXPIRY_LOOK_NS, e) < 0)
			return -1;
	return 0;
}

static int expire_sessions(struct action_ctx *ctx, const struct action_plan *a,
			   UNUSED struct action_result *r, struct strbuf *text,
			   struct err *e)
{
	SCOPED(chain_release) struct chain s = {0};
	SCOPED(reading_parts_release) struct reading_parts all = {0};
	SCOPED(application_parts_release) struct application_parts readers = {0};
	SCOPED(text_list_release) struct text_list groups = {0};
	const char *whole = nullptr;

	if (chain_begin(&s, ctx, e) < 0 || reading_parts_find(ctx, a, &all, e) < 0)
		return -1;
	groups = readers_committing_groups(&all);
	readers = reading_parts_together(&all);
	application_append_names(&readers.services, text);
	application_append_names(&readers.programs, text);

	if (application_change(&s, "pause-client", "pause", &readers, e) < 0)
		return -1;
	/* This is what the coordinator does at the end of the session, and saves the wait for it. */
	if (!s.failed)
		application_evict_from(ctx, &readers, &groups, text);
	if ((!s.failed && readers_await_expiry(&all, &groups, &whole, e) < 0) ||
	    application_change(&s, "start-client", "unpause", &readers, e) < 0)
		return -1;
	if (!whole)
		return chain_end(&s, e);

	SCOPED(text_free) char *name = watched_shown_name(whole);

	return err_set(e, CODE_NO_EFFECT, "no effect: no session of group %s has expired",
		       name);
}

/* ---- checks ---- */

static int expire_sessions_possible(struct action_ctx *ctx, const struct action_plan *a,
				    struct err *e)
{
	if (application_check_exceptions(ctx, a, e) < 0)
		return -1;
	return cluster_can(ctx->cluster, &ctx->topology->nodes[0], CAN_PAUSE, e);
}

static int expire_sessions_has_subject(struct action_ctx *ctx,
				       const struct action_plan *a, struct err *e)
{
	SCOPED(reading_parts_release) struct reading_parts all = {0};
	SCOPED(text_list_release) struct text_list groups = {0};

	if (reading_parts_find(ctx, a, &all, e) < 0)
		return -1;
	groups = readers_committing_groups(&all);
	for (size_t i = 0; i < groups.len; i++)
		if (group_count_members(&all.view, groups.items[i]) > 0)
			return 0;
	return err_set(e, CODE_NO_EFFECT, "no reader is a member of a group");
}

static const struct action_row expire_sessions_row = {
	.type.name = "expire-sessions",
	.type.traits = ACTION_PAUSES_APPLICATION,
	.type.order = 344,
	.type.fields = expire_sessions_fields,
	.type.is_chain = true,
	.type.sentence =
		{"the readers[except: except {except}] frozen until their sessions expired",
		 "читатели[except:, кроме {except},] заморожены до истечения их сессий"},
	.help = "freeze the readers until their groups have removed them",
	.example = "expire-sessions",
	.needs = "a capture, and `watch: all`",
	.proven = "their sessions expired",
	.undone = "they are resumed",
	.fits = reading_parts_fit,
	.possible = expire_sessions_possible,
	.has_subject = expire_sessions_has_subject,
	.on_cluster = expire_sessions,
};
ACTION_REGISTER(expire_sessions_row)
