/*
 * request_command.c - a command of the user as a request: /bin/sh -c, in its own process group.
 *
 * All processes of the group that still run when the request ends are killed, so that they do not accumulate.
 */
#include "base/child.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/utf8.h"
#include "model/cluster/command_environment.h"
#include "model/kafka/kafka_error.h"
#include "model/kafka/log_cause.h"
#include "model/kafka/operation.h"
#include "runner/load/drivers/request.h"

enum { OUTPUT_MAX = 1024 * 1024 };

struct request_command {
	char **env;           /* model/cluster/command_environment.h */
	struct strbuf output; /* of the last request */
};

void request_command_open(struct request_client *a)
{
	a->command = xcalloc(1, sizeof(*a->command));
}

void request_command_close(struct request_client *a)
{
	if (!a->command)
		return;
	command_environment_free(a->command->env);
	strbuf_release(&a->command->output);
	free(a->command);
}

/* ---- requests ---- */

static bool command_must_end(void *arg)
{
	return request_must_end(arg);
}

/* The offset is the exit code. */
static void command_answer(const struct request_client *a, int code,
			   struct request_result *out)
{
	bool ok = code == 0 && request_has_text(&a->command->output, a->plan->contains);

	out->outcome = ok ? OUTCOME_ACKED : OUTCOME_REJECTED;
	out->error = ok ? 0 : ERROR_EXIT_CODES + code;
	out->offset = code;
}

static void request_command_run(struct request_client *a, int64_t until_ns,
				struct request_result *out)
{
	char *script = request_id_fill(a->plan->target, &a->ids, a->seq);
	struct child_result r = child_run(&(struct child_job){
		.script = script,
		.env = a->command->env,
		.out = {.text = &a->command->output, .most = OUTPUT_MAX},
		.joins_outputs = true,
		.timeout_ns = ns_max(until_ns - control_now(a->control), 1),
		.leaves_nothing = true,
		.is_cancelled = command_must_end,
		.arg = a});

	free(script);
	if (r.ending == CHILD_NOT_STARTED) {
		out->outcome = OUTCOME_REJECTED; /* nothing was run */
		out->error = CLIENT_ERR_NO_RESOURCE;
		return;
	}
	out->done_ns = control_now(a->control) - r.cleanup_ns;
	if (r.ending == CHILD_EXITED)
		command_answer(a, r.exit_code, out);
	else
		out->error = r.ending == CHILD_CANCELLED ? 0 : CLIENT_ERR_TIMED_OUT;
}

void request_keep_output(struct request_client *a, const char *output)
{
	enum { SHOWN_CHARS = 200 };
	char *masked = secret_mask_output(output);
	const char *last = log_last_message(masked);
	char *line = xstrndup(last, strcspn(last, "\r\n"));

	strbuf_clear(&a->refusal);
	utf8_add_escaped(&a->refusal, line, SHOWN_CHARS);
	free(line);
	free(masked);
}

void request_command(struct request_client *a, int64_t until_ns,
		     struct request_result *out)
{
	if (!a->command->env)
		a->command->env = command_environment_add(
			command_environment_new(a->control->topology),
			&a->control->setup_values);
	strbuf_clear(&a->command->output);
	request_command_run(a, until_ns, out);
	if (out->error && !control_warmup_is_over(a->control))
		request_keep_output(a, strbuf_text(&a->command->output));
}
