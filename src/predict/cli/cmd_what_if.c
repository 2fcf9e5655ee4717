/* cmd_what_if.c - `kchaos what-if`: what happens if nodes of a running cluster fail or are
 * restarted. Nothing is changed. */
#include "base/mem.h"
#include "base/str.h"
#include "cli/arguments/products.h"
#include "cli/output/output_file.h"
#include "model/failures/node_names.h"
#include "predict/cli/what_if_source.h"
#include "predict/cli/what_if_wait.h"
#include "predict/report/remedy_json.h"
#include "predict/report/what_if_json.h"
#include "predict/what_if/what_if_text.h"

static const int safety_exit_codes[] = {
	[SAFETY_SAFE] = 0, [SAFETY_UNSAFE] = 1, [SAFETY_UNKNOWN] = 4};

/* A node that has just ended looks alive for NODE_SILENT_MS after its last fetch, which may have
 * been under way. A reading through bootstrap servers waits for that by itself; one of a project
 * does not. */
#define PROJECT_SETTLES_NS ((NODE_SILENT_MS + FETCH_HELD_MS) * NS_PER_MS)

/* One reading of the cluster, and all that follows from it. */
struct what_if_query {
	const struct cli *cli;
	struct cluster_state state;
	struct stop_steps steps;
	/* one for each step */
	struct node_loss *losses;
	struct what_if all;
	struct what_if_answer answer;
	struct restart_advice advice;
};

static void what_if_query_release(struct what_if_query *q)
{
	for (size_t i = 0; q->losses && i < q->steps.len; i++)
		node_loss_release(&q->losses[i]);
	free(q->losses);
	restart_order_release(&q->advice.order);
	remedy_release(&q->advice.remedy);
	ignored_topics_release(&q->advice.ignored);
	what_if_release(&q->all);
	stop_steps_release(&q->steps);
	cluster_state_release(&q->state);
	*q = (struct what_if_query){.cli = q->cli};
}

/* ---- the options ---- */

static int what_if_check_options(const struct cli *cli, int64_t *wait_ns, struct err *e)
{
	const char *stop = cli->value[OPTION_STOP], *then = cli->value[OPTION_THEN];
	const char *wait = cli->value[OPTION_WAIT];

	if (then && !stop)
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "'--then %s' requires --stop with the node that is down "
			       "before",
			       then);
	if (stop && cli->count[OPTION_ORDER])
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"--order is about all nodes and --stop about some; omit one of them");
	if (wait && !str_to_duration(wait, wait_ns))
		return err_set(
			e, CODE_OPTION_VALUE,
			"'--wait %.40s' is no time; write it with a unit, such as 90s or 10m",
			wait);
	if (wait && what_if_source_is_text(cli))
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "--wait requires a cluster, because saved output does not "
			       "change; give bootstrap servers, or run Kafka's tools and "
			       "kchaos in a loop");
	if ((cli->value[OPTION_VOTERS] || cli->value[OPTION_MIN_ISR]) &&
	    !what_if_source_is_text(cli))
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "--voters and --min-isr require a file with saved output; "
			       "a running cluster reports both, so omit them");
	return 0;
}

static int what_if_parse_steps(struct what_if_query *q, struct err *e)
{
	const char *first = q->cli->value[OPTION_STOP],
		   *then = q->cli->value[OPTION_THEN];

	if (first && stop_steps_add(&q->steps, &q->state, first, true, e) < 0)
		return -1;
	return then ? stop_steps_add(&q->steps, &q->state, then, false, e) : 0;
}

/* ---- the answer ---- */

static void what_if_judge_steps(struct what_if_query *q, const struct what_if_input *in)
{
	q->losses = xcalloc(q->steps.len, sizeof(*q->losses));
	if (q->cli->count[OPTION_JSON])
		what_if_sequence(in, q->steps.nodes, q->steps.len, q->losses);
	else
		what_if_make_steps(&q->all, in, q->steps.nodes, q->steps.len, q->losses);
	q->answer = what_if_answer_of(&q->all, q->losses, q->steps.len);
	remedy_make(&q->advice.remedy, in, q->losses, q->steps.len, true);
}

/* The verdict is that of all batches, and is put as one about a rolling restart. */
static void what_if_judge_order(struct what_if_query *q, const struct what_if_input *in)
{
	struct restart_order *order = &q->advice.order;

	restart_order_make(order, in);
	q->answer = what_if_answer_of(&q->all, order->batches, order->len);
	q->answer.n_steps = 0;
	remedy_make(&q->advice.remedy, in, order->batches, order->len, false);
}

static void what_if_judge_each_node(struct what_if_query *q,
				    const struct what_if_input *in)
{
	q->answer = what_if_answer_of(&q->all, NULL, 0);
	if (q->answer.safety == SAFETY_UNSAFE)
		remedy_make_rolling(&q->advice.remedy, in);
}

