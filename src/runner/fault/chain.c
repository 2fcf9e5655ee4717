#include "runner/fault/chain.h"

#include "base/log.h"
#include "base/mem.h"
#include "runner/fault/known_faults.h"
#include "runner/selector/condition.h"

static void chain_effect_release(struct chain_effect *l)
{
	ids_release(&l->nodes);
	free(l->numbers);
}

void chain_release(struct chain *s)
{
	for (size_t i = 0; i < s->n_effects; i++)
		chain_effect_release(&s->effects[i]);
	free(s->effects);
}

/* Removes reverted effects, because a long storm has many faults. */
static void chain_drop_reverted(struct chain *s)
{
	size_t kept = 0;

	for (size_t i = 0; i < s->n_effects; i++)
		if (journal_any_pending(s->ctx->journal, s->effects[i].numbers,
					s->effects[i].n))
			s->effects[kept++] = s->effects[i];
		else
			chain_effect_release(&s->effects[i]);
	s->n_effects = kept;
}

static void chain_append_effect(struct chain *s, const struct action_result *r)
{
	struct chain_effect *l;

	chain_drop_reverted(s);
	if (!r->n_numbers || !s->at_once)
		return;
	l = GROW(s->effects, s->n_effects);
	*l = (struct chain_effect){
		.numbers = xmemdup(r->numbers, r->n_numbers * sizeof(*r->numbers)),
		.n = r->n_numbers};
	ids_copy(&l->nodes, &r->nodes);
}

static bool chain_owns_undo_entry(const struct chain *s, int64_t number)
{
	for (size_t i = 0; i < s->n_effects; i++)
		for (size_t k = 0; k < s->effects[i].n; k++)
			if (s->effects[i].numbers[k] == number)
				return true;
	return false;
}

/* Appends the affected nodes. For faults of other actions, these are the nodes in the journal. For faults of
 * this chain, they are the selected nodes only, because a network partition has journal entries on both
 * sides. */
static void chain_append_affected(void *arg, struct ids *out)
{
	struct chain *s = arg;
	struct undo_entries pending;

	journal_list(s->ctx->journal, UNDO_NONE, JOURNAL_ANY_NODE, &pending);
	for (size_t i = 0; i < pending.len; i++)
		if (pending.item[i].node != NO_NODE &&
		    !chain_owns_undo_entry(s, pending.item[i].number))
			ids_add_once(out, pending.item[i].node);
	undo_entries_release(&pending);
	chain_drop_reverted(s);
	for (size_t i = 0; i < s->n_effects; i++)
		ids_merge(out, &s->effects[i].nodes);
}

/* Makes the context of an inner action from that of the outer one. */
static void chain_init_action(struct chain *s, struct action_ctx *ctx, struct rng *rng)
{
	char actor[32];

	(void)snprintf(actor, sizeof(actor), "inner %zu", s->run);
	rng_init(rng, s->schedule.seed, actor);
	*ctx = *s->ctx;
	ctx->rng = rng;
	ctx->action = atomic_fetch_add(ctx->next_action, 1);
	ctx->may_skip = s->may_skip;
	ctx->at_once = s->at_once;
	ctx->affected = chain_append_affected;
	ctx->affected_arg = s;
}

/* ---- struct schedule_ops; `arg` is the chain ---- */

static int chain_run(void *arg, const struct action_plan *a, struct err *e)
{
	struct chain *s = arg;
	struct action_result r;
	struct action_ctx ctx;
	struct rng rng;
	struct err why = {0};
	int rc;

	chain_init_action(s, &ctx, &rng);
	rc = action_run(action_find(a->kind), &ctx, a, &r, &why);
	chain_append_effect(s, &r);
	action_result_release(&r);
	s->run++;
	if (rc > 0) {
		s->skipped++;
		log_debug("fault", "'%s' skipped: %s", a->kind, why.msg);
	}
	if (job_cancelled(s->ctx))
		return err_set(e, CODE_INTERRUPTED, "interrupted");
	if (rc < 0 && s->failed++ == 0) {
		s->first = why;
		(void)err_wrap(&s->first, "%s", a->kind);
	}
	return rc < 0;
}

static int64_t chain_now(void *arg)
{
	return clock_now(((struct chain *)arg)->ctx->clock);
}

static int chain_sleep_until(void *arg, int64_t at_ns, struct err *e)
{
	return action_sleep(((struct chain *)arg)->ctx, at_ns, e);
}

/* The caller releases `view`. */
static struct condition_world chain_world(const struct chain *s, struct view *view)
{
	const struct action_ctx *ctx = s->ctx;

