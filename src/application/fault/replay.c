/*
 * replay: delivers the last records to the readers again, and records what that changes in the stores.
 *
 * The first round is for all readers, and usually the only one. A change in it proves nothing yet: a reader may have done work
 * that it had skipped, or writes at each start, or a job runs by itself. So a round without repeated records follows, and then one
 * for each reader, which also shows whose change it is. Rules: docs/reference/check.md.
 */
#include "application/fault/replay_round.h"
#include "base/mem.h"
#include "runner/fault/stored.h"

static const struct field replay_fields[] = {
	{"records", FIELD_INT, 0, "10", NULL, "by how many each partition is set back"},
	APPLICATION_EXCEPT,
	ACTION_AT,
	FIELD_END,
};

static const struct bound replay_bounds[] = {
	{"records", 1, 10000, "1 to 10000"},
	ACTION_BOUNDS,
};

struct replay_trial {
	struct replay_state replay;
	int64_t records;
	/* in the first round; without repeated records; and in the round of each reader */
	struct round_result first, idle, *own;
	/* by reader, in the first round */
	struct replayed_reader *outcomes;
};

/* A few rows that change anyway, as at each start, do not explain many more. New records may change a few in any round. */
static bool replay_is_suspect(const struct replay_trial *t, size_t store,
			      const struct table_change *c)
{
	size_t anyway = content_changed_rows(&t->idle.changes, store, c);

	return !c->is_bookkeeping &&
	       ((!anyway && !t->idle.records) || c->rows > 3 * anyway + 2);
}

/* Has the round without a replay shown what would have changed anyway in this one? */
static bool replay_is_comparable(const struct replay_trial *t,
				 const struct round_result *own)
{
	return own->foreign_records <= 2 * t->idle.foreign_records &&
	       (!t->idle.records || own->lasted_ns <= 2 * t->idle.lasted_ns);
}

static bool replay_has_suspect(const struct replay_trial *t)
{
	for (size_t i = 0; i < t->first.changes.len; i++)
		for (size_t k = 0; k < t->first.changes.of[i].len; k++)
			if (replay_is_suspect(t, i, &t->first.changes.of[i].at[k]))
				return true;
	return false;
}

/* ---- the rounds ---- */

/* `only`: the index of a reader; SIZE_MAX: all that caught up in the first round. */
static void replay_choose(struct replay_trial *t, size_t only)
{
	for (size_t i = 0; i < t->replay.readers.len; i++)
		t->replay.states[i].outcome =
			t->outcomes[i].outcome == REPLAY_CAUGHT_UP &&
					(only == SIZE_MAX || only == i)
				? REPLAY_UNDER_WAY
				: REPLAY_LEFT_ALONE;
}

static int replay_run_rounds(struct replay_trial *t, struct err *e)
{
	struct replay_state *r = &t->replay;

	for (size_t i = 0; i < r->readers.len; i++)
		r->states[i].outcome = r->readers.at[i].is_transactional
					       ? REPLAY_LEFT_ALONE
					       : REPLAY_UNDER_WAY;
	if (replay_round(r, t->records, 0, &t->first, e) < 0)
		return -1;
	memcpy(t->outcomes, r->states, r->readers.len * sizeof(*r->states));
	replay_choose(t, SIZE_MAX);
	if (replay_has_suspect(t) &&
	    replay_round(r, 0, t->first.lasted_ns, &t->idle, e) < 0)
		return -1;
	for (size_t i = 0; i < r->readers.len && replay_has_suspect(t); i++) {
		replay_choose(t, i);
		if (t->outcomes[i].outcome == REPLAY_CAUGHT_UP &&
		    replay_round(r, t->records, 0, &t->own[i], e) < 0)
			return -1;
	}
	return 0;
}

/* ---- the results ---- */

