/*
 * action_targets.c - the nodes that an action changes: those that its selectors select, without those that
 * already are in the desired state.
 */
#include "base/mem.h"
#include "base/word_list.h"
#include "model/run/view_answers.h"
#include "runner/fault/action_exec.h"
#include "runner/fault/job.h"
#include "runner/fault/known_faults.h"

/* Longer than an election and the session of a broker take together. A storm skips its fault instead. */
#define SELECT_WAIT_NS (30 * NS_PER_S)
#define STORM_WAIT_NS  (3 * NS_PER_S)
#define POLL_NS        (20 * NS_PER_MS)

struct node_search {
	struct action_ctx *ctx;
	/* NULL: only the active controller is looked for */
	const struct selector *selector;
	bool takes_services;
	struct ids *out;
	struct strbuf *seen;
};

static int node_search_resolve(const struct node_search *s,
			       const struct selector_world *w, struct err *e)
{
	if (s->selector)
		return selector_resolve(s->selector, w, s->out, s->seen, e);
	if (selector_check_controller(w, e) < 0)
		return -1;
	ids_add(s->out, view_controller(w->view, w->now_ns, NULL));
	return 0;
}

/* 1: it has failed, and a later attempt may succeed. */
static int node_search_try(const struct node_search *s, bool is_last, struct err *e)
{
	struct action_ctx *ctx = s->ctx;
	struct ids stopped = {0}, paused = {0};
	struct view view = {0};
	struct live_traffic traffic = ctx->copy_traffic ? ctx->copy_traffic(ctx->arg)
							: (struct live_traffic){0};
	struct selector_world w = {.topology = ctx->topology,
				   .traffic = &traffic,
				   .view = &view,
				   .now_ns = clock_now(ctx->clock),
				   .stopped = &stopped,
				   .paused = &paused,
				   .absent = cluster_absent_nodes(ctx->cluster),
				   .node_labels = ctx->node_labels,
				   .aux_services = s->takes_services,
				   .rng = ctx->rng,
				   .plan = ctx->plan,
				   .ask = &selector_cluster_queries,
				   .ask_arg = ctx->cluster};
	int rc;

	action_view(ctx, &view);
	w.waits = view.is_live && !is_last && !ctx->may_skip &&
		  view_quorum(&view, w.now_ns).can_elect;
	journal_nodes(ctx->journal, UNDO_START, &stopped);
	journal_nodes(ctx->journal, UNDO_UNPAUSE, &paused);
	rc = node_search_resolve(s, &w, e);
	if (rc < 0 && !is_last &&
	    (e->code == CODE_STATE_UNKNOWN ||
	     (w.waits && (e->code == CODE_NO_LEADER || e->code == CODE_KAFKA_NO_ANSWER))))
		rc = 1;
	live_traffic_release(&traffic);
	ids_release(&stopped);
	ids_release(&paused);
	view_release(&view);
	return rc;
}

/* Each attempt draws the same random numbers, so that waiting does not change the choice. */
static int node_search_run(const struct node_search *s, struct err *e)
{
	struct action_ctx *ctx = s->ctx;
	int64_t until_ns = clock_now(ctx->clock) +
			   (ctx->may_skip ? STORM_WAIT_NS : SELECT_WAIT_NS);
	const struct rng rng = *ctx->rng;
	int rc;

	while ((rc = node_search_try(s, clock_now(ctx->clock) >= until_ns, e)) > 0) {
		*e = (struct err){0};
		*ctx->rng = rng;
		if (action_sleep(ctx, clock_now(ctx->clock) + POLL_NS, e) < 0)
			return -1;
	}
	return rc;
}

int action_find_controller(struct action_ctx *ctx, int32_t *out, struct err *e)
{
	struct ids found = {0};
	int rc = node_search_run(&(struct node_search){.ctx = ctx, .out = &found}, e);

	*out = found.len ? found.id[0] : -1;
	ids_release(&found);
	return rc;
}

int action_select_nodes(struct action_ctx *ctx, const struct action_plan *a,
			const char *selector, struct ids *out, struct strbuf *seen,
			struct err *e)
{
	struct selector_place place;
	struct selector s = {0};
	int rc = selector_parse(selector, &s, &place, e);

