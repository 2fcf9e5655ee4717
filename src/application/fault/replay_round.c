#include "application/fault/replay_round.h"

#include "model/run/client_habits.h"
#include "model/run/watched.h"

#define REPLAY_JOIN_NS (75 * NS_PER_S)
/* More than two intervals of automatic commits. */
#define REPLAY_SILENCE_NS (2 * AUTO_COMMIT_NS + 2 * NS_PER_S)
/* A reader may commit before it has done the work, and an outbox passes records on a moment later. */
#define REPLAY_CALM_NS NS_PER_S
#define REPLAY_LOOK_NS (100 * NS_PER_MS)

/* ---- stopping and starting ---- */

static bool replay_service_has_ended(const struct action_ctx *ctx, const char *name,
				     bool counts_restarts)
{
	struct node_state s;

	return cluster_inspect(ctx->cluster, topology_any_by_name(ctx->topology, name),
			       &s, &(struct err){0}) == 0 &&
	       (s.state == PROCESS_EXITED || (counts_restarts && s.restart_count > 0));
}

/* Docker counts restarts from the last start by hand. The caller releases the result. */
static struct application_parts replay_living(const struct action_ctx *ctx,
					      const struct application_parts *all,
					      bool counts_restarts)
{
	struct application_parts living = {0};

	for (size_t i = 0; i < all->services.len; i++)
		if (!replay_service_has_ended(ctx, all->services.items[i],
					      counts_restarts))
			text_list_add(&living.services, all->services.items[i]);
	for (size_t i = 0; i < all->programs.len; i++)
		if (ctx->running_members(ctx->arg, all->programs.items[i]) > 0)
			text_list_add(&living.programs, all->programs.items[i]);
	return living;
}

static bool replay_part_has_ended(const struct action_ctx *ctx,
				  const struct application_parts *p)
{
	struct application_parts living = replay_living(ctx, p, true);
	bool has = living.services.len + living.programs.len <
		   p->services.len + p->programs.len;

	application_parts_release(&living);
	return has;
}

static int replay_stop(struct replay_state *r, const struct application_parts *p,
		       struct err *e)
{
	struct application_parts living = replay_living(r->chain.ctx, p, false);
	struct strbuf unused = STRBUF_INIT;
	int rc = application_change(&r->chain, "kill-client", "kill", &living, e);

	if (rc == 0 && !r->chain.failed)
		application_evict(r->chain.ctx, p, &unused);
	strbuf_release(&unused);
	application_parts_release(&living);
	return rc;
}

static void replay_set_back(struct replay_state *r, size_t i, int64_t records)
{
	struct reading_part *p = &r->readers.at[i];
	struct replayed_reader *x = &r->states[i];
	bool is_noted = reading_part_note_commits(&r->readers, p);

	*x = (struct replayed_reader){REPLAY_UNDER_WAY,
				      .started_ns = clock_now(r->chain.ctx->clock),
				      .moved_ns = NEVER};
	if (is_noted && (!records || reading_part_set_back(&r->readers, p, records))) {
		(void)reading_part_progress(&r->readers, p, &x->records);
		x->behind = x->records;
		return;
	}
	x->outcome = REPLAY_REFUSED;
	if (is_noted)
		(void)reading_part_set_back(&r->readers, p, 0);
}

static int replay_restart(struct replay_state *r, int64_t records, struct err *e)
{
	struct application_parts chosen = {0};
	int rc;

	for (size_t i = 0; i < r->readers.len; i++)
		if (r->states[i].outcome == REPLAY_UNDER_WAY)
			application_parts_add(&chosen, &r->readers.at[i].parts);
	rc = replay_stop(r, &chosen, e);
	for (size_t i = 0; rc == 0 && i < r->readers.len; i++)
		if (r->states[i].outcome == REPLAY_UNDER_WAY)
			replay_set_back(r, i, records);
	if (rc == 0)
		rc = application_start(&r->chain, &chosen, e);
	application_parts_release(&chosen);
	return rc;
}

/* The rest of the run must not meet a reader that is stuck on the repeated records. */
static int replay_restore(struct replay_state *r, size_t i, struct err *e)
{
	const struct reading_part *p = &r->readers.at[i];

	if (replay_stop(r, &p->parts, e) < 0)
		return -1;
	(void)reading_part_set_back(&r->readers, p, 0);
	return application_start(&r->chain, &p->parts, e);
}

/* ---- waiting ---- */

static enum replay_outcome replay_review(struct replay_state *r, size_t i)
{
	const struct reading_part *p = &r->readers.at[i];
	struct replayed_reader *x = &r->states[i];
	int64_t now_ns = clock_now(r->chain.ctx->clock), before = x->behind;
	/* The observer may still show the members that were killed. */
	bool has_joined = now_ns > x->started_ns + NS_PER_S &&
			  reading_part_has_joined(&r->readers, p);