	action_view(ctx, view);
	return (struct condition_world){.topology = ctx->topology,
					.plan = ctx->is_single ? NULL : ctx->plan,
					.may_have_no_topics = ctx->is_single,
					.view = view,
					.absent = cluster_absent_nodes(ctx->cluster),
					.now_ns = clock_now(ctx->clock)};
}

static bool chain_holds(void *arg, const char *kind, const char *want,
			struct strbuf *seen)
{
	struct chain *s = arg;
	bool is_first = !s->has_looked;

	s->has_looked = true;
	if (condition_is_told_by(kind, TOLD_BY_CONTROLLER))
		return condition_reassignments_are_done(s->ctx->cluster, seen);
	if (!condition_is_told_by(kind, TOLD_BY_VIEW))
		return s->ctx->load_holds(s->ctx->arg, kind, want, is_first, seen);

	SCOPED(view_release) struct view view = {};
	struct condition_world w = chain_world(s, &view);

	return condition_holds(kind, want, &w, seen);
}

static bool chain_is_back(void *arg, int32_t node, struct strbuf *seen)
{
	SCOPED(view_release) struct view view = {0};
	struct condition_world w = chain_world(arg, &view);

	return condition_node_is_back(node, &w, seen);
}

static bool chain_is_spared(void *arg, int32_t node, struct strbuf *seen)
{
	SCOPED(view_release) struct view view = {0};
	struct condition_world w = chain_world(arg, &view);

	return condition_quorum_spares(node, &w, seen);
}

static bool chain_is_futile(void *arg, const char *kind, const char *want,
			    struct strbuf *why)
{
	const struct action_ctx *ctx = ((struct chain *)arg)->ctx;
	SCOPED(view_release) struct view view = {};

	if (kind && !condition_needs_all_nodes(kind, want))
		return false;
	action_view(ctx, &view);
	return view_has_ended_node(&view, ctx->cluster, ctx->journal, why);
}

static int chain_is_down(void *arg, int32_t id, struct err *e)
{
	const struct action_ctx *ctx = ((struct chain *)arg)->ctx;
	const struct node *node = topology_any_by_id(ctx->topology, id);
	struct node_state s;

	if (cluster_inspect(ctx->cluster, node, &s, e) < 0)
		return -1;
	if (!s.exists)
		return err_set(e, CODE_CONTAINER_GONE, "%s is gone",
			       node_title(node).text);
	return s.state == PROCESS_EXITED;
}

static int chain_controller(void *arg, int32_t *out, struct err *e)
{
	return action_find_controller(((struct chain *)arg)->ctx, out, e);
}

/* ---- the outer action ---- */

void chain_init(struct chain *s, struct action_ctx *ctx)
{
	static const struct schedule_ops ops = {.now = chain_now,
						.sleep_until = chain_sleep_until,
						.holds = chain_holds,
						.is_back = chain_is_back,
						.is_spared = chain_is_spared,
						.is_futile = chain_is_futile,
						.run = chain_run,
						.is_down = chain_is_down,
						.controller = chain_controller};

	*s = (struct chain){
		.ctx = ctx,
		.schedule = {.ops = &ops, .arg = s, .topology = ctx->topology}};
}

int chain_begin(struct chain *s, struct action_ctx *ctx, struct err *e)
{
	chain_init(s, ctx);
	if (!ctx->next_action)
		return err_set(e, CODE_NESTING,
			       "an action made of other actions cannot be run here");
	s->schedule.seed = rng_next(ctx->rng);
	return 0;
}

int chain_end(const struct chain *s, struct err *e)
{
	if (s->failed == 0)
		return 0;
	*e = s->first;
	return err_wrap(e, "%zu of %zu failed", s->failed, s->run);
}

int chain_possible(struct action_ctx *ctx, const struct action_plan *a, struct err *e)
{
	const char *kind = schedule_awaited(a);
	bool needs_load = condition_is_told_by(kind, TOLD_BY_LOAD) ||
			  condition_is_told_by(kind, TOLD_BY_OFFSETS);

	if (needs_load && !ctx->load_holds)
		return err_set(
			e, CODE_NESTING,
			"only a run has the clients to wait for '%s'; put this action into a scenario",
			kind);
	for (size_t i = 0; i < a->n_inner; i++) {
		if (action_possible(ctx, &a->inner[i], e) < 0)
			return err_wrap(e, "'%s' in '%s'", a->inner[i].kind, a->kind);
	}
	return 0;
}