	if (rc == 0)
		rc = node_search_run(
			&(struct node_search){
				ctx, &s, action_find(a->kind)->any_container, out, seen},
			e);
	selector_release(&s);
	return rc < 0 ? err_wrap(e, "'%s' picks nothing", selector) : 0;
}

static int pick(struct action_exec *exec, const char *text, struct ids *out,
		struct err *e)
{
	return action_select_nodes(exec->ctx, exec->plan, text, out, &exec->text, e);
}

/* The other side of a network fault. No node can be on both sides. */
static int select_others(struct action_exec *exec, struct err *e)
{
	const char *from = action_text(exec->plan, "from");
	const struct topology *t = exec->ctx->topology;

	if (from && strcmp(from, FROM_CLIENTS) == 0)
		return 0;
	for (size_t i = 0; !from && i < t->len; i++)
		if (!ids_has(&exec->result->nodes, t->nodes[i].id))
			ids_add(&exec->others, t->nodes[i].id);
	strbuf_addstr(&exec->text, from ? "; from " : "");
	if (from && pick(exec, from, &exec->others, e) < 0)
		return -1;
	for (size_t i = 0; i < exec->others.len; i++)
		if (ids_has(&exec->result->nodes, exec->others.id[i]))
			return err_set(
				e, CODE_PICKED_WRONG,
				"node %d is on both sides: 'node' and 'from' pick it",
				exec->others.id[i]);
	return 0;
}

/* Would more nodes be affected than the storm allows? Only Kafka nodes count. */
static bool action_exceeds_storm_limit(const struct action_exec *exec, struct err *e)
{
	const struct ids *more = exec->row->targets ? &exec->result->nodes
						    : &exec->targets;
	struct ids affected = {0};
	size_t n = 0;

	if (!exec->ctx->at_once)
		return false;
	if (exec->ctx->affected)
		exec->ctx->affected(exec->ctx->affected_arg, &affected);
	else
		journal_nodes(exec->ctx->journal, UNDO_NONE, &affected);
	for (size_t i = 0; i < affected.len; i++)
		n += !is_aux_service(affected.id[i]);
	for (size_t i = 0; i < more->len; i++)
		n += !is_aux_service(more->id[i]) && !ids_has(&affected, more->id[i]);
	ids_release(&affected);
	if (n <= exec->ctx->at_once)
		return false;
	err_set(e, CODE_TOO_MANY_DOWN,
		"%zu nodes would be under fault at the same time, the limit is %zu", n,
		exec->ctx->at_once);
	return true;
}

/* Why a node is not changed, or NULL. */
static const char *action_skip_reason(const struct action_exec *exec,
				      const struct node *node, const struct node_state *s)
{
	const struct cluster *c = exec->ctx->cluster;
	struct journal *j = exec->ctx->journal;

	if (cluster_is_absent(c, node))
		return "did not run when the cluster was adopted, and is left so";
	/* Other services have no journal entry with their original state. */
	if (cluster_is_adopted(c) && is_aux_service(node->id) &&
	    s->state != PROCESS_RUNNING && !journal_has(j, UNDO_NONE, node->id, 0))
		return "does not run, by no doing of this run, and is left so";
	if (exec->row->goal != PROCESS_UNKNOWN && s->state == exec->row->goal &&
	    !s->has_returned)
		return "is so already";
	if (exec->row->goal == PROCESS_PAUSED && is_aux_service(node->id) &&
	    s->state == PROCESS_EXITED)
		return "has ended";
	if ((exec->row->reverts & REVERTS(RECONNECT)) &&
	    !journal_has(j, UNDO_RECONNECT, node->id, 0))
		return "was not disconnected by this run";
	return NULL;
}

static int action_inspect_node(struct action_exec *exec, const struct node *node,
			       struct node_state *out, struct err *e)
{
	if (cluster_inspect(exec->ctx->cluster, node, out, e) < 0)
		return err_wrap(e, "cannot look at %s", node_short_name(node).text);
	if (!out->exists)
		return err_set(e, CODE_CONTAINER_GONE, "%s is gone",
			       node_title(node).text);
	return 0;
}

