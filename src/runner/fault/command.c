/* command: runs a command of the user on this machine or in nodes, and the one that reverts it. */
#include "base/format.h"
#include "base/mem.h"
#include "runner/fault/host.h"
#include "runner/fault/job.h"
#include "runner/fault/saved_command.h"
#include "runner/fault/stored.h"
#include "runner/fault/undo.h"

#define HOST    "host"
#define UNDO_NS (60 * NS_PER_S)

static const struct field command_fields[] = {
	{"run", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,
	 "command for /bin/sh -c (write $ as $$); it must exit with 0"},
	{"on", FIELD_SELECTOR, 0, HOST, HOST,
	 "host: on this machine, as your user, with KCHAOS_PROJECT, KCHAOS_NODES, KCHAOS_CONTAINERS and KCHAOS_BOOTSTRAP set; a selector: in these nodes' containers, in turn"},
	{"timeout", FIELD_DURATION, 0, "30s", NULL,
	 "time limit; a command that takes longer is killed"},
	{"undo", FIELD_TEXT, 0, NULL, NULL,
	 "command that reverts `run`, executed in the same place, also after `run` failed; limit 60 s"},
	{"for", FIELD_DURATION, 0, NULL, NULL,
	 "time until `undo` is run; default: at `heal` or at the end of the run"},
	ACTION_AT,
	FIELD_END,
};

/* Where a command runs: in the container of a node, or on this machine. */
struct command_place {
	struct cluster *cluster; /* NULL: it was removed */
	const struct node *node; /* NULL: this machine */
	int64_t timeout_ns;
	const atomic_bool *cancel; /* NULL: never */
};

static const char *command_place_name(const struct command_place *s)
{
	return s->node ? s->node->name : "this machine";
}

static int command_exec(const struct command_place *s, const char *script,
			int *out_exit_code, struct strbuf *out, struct err *e)
{
	const char *const argv[] = {"/bin/sh", "-c", script, NULL};
	const struct host_job job = {.script = script,
				     .timeout_ns = s->timeout_ns,
				     .cancel = s->cancel,
				     .topology = s->cluster ? cluster_topology(s->cluster)
							    : NULL};

	if (!s->node)
		return host_run(&job, out_exit_code, out, e);
	return cluster_exec(s->cluster, s->node, argv, s->timeout_ns, out_exit_code, out,
			    e);
}

/* Fails if the exit code is not 0. Appends output and duration to `said`. */
static int command_exec_checked(const struct command_place *s, const char *script,
				struct strbuf *said, struct err *e)
{
	struct strbuf output = STRBUF_INIT, tail = STRBUF_INIT;
	struct clock clock;
	int code = 0, rc;

	clock_start(&clock);
	rc = command_exec(s, script, &code, &output, e);
	if (output.len)
		strbuf_addstr(&tail, ": ");
	host_tail(&tail, strbuf_text(&output));
	if (rc < 0)
		rc = err_wrap(e, "command on %s", command_place_name(s));
	else if (code != 0)
		rc = err_set(e, CODE_COMMAND_FAILED,
			     "the command on %s ended with exit code %d%s",
			     command_place_name(s), code, strbuf_text(&tail));
	else
		strbuf_addf(said, "%s: exit code 0 after %s%s", command_place_name(s),
			    DURATION_TEXT(clock_now(&clock)), strbuf_text(&tail));
	strbuf_release(&output);
	strbuf_release(&tail);
	return rc;
}

/* ---- the action ---- */

static int command_fits(const struct plan *plan UNUSED, const struct action_plan *a,
			struct err *e)
{
	if (action_text(a, "for") && !action_text(a, "undo"))
		return err_set(e, CODE_ACTION_VALUE,
			       "'for' requires 'undo': the command that ends it");
	return 0;
}

static int command_add_undo(struct action_result *r, struct journal *j,
			    const struct node *node, const char *undo, struct err *e)
{
	char *saved = saved_command_new(undo);
	int rc = result_add_undo(r, j, UNDO_COMMAND, node, saved, e);

	free(saved);
	return rc;
}

static int command_run_at(struct action_ctx *ctx, const struct action_plan *a,
			  const struct node *node, struct action_result *r,
			  struct strbuf *text, struct err *e)
{
	const char *undo = action_text(a, "undo");
	struct command_place s = {.cluster = ctx->cluster,
				  .node = node,
				  .timeout_ns = action_num(a, "timeout"),
				  .cancel = ctx->cancel};

	if (job_cancelled(ctx))
		return err_set(e, CODE_INTERRUPTED, "interrupted");
	if (undo && command_add_undo(r, ctx->journal, node, undo, e) < 0)
		return -1;
	if (text->len)
		strbuf_addstr(text, "; ");
	return command_exec_checked(&s, action_text(a, "run"), text, e);
}

static int command_action(struct action_ctx *ctx, const struct action_plan *a,
			  struct action_result *r, struct strbuf *text, struct err *e)
{
	const char *on = action_text(a, "on");
	int rc;

	if (strcmp(on, HOST) == 0)
		return command_run_at(ctx, a, NULL, r, text, e);
	rc = action_select_nodes(ctx, a, on, &r->nodes, text, e);
	for (size_t i = 0; rc == 0 && i < r->nodes.len; i++)
		rc = command_run_at(ctx, a,
				    topology_any_by_id(ctx->topology, r->nodes.id[i]), r,
				    text, e);
	return rc;
}

/* ---- undoing ---- */

/* The effect of a command cannot be inspected. So the command that reverts it is run until it has succeeded
 * once. */
int undo_command(struct undo_job *job, struct err *e)
{
	struct command_place s = {
		.cluster = job->cluster, .node = job->node, .timeout_ns = UNDO_NS};
	struct strbuf said = STRBUF_INIT, script = STRBUF_INIT;
	char *command = saved_command_expand(job->undo_entry->detail, e);
	int rc;

	if (!command)
		return -1;
	rc = command_exec_checked(&s, command, &said, e);
	host_tail(&script, command);
	free(command);
	if (rc == 0)
		undo_append_text(job, "command reverted by '%s': %s",
				 strbuf_text(&script), strbuf_text(&said));
	else
		err_wrap(e, "cannot revert by '%s'", strbuf_text(&script));
	strbuf_release(&script);
	strbuf_release(&said);
	return rc;
}

/* The command itself may have secrets. heal_machine() reverts those of this machine. */
void command_repair(const struct undo_entry *entry, struct strbuf *out)
{
	if (entry->node != NO_NODE)
		strbuf_addstr(out, "the 'undo' of the scenario's action 'command'");
}

static const struct action_row command_row = {
	.type.name = "command",
	.type.traits = ACTION_RUNS_COMMAND,
	.type.order = 380,
	.type.fields = command_fields,
	.type.lasts = true,
	.type.sentence = {"[0:{0}: ]command `{run}`[on=host: on this machine]",
			  "[0:{0}: ]команда `{run}`[on=host: на этой машине]"},
	.help = "run a shell command on this machine or in the containers of nodes",
	.example = "command: {run: touch flag, undo: rm flag}",
	.needs = "/bin/sh on this machine or in the containers",
	.proven = "the exit code is 0",
	.undone = "the `undo` command is run, if the action has one",
	.any_container = true,
	.shorthand = "run",
	.fits = command_fits,
	.on_cluster = command_action,
	.external = EXTERNAL_NOTHING,
	.container_keys = "on",
};
ACTION_REGISTER(command_row)