static void what_if_judge(struct what_if_query *q)
{
	const struct cli *cli = q->cli;
	struct what_if_input in = what_if_input_of(&q->state);

	if (cli->value[OPTION_IGNORE])
		ignored_topics_find(&q->advice.ignored, in.now,
				    cli->value[OPTION_IGNORE]);
	in.ignored = q->advice.ignored.flags;
	in.lists_pairs = cli->count[OPTION_JSON] > 0;
	if (cli->count[OPTION_JSON] || (!q->steps.len && !cli->count[OPTION_ORDER]))
		what_if_make(&q->all, &in);
	else if (!q->steps.len)
		what_if_make_current(&q->all, &in);
	if (q->steps.len)
		what_if_judge_steps(q, &in);
	else if (cli->count[OPTION_ORDER])
		what_if_judge_order(q, &in);
	else
		what_if_judge_each_node(q, &in);
	q->answer.assumed = q->state.assumed.len ? strbuf_text(&q->state.assumed) : NULL;
}

/* A wait_query_fn; `awaited` may be NULL. */
static int what_if_ask(void *arg, struct strbuf *awaited, struct err *e)
{
	struct what_if_query *q = arg;

	what_if_query_release(q);
	if (what_if_source_read(q->cli, &q->state, e) < 0 ||
	    what_if_parse_steps(q, e) < 0)
		return -1;
	what_if_judge(q);
	if (awaited && q->answer.safety != SAFETY_SAFE)
		awaited_text(&q->answer, &q->advice, awaited);
	return q->answer.safety == SAFETY_SAFE;
}

/* ---- the output ---- */

static void what_if_full_text(const struct what_if_query *q, struct strbuf *out)
{
	if (q->advice.order.len)
		restart_order_text(&q->answer, &q->advice.order, out);
	else
		what_if_answer_text(&q->answer, out);
	ignored_topics_text(&q->all, &q->advice.ignored, out);
	if (q->steps.len || q->advice.order.len || q->advice.reassignment_file)
		remedy_text(&q->answer, &q->advice, out);
	else if (q->advice.remedy.n_blocking)
		strbuf_addstr(out,
			      "--order lists the partitions that block, and the fix\n");
}

/* Scripts loop over these lines, so anything else goes to standard error. */
static void what_if_quiet_order(const struct what_if_query *q, struct strbuf *out)
{
	struct strbuf verdict = STRBUF_INIT;

	if (q->answer.safety == SAFETY_SAFE)
		restart_order_lines(&q->advice.order, out);
	/* Without voters, the verdict has a condition. */
	if (q->answer.safety == SAFETY_SAFE && q->all.n_voters)
		return;
	what_if_verdict_text(&q->answer, &verdict);
	(void)fputs(strbuf_text(&verdict), stderr);
	strbuf_release(&verdict);
}

static void what_if_print(const struct what_if_query *q)
{
	struct strbuf out = STRBUF_INIT;

	if (q->cli->count[OPTION_JSON])
		what_if_json(&q->answer, &q->advice, &out);
	else if (!q->cli->count[OPTION_QUIET])
		what_if_full_text(q, &out);
	else if (q->advice.order.len)
		what_if_quiet_order(q, &out);
	else
		what_if_verdict_text(&q->answer, &out);
	cli_print(&out);
}

static int what_if_write_plan(const struct restart_advice *advice, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf plan = STRBUF_INIT;
	struct output_file file = {.path = advice->reassignment_file, .bytes = &plan};

	reassignment_json(&advice->remedy, &plan);
	return output_files_write(&file, 1, e);
}

/* Returns the exit code. */
static int what_if_reply(struct what_if_query *q, struct err *e)
{
	const struct cli *cli = q->cli;
	struct restart_advice *advice = &q->advice;

	advice->servers = what_if_source_servers(cli);
	advice->client_config = cli->value[OPTION_CLIENT_CONFIG];
	advice->reassignment_file = cli->value[OPTION_REASSIGNMENT];
	advice->lists_all = cli->count[OPTION_VERBOSE] > 0;
	if (advice->reassignment_file && what_if_write_plan(advice, e) < 0)
		return -1;
	ignored_topics_warn(&advice->ignored);
	what_if_print(q);
	return safety_exit_codes[q->answer.safety];
}

static int command_what_if(const struct cli *cli, struct err *e)
{
	struct what_if_query q = {.cli = cli};
	struct clock clock;
	struct what_if_wait wait = {.clock = &clock,
				    .query = what_if_ask,
				    .arg = &q,
				    .progress = cli->count[OPTION_QUIET] ? NULL : stderr};
	int rc;

	if (what_if_check_options(cli, &wait.limit_ns, e) < 0)
		return -1;
	wait.earliest_ns = what_if_source_servers(cli) ? 0 : PROJECT_SETTLES_NS;
	clock_start(&clock);
	rc = cli->value[OPTION_WAIT] ? what_if_wait(&wait, e) : what_if_ask(&q, NULL, e);
	if (rc >= 0)
		rc = what_if_reply(&q, e);
	what_if_query_release(&q);
	return rc;
}

BEFORE_MAIN(command_what_if_register)
{
	cli_provide_command("what-if", command_what_if);
}
