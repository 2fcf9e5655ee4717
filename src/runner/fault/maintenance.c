/* maintenance: a command of the user that works on the cluster, such as an upgrade. */
#include "base/format.h"
#include "runner/fault/host.h"
#include "runner/fault/job.h"

static const struct field maintenance_fields[] = {
	{"run", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL,
	 "command for /bin/sh -c (write $ as $$); it must exit with 0"},
	ACTION_AT,
	FIELD_END,
};

static int maintenance_action(struct action_ctx *ctx, const struct action_plan *a,
			      struct action_result *r, struct strbuf *text, struct err *e)
{
	const struct host_job job = {.script = action_text(a, "run"),
				     .cancel = ctx->cancel,
				     .topology = ctx->topology};
	int code = 0;

	r->effective_ns = clock_now(ctx->clock);
	if (host_run_maintenance(&job, ctx->interrupt, &code, e) < 0)
		return -1;
	if (code != 0)
		return err_set(e, CODE_COMMAND_FAILED,
			       "the command ended with exit code %d", code);
	strbuf_addf(text, "exit code 0 after %s",
		    DURATION_TEXT(clock_now(ctx->clock) - r->effective_ns));
	return 0;
}

static const struct action_row maintenance_row = {
	.type.name = "maintenance",
	.type.traits = ACTION_RUNS_COMMAND,
	.type.order = 385,
	.type.fields = maintenance_fields,
	.type.sentence = {"maintenance `{run}`", "обслуживание `{run}`"},
	.help = "run a command on this machine and show its output; unlike `command`, it has no time limit and is never killed",
	.example = "maintenance: ./upgrade.sh",
	.needs = "/bin/sh",
	.proven = "the exit code is 0",
	.shorthand = "run",
	.on_cluster = maintenance_action,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(maintenance_row)