/* The records that it passes on again may change the table through a later reader, whose own round then does so, too. */
static bool replay_blames(const struct replay_trial *t, size_t reader, size_t store,
			  const struct table_change *c)
{
	const struct reading_parts *all = &t->replay.readers;

	for (size_t i = 0; i < all->len; i++)
		if (reading_part_feeds(&all->at[reader], &all->at[i]) &&
		    !reading_part_feeds(&all->at[i], &all->at[reader]) &&
		    content_changed_rows(&t->own[i].changes, store, c))
			return false;
	return replay_is_suspect(t, store, c) &&
	       replay_is_comparable(t, &t->own[reader]) &&
	       content_changed_rows(&t->first.changes, store, c);
}

static void replay_note_changes(const struct replay_trial *t, size_t reader)
{
	const struct action_ctx *ctx = t->replay.chain.ctx;

	for (size_t i = 0; i < t->own[reader].changes.len; i++)
		for (size_t k = 0; k < t->own[reader].changes.of[i].len; k++) {
			const struct table_change *c =
				&t->own[reader].changes.of[i].at[k];
			char rows[24];

			(void)snprintf(rows, sizeof(rows), "%zu", c->rows);
			if (replay_blames(t, reader, i, c))
				action_note(ctx, FACT(REPLAY_CHANGED,
						      t->replay.readers.at[reader].name,
						      rows, c->table,
						      ctx->topology->aux_services[i].name,
						      c->before, c->after));
		}
}

static void replay_note_reader(const struct replay_trial *t, size_t reader)
{
	static const char *const whys[] = {[REPLAY_LEFT_ALONE] = "transactions",
					   [REPLAY_REFUSED] = "refused",
					   [REPLAY_NOT_COMMITTED] = "uncommitted",
					   [REPLAY_CAUGHT_UP] = "unread"};
	const struct action_ctx *ctx = t->replay.chain.ctx;
	const struct reading_part *p = &t->replay.readers.at[reader];
	const struct replayed_reader *x = &t->outcomes[reader];
	char records[24];

	(void)snprintf(records, sizeof(records), "%lld", (long long)x->records);
	if (x->outcome == REPLAY_ENDED)
		action_note(ctx, FACT(REPLAY_ENDED, p->name));
	else if (x->outcome == REPLAY_CAUGHT_UP && !t->replay.has_lost_store)
		application_note_each(ctx, &p->parts, FACT_REPLAYED, records);
	else
		application_note_each(ctx, &p->parts, FACT_NOT_REPLAYED,
				      whys[x->outcome]);
	replay_note_changes(t, reader);
}

/* NULL: a reader has changed it. */
static const char *replay_why_left_out(const struct replay_trial *t, size_t store,
				       const struct table_change *c)
{
	if (!replay_is_suspect(t, store, c))
		return c->is_bookkeeping ? "trail" : "restless";

	const char *why = "once";

	for (size_t i = 0; i < t->replay.readers.len; i++) {
		struct table_change own = *c;

		own.rows = content_changed_rows(&t->own[i].changes, store, c);
		if (own.rows && replay_blames(t, i, store, &own))
			return nullptr;
		why = own.rows ? "restless" : why;
	}
	return why;
}

static void replay_note_left_out(const struct replay_trial *t, size_t store)
{
	const struct action_ctx *ctx = t->replay.chain.ctx;
	const struct text_list *large = &t->replay.contents.of[store].snapshot.large;

	for (size_t i = 0; i < t->first.changes.of[store].len; i++) {
		const struct table_change *c = &t->first.changes.of[store].at[i];

		if (replay_why_left_out(t, store, c))
			action_note(ctx, FACT(TABLE_NOT_COMPARED, c->table,
					      replay_why_left_out(t, store, c)));
	}
	for (size_t i = 0; i < large->len; i++)
		action_note(ctx, FACT(TABLE_NOT_COMPARED, large->items[i], "large"));
}

/* ---- the action ---- */

