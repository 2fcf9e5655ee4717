/* cmd_what_if.c - `kchaos what-if`: what happens if nodes of a running cluster fail or are
 * restarted. Nothing is changed. */
#include "base/mem.h"
#include "cli/what_if_source.h"
#include "predict/node_names.h"
#include "predict/what_if.h"
#include "report/forecast/what_if_json.h"

static const int safety_exit_codes[] = {
	[SAFETY_SAFE] = 0, [SAFETY_UNSAFE] = 1, [SAFETY_UNKNOWN] = 4};

static int what_if_parse_steps(const struct cli *cli, struct cluster_state *s,
			       struct stop_steps *steps, struct err *e)
{
	const char *first = cli->value[OPTION_STOP], *then = cli->value[OPTION_THEN];

	if (then && !first)
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "'--then %s' requires --stop with the node that is down "
			       "before",
			       then);
	if (first && stop_steps_add(steps, s, first, true, e) < 0)
		return -1;
	return then ? stop_steps_add(steps, s, then, false, e) : 0;
}

static void what_if_print(const struct cli *cli, const struct what_if_answer *a)
{
	struct strbuf out = STRBUF_INIT;

	if (cli->count[OPTION_JSON])
		what_if_json(a, &out);
	else if (cli->count[OPTION_QUIET])
		what_if_verdict_text(a, &out);
	else
		what_if_answer_text(a, &out);
	cli_print(&out);
}

/* Returns the exit code. */
static int what_if_reply(const struct cli *cli, const struct cluster_state *s,
			 const struct stop_steps *steps)
{
	struct what_if_input in = what_if_input_of(s);
	struct node_loss *losses = xcalloc(steps->len + 1, sizeof(*losses));
	struct what_if_answer a;
	struct what_if all;

	if (steps->len && !cli->count[OPTION_JSON])
		what_if_make_current(&all, &in);
	else
		what_if_make(&all, &in);
	what_if_sequence(&in, steps->nodes, steps->len, losses);
	a = what_if_answer_of(&all, losses, steps->len);
	a.assumed = s->assumed.len ? strbuf_text(&s->assumed) : NULL;
	what_if_print(cli, &a);
	for (size_t i = 0; i < steps->len; i++)
		node_loss_release(&losses[i]);
	free(losses);
	what_if_release(&all);
	return safety_exit_codes[a.safety];
}

int command_what_if(const struct cli *cli, struct err *e)
{
	struct stop_steps steps = {0};
	struct cluster_state s;
	int rc = what_if_source_read(cli, &s, e);

	if (rc == 0)
		rc = what_if_parse_steps(cli, &s, &steps, e);
	if (rc == 0)
		rc = what_if_reply(cli, &s, &steps);
	stop_steps_release(&steps);
	cluster_state_release(&s);
	return rc;
}
