/*
 * crash-loop: kills a node each time it has started, as if a supervisor started it again and again.
 *
 * Docker does not restart a container that was killed through its API, whatever the restart policy, so kchaos
 * starts it.
 */
#include "base/mem.h"
#include "fault/chain.h"

static const struct field crash_loop_fields[] = {
	ACTION_NODE,
	{"for", FIELD_DURATION, 0, "20s", NULL,
	 "duration of the loop; afterwards the node is started and keeps running"},
	{"after", FIELD_DURATION, 0, "0s", NULL,
	 "time between the start of the node and the next kill"},
	{"down_for", FIELD_DURATION, 0, "1s", NULL,
	 "time between a kill and the next start"},
	ACTION_LAST_KEYS,
};

static const struct bound crash_loop_bounds[] = {
	{"after", 0, NS_PER_HOUR, "at most 1h"},
	ACTION_BOUNDS,
};

struct looping {
	struct chain chain;
	const struct ids *nodes;
	int64_t until_ns;
	size_t crashes;
};

/* The nodes that are down, or the others. */
static int crash_loop_select_nodes(const struct looping *l, bool is_down, struct ids *out,
				   struct err *e)
{
	struct action_ctx *ctx = l->chain.ctx;

	for (size_t i = 0; i < l->nodes->len; i++) {
		const struct node *node = topology_any_by_id(ctx->topology,
							     l->nodes->id[i]);
		struct node_state s;

		if (cluster_inspect(ctx->cluster, node, &s, e) < 0)
			return -1;
		if (!s.exists)
			return err_set(e, CODE_CONTAINER_GONE, "%s is gone",
				       node_title(node).text);
		if ((s.state == PROCESS_EXITED) == is_down)
			ids_add(out, node->id);
	}
	return 0;
}

/* Runs "kill" or "start" on the nodes in the other state, if there are any. */
static int crash_loop_run_action(struct looping *l, const char *kind, bool is_down,
				 struct err *e)
{
	struct ids nodes = {0};
	int rc = crash_loop_select_nodes(l, is_down, &nodes, e);

	if (rc == 0 && nodes.len)
		rc = chain_run_on(&l->chain, kind, &nodes, NULL, e);
	ids_release(&nodes);
	return rc;
}

static int crash_loop_sleep(const struct looping *l, int64_t ns, struct err *e)
{
	int64_t until = clock_now(l->chain.ctx->clock) + ns;

	return action_sleep(l->chain.ctx, until < l->until_ns ? until : l->until_ns, e);
}

static int crash_loop_repeat(struct looping *l, const struct params *p, struct err *e)
{
	const struct clock *clock = l->chain.ctx->clock;

	do {
		if (crash_loop_run_action(l, "kill", false, e) < 0)
			return -1;
		l->crashes += l->chain.failed == 0;
		if (crash_loop_sleep(l, params_num(p, "down_for", NS_PER_S), e) < 0 ||
		    crash_loop_run_action(l, "start", true, e) < 0 ||
		    crash_loop_sleep(l, params_num(p, "after", 0), e) < 0)
			return -1;
	} while (clock_now(clock) < l->until_ns && !l->chain.failed);
	return crash_loop_run_action(l, "start", true, e);
}

static int crash_loop_action(struct action_ctx *ctx, const struct action_plan *a,
			     struct action_result *r, struct strbuf *text, struct err *e)
{
	struct looping l = {.nodes = &r->nodes};
	int rc = chain_begin(&l.chain, ctx, e);

	if (rc == 0)
		rc = action_select_nodes(ctx, a, params_text(&a->params, "target", ""),
					 &r->nodes, text, e);
	if (rc == 0) {
		l.until_ns = clock_now(ctx->clock) +
			     params_num(&a->params, "for", 20 * NS_PER_S);
		rc = crash_loop_repeat(&l, &a->params, e);
		if (rc == 0)
			rc = chain_end(&l.chain, e);
		strbuf_addf(text, "; crashed %zu time%s", l.crashes,
			    l.crashes == 1 ? "" : "s");
	}
	chain_release(&l.chain);
	return rc;
}

static const struct action_row crash_loop_row = {
	.type.name = "crash-loop",
	.type.order = 70,
	.type.fields = crash_loop_fields,
	.type.is_chain = true,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence = {"{0} killed each time after its start",
			  "{0}: завершение после каждого запуска"},
	.help = "kill the node each time after it is started",
	.proven = "for each kill, Docker reports the container as exited",
	.undone = "the node is started and keeps running",
	.any_container = true,
	.bounds = crash_loop_bounds,
	.shorthand = "node",
	.on_cluster = crash_loop_action,
	.may_end_process = true,
};
ACTION_REGISTER(crash_loop_row)