static int replay_try(struct replay_trial *t, struct strbuf *text, struct err *e)
{
	struct replay_state *r = &t->replay;
	const char *obstacle = r->chain.ctx->is_drained ? "unread" : "busy";

	if (r->chain.ctx->is_drained)
		r->contents = store_contents_read(r->chain.ctx);
	for (size_t i = 0; i < r->contents.len; i++)
		obstacle = r->contents.of[i].is_read ? NULL : obstacle;
	if (obstacle) {
		for (size_t i = 0; i < r->readers.len; i++)
			application_note_each(r->chain.ctx, &r->readers.at[i].parts,
					      FACT_NOT_REPLAYED, obstacle);
		strbuf_addstr(text, r->chain.ctx->is_drained
					    ? "nothing, because no store could be read"
					    : "nothing, because work was left");
		return 0;
	}
	if (replay_run_rounds(t, e) < 0)
		return -1;
	for (size_t i = 0; i < r->readers.len; i++) {
		replay_note_reader(t, i);
		strbuf_addf(text, "%s%s: %lld records", i ? ", " : "",
			    r->readers.at[i].name, (long long)t->outcomes[i].records);
	}
	for (size_t i = 0; i < t->first.changes.len; i++)
		replay_note_left_out(t, i);
	return chain_end(&r->chain, e);
}

static int replay_action(struct action_ctx *ctx, const struct action_plan *a,
			 UNUSED struct action_result *result, struct strbuf *text,
			 struct err *e)
{
	struct replay_trial t = {.records = action_num(a, "records")};
	struct replay_state *r = &t.replay;
	int rc = chain_begin(&r->chain, ctx, e) < 0
			 ? -1
			 : reading_parts_find(ctx, a, &r->readers, e);

	r->states = xcalloc(r->readers.len + 1, sizeof(*r->states));
	t.outcomes = xcalloc(r->readers.len + 1, sizeof(*t.outcomes));
	t.own = xcalloc(r->readers.len + 1, sizeof(*t.own));
	if (rc == 0)
		rc = replay_try(&t, text, e);
	for (size_t i = 0; i < r->readers.len; i++)
		content_changes_release(&t.own[i].changes);
	content_changes_release(&t.first.changes);
	content_changes_release(&t.idle.changes);
	store_contents_release(&r->contents);
	reading_parts_release(&r->readers);
	chain_release(&r->chain);
	free(t.own);
	free(t.outcomes);
	free(r->states);
	return rc;
}

/* ---- checks ---- */

/* A reader that is not idempotent damages its data for good. */
static int replay_possible(struct action_ctx *ctx, const struct action_plan *a,
			   struct err *e)
{
	const struct topology *t = ctx->topology;

	if (stored_check_irreversible(ctx->cluster, "a replay cannot be taken back", e) <
	    0)
		return -1;
	for (size_t i = 0; i < t->n_aux_services; i++)
		if (service_may_have_results(ctx, &t->aux_services[i]) &&
		    cluster_data_owner(ctx->cluster, &t->aux_services[i]) !=
			    DATA_OF_KCHAOS)
			return err_set(
				e, CODE_USERS_DATA,
				"%s works on your own data, and a replay cannot be taken back",
				t->aux_services[i].name);
	return application_check_exceptions(ctx, a, e);
}

static int replay_has_subject(struct action_ctx *ctx, const struct action_plan *a,
			      struct err *e)
{
	struct reading_parts readers;
	int rc = reading_parts_find(ctx, a, &readers, e);
	bool has_any = false;

	for (size_t i = 0; i < readers.len; i++)
		has_any |= !readers.at[i].is_transactional;
	reading_parts_release(&readers);
	return rc < 0 || has_any
		       ? rc
		       : err_set(e, CODE_NO_EFFECT,
				 "all readers use transactions or Kafka Streams");
}

static const struct action_row replay_row = {
	.type.name = "replay",
	.type.traits = ACTION_RESTARTS_APPLICATION | ACTION_REPLAYS,
	.type.order = 348,
	.type.fields = replay_fields,
	.type.is_chain = true,
	.type.sentence =
		{"a replay of the last records[except:, except to {except}]",
		 "повторная доставка последних записей[except:, кроме {except}]"},
	.help = "pause the requests, set the readers' offsets back, and compare the stores",
	.example = "replay",
	.needs = "a capture, and `watch: all`",
	.proven = "the readers have committed the records again",
	.undone = "services are started again",
	.fits = reading_parts_fit,
	.bounds = replay_bounds,
	.possible = replay_possible,
	.has_subject = replay_has_subject,
	.on_cluster = replay_action,
};
ACTION_REGISTER(replay_row)
