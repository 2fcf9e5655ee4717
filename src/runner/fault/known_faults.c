#include "runner/fault/known_faults.h"

#include "base/mem.h"
#include "base/secret.h"
#include "model/kafka/log_cause.h"
#include "model/run/view_answers.h"
#include "runner/fault/job.h"
#include "runner/selector/condition.h"

/* Longer than a missed query and the next answer take. */
#define WHOLE_WITHIN_NS (3 * NS_PER_S)
#define POLL_NS         (50 * NS_PER_MS)

/* A network fault, or a host that is away, also closes the way to a listener that is open. */
static bool node_is_closed(const struct view *v, const struct node_view *n,
			   enum side side, struct journal *j)
{
	return view_is_fresh(v, n, side) && n->refuses[side] &&
	       !n->host_is_unresponsive && !(j && journal_has(j, UNDO_NET, n->id, 0));
}

void view_add_known_faults(struct view *v, struct journal *j)
{
	for (struct node_view *n = v->nodes; v->is_live && n < v->nodes + v->len; n++) {
		enum side side = n->roles & ROLE_CONTROLLER &&
						 !n->is_hidden[SIDE_CONTROLLER]
					 ? SIDE_CONTROLLER
					 : SIDE_BROKER;

		if (view_responds(v, n->id, side) == TRUTH_YES)
			continue;
		n->is_known_down |= node_is_closed(v, n, side, j) ||
				    (j && (journal_has(j, UNDO_START, n->id, 0) ||
					   journal_has(j, UNDO_UNPAUSE, n->id, 0) ||
					   journal_has(j, UNDO_RECONNECT, n->id, 0)));
	}
}

void action_view(const struct action_ctx *ctx, struct view *out)
{
	ctx->copy_view(ctx->arg, out);
	view_add_known_faults(out, ctx->journal);
}

/* Whoever has stopped a node by a signal may start it again, and so may Docker after its first few crashes. */
static bool node_has_failed_for_good(const struct node_state *s)
{
	constexpr int by_signal = 128;
	constexpr int crash_loop = 5;

	if (s->state != PROCESS_EXITED ||
	    (s->restart_count > 0 && s->restart_count < crash_loop))
		return false;
	return s->oom_killed || (s->exit_code > 0 && s->exit_code < by_signal);
}

bool view_has_ended_node(const struct view *v, struct cluster *c, struct journal *j,
			 struct strbuf *why)
{
	constexpr size_t log_lines = 100;

	for (size_t i = 0; i < v->len; i++) {
		const struct node *n = topology_by_id(cluster_topology(c),
						      v->nodes[i].id);
		SCOPED(strbuf_release) struct strbuf log = STRBUF_INIT;
		struct err unknown = {};
		struct node_state s;
		char cause[250];

		if (!n || v->nodes[i].process != PROCESS_EXITED ||
		    cluster_is_absent(c, n) ||
		    (j && journal_has(j, UNDO_NONE, n->id, 0)) ||
		    cluster_inspect(c, n, &s, &unknown) < 0 ||
		    !node_has_failed_for_good(&s))
			continue;
		(void)cluster_log_tail(c, n, log_lines, &log,
				       &unknown); /* then the cause is empty */

		SCOPED(text_free) char *masked = secret_mask_output(strbuf_text(&log));

		log_cause(masked, cause, sizeof(cause));
		strbuf_addf(why, "%s has exited with code %d: %s", n->name, s.exit_code,
			    s.oom_killed ? "out of memory" : cause);
		return true;
	}
	return false;
}

bool event_outdates_answers(const struct event *ev, bool *out_may_cut)
{
	unsigned traits = action_traits(ev->name);

	*out_may_cut = traits & (ACTION_CUTS_LINKS | ACTION_SLOWS | ACTION_RUNS_COMMAND);
	return ev->kind == EVENT_ACTION && ev->step != STEP_REQUESTED &&
	       !(traits & ACTION_IS_HARMLESS);
}

/* ---- after a failure ---- */

void deviation_note(atomic_int *deviation, const char *action)
{
	int none = DEVIATION_NONE;

	if (action_effect(action) == ACTION_LEAVES_UP &&
	    action_traits(action) &
		    (ACTION_IS_ORDERLY | ACTION_CONFIGURES_TOPIC | ACTION_RUNS_COMMAND))
		atomic_store(deviation, DEVIATION_PREPARATION);
	else
		(void)atomic_compare_exchange_strong(deviation, &none, DEVIATION_DAMAGE);
}

static bool nodes_have_faults(struct journal *j)
{
	struct ids nodes = {0};
	bool have = false;

	journal_nodes(j, UNDO_NONE, &nodes);
	for (size_t i = 0; i < nodes.len; i++)
		have |= nodes.id[i] != NO_NODE;
	ids_release(&nodes);
	return have;
}

static bool cluster_has_healed(const struct action_ctx *ctx)
{
	int64_t until_ns = clock_now(ctx->clock) + WHOLE_WITHIN_NS;

	while (!nodes_have_faults(ctx->journal) && clock_now(ctx->clock) < until_ns) {
		struct view view;
		struct condition_world w = {.topology = ctx->topology,
					    .view = &view,
					    .now_ns = clock_now(ctx->clock),
					    .may_have_no_topics = true};
		bool is;

		action_view(ctx, &view);
		is = condition_holds("nodes", "in-sync", &w, NULL);
		view_release(&view);
		if (is || action_sleep(ctx, w.now_ns + POLL_NS, &(struct err){0}) < 0)
			return is;
	}
	return false;
}

int deviation_check(const struct action_ctx *ctx, const struct action_row *row,
		    struct err *e)
{
	int state = ctx->deviation ? atomic_load(ctx->deviation) : DEVIATION_NONE;

	if (state == DEVIATION_NONE || row->type.traits & ACTION_IS_HARMLESS ||
	    row->type.effect == ACTION_BRINGS_BACK || row->repairs)
		return 0;
	if (state == DEVIATION_DAMAGE && cluster_has_healed(ctx) &&
	    atomic_compare_exchange_strong(ctx->deviation, &state, DEVIATION_NONE))
		return 0;
	return err_set(e, CODE_WITHHELD,
		       "withheld, because an earlier action or wait has failed");
}