	if (replay_part_has_ended(r->chain.ctx, &p->parts))
		return REPLAY_ENDED;
	(void)reading_part_progress(&r->readers, p, &x->behind);
	if (!x->behind && (x->records || has_joined))
		return REPLAY_CAUGHT_UP;
	if (x->behind != before || (has_joined && x->moved_ns == NEVER))
		x->moved_ns = now_ns;
	if (x->moved_ns == NEVER ? now_ns - x->started_ns > REPLAY_JOIN_NS
				 : now_ns - x->moved_ns > REPLAY_SILENCE_NS)
		return REPLAY_NOT_COMMITTED;
	return REPLAY_UNDER_WAY;
}

static int replay_await_readers(struct replay_state *r, struct err *e)
{
	for (bool is_under_way = true; is_under_way;) {
		if (action_sleep(r->chain.ctx,
				 clock_now(r->chain.ctx->clock) + REPLAY_LOOK_NS, e) < 0)
			return -1;
		is_under_way = false;
		for (size_t i = 0; i < r->readers.len; i++)
			if (r->states[i].outcome == REPLAY_UNDER_WAY) {
				r->states[i].outcome = replay_review(r, i);
				is_under_way |= r->states[i].outcome == REPLAY_UNDER_WAY;
			}
	}
	return 0;
}

static int64_t replay_lag(const struct replay_state *r)
{
	struct view now;
	int64_t lag = 0;

	r->chain.ctx->copy_view(r->chain.ctx->arg, &now);
	watched_find_low_commits(now.watched, clock_now(r->chain.ctx->clock));
	for (size_t i = 0; i < r->readers.len; i++)
		for (size_t k = 0; r->states[i].outcome <= REPLAY_CAUGHT_UP &&
				   k < r->readers.at[i].groups.len;
		     k++) {
			const struct watched_group *g = watched_group(
				now.watched, r->readers.at[i].groups.items[k]);

			lag += g && watched_group_commits(g) ? watched_lag(g, now.watched)
							     : 0;
		}
	view_release(&now);
	return lag;
}

/* What the readers have passed on has to reach the stores of other readers. */
static int replay_await_calm(struct replay_state *r, int64_t earliest_ns, struct err *e)
{
	const struct clock *clock = r->chain.ctx->clock;
	int64_t calm_ns = clock_now(clock) + REPLAY_CALM_NS,
		until_ns = clock_now(clock) + REPLAY_SILENCE_NS;

	while (clock_now(clock) < earliest_ns ||
	       (clock_now(clock) < calm_ns && clock_now(clock) < until_ns)) {
		if (replay_lag(r) > 0)
			calm_ns = clock_now(clock) + REPLAY_CALM_NS;
		if (action_sleep(r->chain.ctx, clock_now(clock) + REPLAY_LOOK_NS, e) < 0)
			return -1;
	}
	return 0;
}

static struct content_changes replay_compare(struct replay_state *r)
{
	struct store_contents after = store_contents_read(r->chain.ctx);
	struct content_changes changes = store_contents_compare(&r->contents, &after);

	for (size_t i = 0; i < after.len; i++)
		r->has_lost_store |= r->contents.of[i].is_read && !after.of[i].is_read;
	store_contents_release(&r->contents);
	r->contents = after;
	return changes;
}

static void replay_count_records(const struct replay_state *r,
				 const struct watched *before, struct round_result *out)
{
	SCOPED(view_release) struct view now;

	r->chain.ctx->copy_view(r->chain.ctx->arg, &now);
	for (size_t i = 0; now.watched && i < now.watched->n_topics; i++) {
		const struct watched_topic *t = &now.watched->topics[i];
		const int64_t n = t->n_readers
					  ? t->written - watched_written(before, t->name)
					  : 0;
		bool is_foreign = true;

		for (size_t k = 0; k < r->readers.len; k++)
			is_foreign &= !text_list_has(&r->readers.at[k].topics_written,
						     t->name);
		out->records += n;
		out->foreign_records += is_foreign ? n : 0;
	}
}

int replay_round(struct replay_state *r, int64_t records, int64_t least_ns,
		 struct round_result *out, struct err *e)
{
	const int64_t began_ns = clock_now(r->chain.ctx->clock);
	SCOPED(view_release) struct view before;

	r->chain.ctx->copy_view(r->chain.ctx->arg, &before);
	*out = (struct round_result){};
	if (replay_restart(r, records, e) < 0 || replay_await_readers(r, e) < 0)
		return -1;
	for (size_t i = 0; i < r->readers.len; i++)
		if (r->states[i].outcome >= REPLAY_NOT_COMMITTED &&
		    replay_restore(r, i, e) < 0)
			return -1;
	if (replay_await_calm(r, began_ns + least_ns, e) < 0)
		return -1;
	out->changes = replay_compare(r);
	out->lasted_ns = clock_now(r->chain.ctx->clock) - began_ns;
	replay_count_records(r, before.watched, out);
	return 0;
}
