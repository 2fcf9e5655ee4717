/*
 * crash-loop: kills a node each time it has started, as if a supervisor started it again and again.
 *
 * Docker does not restart a container that was killed through its API, whatever the restart policy, so kchaos
 * starts it.
 */
#include "runner/fault/chain.h"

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

static int crash_loop_action(struct action_ctx *ctx, const struct action_plan *a,
			     struct action_result *r, struct strbuf *text, struct err *e)
{
	struct chain c;
	int rc;

	if (chain_begin(&c, ctx, e) < 0 ||
	    action_select_nodes(ctx, a, action_text(a, "node"), &r->nodes, text, e) < 0)
		return -1;
	rc = schedule_crash_loop(&c.schedule, a, &r->nodes, e);
	if (rc == 0)
		rc = chain_end(&c, e);
	strbuf_addf(text, "; crashed %zu time%s", c.schedule.rounds,
		    c.schedule.rounds == 1 ? "" : "s");
	chain_release(&c);
	return rc;
}

static const struct action_row crash_loop_row = {
	.type.name = "crash-loop",
	.type.order = 70,
	.type.fields = crash_loop_fields,
	.type.is_chain = true,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence =
		{"{0}[!0:nodes] killed [after:{after} ]after each start, for {for}",
		 "{0}[!0:узлы]: завершение [after:через {after} ]после каждого запуска "
		 "в течение {for}"},
	.help = "kill the node each time after it is started",
	.example = "crash-loop: {node: kafka2, for: 30s}",
	.proven = "for each kill, Docker reports the container as exited",
	.undone = "the node is started and keeps running",
	.any_container = true,
	.bounds = crash_loop_bounds,
	.shorthand = "node",
	.on_cluster = crash_loop_action,
	.may_end_process = true,
};
ACTION_REGISTER(crash_loop_row)