/* The nodes of a host that does not respond are skipped, so that the others are changed. The action fails at its end.
 * A storm skips the whole fault instead. */
static int action_filter_node(struct action_exec *exec, const struct node *node,
			      struct err *e)
{
	struct node_state s;
	struct err said = {0};
	const char *why = "is skipped: its host does not respond";

	if (!ids_has(&exec->away, node->host)) {
		if (action_inspect_node(exec, node, &s, &said) == 0) {
			why = action_skip_reason(exec, node, &s);
		} else if (topology_host(exec->ctx->topology, node) &&
			   !exec->ctx->may_skip && cluster_engine_is_away(&said)) {
			if (exec->missed.kind == ERR_NONE)
				exec->missed = said;
			ids_add(&exec->away, node->host);
		} else {
			*e = said;
			return -1;
		}
	}
	if (why)
		strbuf_addf(&exec->text, "; %s %s", node_short_name(node).text, why);
	else
		ids_add(&exec->targets, node->id);
	return 0;
}

/* SIGKILL, after which the node stays down. */
static bool action_kills_for_good(const struct action_plan *a)
{
	return a && action_traits(a->kind) & ACTION_KILLS && action_text(a, "node") &&
	       !action_sets(a, "signal") && !action_sets(a, "for");
}

bool action_is_anticipated(const struct action_plan *a, const struct ids *selected,
			   const struct previous_action *previous)
{
	if (!previous || !action_kills_for_good(previous->plan) ||
	    !action_kills_for_good(a) || a->label ||
	    !word_list_has("brokers controllers voters all", action_text(a, "node")) ||
	    action_text_is(previous->plan, "node", action_text(a, "node")))
		return false;
	for (size_t i = 0; i < selected->len; i++)
		if (!ids_has(&previous->nodes, selected->id[i]))
			return false;
	return true;
}

static int action_filter_targets(struct action_exec *exec, const struct ids *from,
				 struct err *e)
{
	for (size_t i = 0; i < from->len; i++)
		if (action_filter_node(
			    exec, topology_any_by_id(exec->ctx->topology, from->id[i]),
			    e) < 0)
			return -1;
	if (exec->targets.len)
		return 0;
	if (exec->missed.kind != ERR_NONE) {
		*e = exec->missed;
		return -1;
	}
	if (action_is_anticipated(exec->plan, from, exec->ctx->previous))
		return 0;
	return err_set(e, CODE_NO_EFFECT, "no effect: %s", strbuf_text(&exec->text));
}

int action_exec_select_nodes(struct action_exec *exec, struct err *e)
{
	struct ids targets = {0};
	const char *key = action_text(exec->plan, "node") ? "node" : "service";
	int rc = pick(exec, action_text(exec->plan, key), &exec->result->nodes, e);

	if (rc == 0 && exec->row->targets)
		rc = select_others(exec, e);
	if (rc == 0 && exec->row->targets)
		exec->row->targets(exec->ctx->topology, exec->plan, &exec->result->nodes,
				   &exec->others, &targets);
	else if (rc == 0)
		ids_copy(&targets, &exec->result->nodes);
	if (rc == 0)
		rc = action_filter_targets(exec, &targets, e);
	ids_release(&targets);
	if (exec->ctx->may_skip && (rc < 0 || action_exceeds_storm_limit(exec, e)))
		return 1;
	return rc;
}

/* ---- before the run ---- */

bool action_may_select(const struct action_ctx *ctx, const struct action_plan *a,
		       const struct node *node)
{
	struct selector_place place;
	struct selector s = {0};
	struct err ignored = {0}; /* the scenario's selectors are valid */
	struct ids may = {0};
	bool is = false;

	if (cluster_is_absent(ctx->cluster, node))
		return false;
	if (selector_parse(action_text(a, "node"), &s, &place, &ignored) == 0) {
		selector_may_select(&s, ctx->topology, &may);
		is = ids_has(&may, node->id);
	}
	ids_release(&may);
	selector_release(&s);
	return is;
}
