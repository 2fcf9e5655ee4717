/*
 * program.c - a program of the user as a client. It has no rows: c->rows is its log.
 *
 * A program that has ended by itself stays CLIENT_RUNNING, so that nothing starts it again but an action that names it.
 */
#include "model/plan/program.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/utf8.h"
#include "model/cluster/command_environment.h"
#include "model/kafka/log_cause.h"
#include "model/run/bootstrap_failure.h"
#include "model/run/line_weight.h"
#include "runner/load/client.h"
#include "runner/load/drivers/program_process.h"
#include "runner/record/service_log.h"

#include <signal.h>

/* for a program that still runs when the run ends early */
#define PROGRAM_QUIT_NS NS_PER_S

enum { PROGRAM_TAIL_BYTES = 8 * 1024, PROGRAM_CAUSE_CHARS = 200 };

struct user_program {
	/* NULL: it does not run */
	struct program_process *process;
	char **env;
	struct service_log *log;
	/* its last lines */
	struct strbuf tail;
};

static void program_set_status(struct client *c, const struct program_status *status)
{
	(void)pthread_mutex_lock(&c->status_lock);
	c->status = *status;
	(void)pthread_mutex_unlock(&c->status_lock);
}

static void program_note_error(struct client *c, const char *line)
{
	struct program_status status = {.error_ns = control_now(c->control)};
	enum line_weight weight;
	char *plain = text_without_colours(line), *name = line_classify(plain, &weight);

	if (weight == LINE_ERROR) {
		char *masked = secret_mask_output(plain);

		/* The name may be a part of a secret. */
		(void)snprintf(status.error, sizeof(status.error), "%s",
			       strstr(masked, name) ? name : "error");
		program_set_status(c, &status);
		free(masked);
	}
	free(name);
	free(plain);
}

static void program_on_line(void *arg, const char *line)
{
	struct client *c = arg;
	struct user_program *p = c->data;

	service_log_add(p->log, control_now(c->control), false, line);
	program_note_error(c, line);
	if (!atomic_load(&c->bootstrap_failure) && line_is_bootstrap_failure(line))
		atomic_store(&c->bootstrap_failure, secret_mask_output(line));
	if (p->tail.len > PROGRAM_TAIL_BYTES && *line != ' ' && *line != '\t' && *line)
		strbuf_clear(&p->tail);
	if (p->tail.len <= 2 * (size_t)PROGRAM_TAIL_BYTES)
		strbuf_addf(&p->tail, "%s\n", line);
}

static int program_start(struct client *c, struct err *e)
{
	struct user_program *p = c->data;
	const struct program_spec spec = {.command = c->plan->target,
					  .dir = c->plan->dir,
					  .env = p->env,
					  .has_terminal = c->plan->has_terminal,
					  .on_line = program_on_line,
					  .arg = c};

	strbuf_clear(&p->tail);
	atomic_store(&c->has_died, false);
	program_set_status(c, &(struct program_status){0});
	p->process = program_process_start(&spec, e);
	atomic_store(&c->session, p->process ? program_process_session(p->process) : 0);
	return p->process ? 0 : -1;
}

/* Returns its exit code. */
static int program_remove(struct client *c)
{
	struct user_program *p = c->data;
	int exit_code = program_process_free(p->process);

	p->process = NULL;
	atomic_store(&c->session, 0);
	service_log_flush(p->log);
	return exit_code;
}

static int program_open(struct client *c, struct err *e)
{
	struct user_program *p = xcalloc(1, sizeof(*p));

	c->data = p;
	p->tail = (struct strbuf)STRBUF_INIT;
	p->log = service_log_new(c->rows);
	if (c->plan->has_terminal)
		service_log_set_limit(p->log, SCRIPT_LOG_BYTES);
	p->env = command_environment_of_program(c->control->topology);
	return program_start(c, e);
}

static void program_describe_end(struct client *c, int exit_code)
{
	struct user_program *p = c->data;
	char *masked = secret_mask_output(strbuf_text(&p->tail));
	const char *last = log_last_message(masked);
	char *line = xstrndup(last, strcspn(last, "\r\n"));
	struct strbuf cause = STRBUF_INIT;

	utf8_add_escaped(&cause, line, PROGRAM_CAUSE_CHARS);
	/* KafkaJS gives up on a topic that KRaft is still creating, but waits with ZooKeeper. */
	if (c->control->topology->replacement.nodes && strstr(line, "topic"))
		strbuf_addstr(
			&cause,
			"; Kafka was replaced: if a topic was missing, create it before the start");
	(void)err_set(&c->end, CODE_PROGRAM_ENDED,
		      "program '%s' ended with exit code %d%s; %s%s", c->plan->name,
		      exit_code, exit_code ? "" : " (if it may, give it 'finite: true')",
		      cause.len ? "its output ends with: " : "it printed nothing",
		      strbuf_text(&cause));
	strbuf_release(&cause);
	free(line);
	free(masked);
}

static void program_report_end(struct client *c)
{
	struct event ev = EVENT(PROGRAM, 0);
	struct program_status status;

	ev.exit_code = program_remove(c);
	status = c->status;
	status.exit_code = ev.exit_code;
	program_set_status(c, &status);
	ev.at_ns = control_now(c->control);
	ev.name = c->plan->name;
	control_write(c->control, &ev);
	if (ev.exit_code != 0 || !c->plan->is_finite) {
		if (c->end.kind == ERR_NONE)
			program_describe_end(c, ev.exit_code);
		log_info(c->plan->name, "exited by itself (exit code %d)", ev.exit_code);
	}
	atomic_store(&c->has_died, true);
}

static bool program_poll(struct client *c)
{
	struct user_program *p = c->data;

	if (!p->process)
		control_sleep(c->control, INT64_MAX);
	else if (!program_process_poll(p->process, LOAD_GLANCE_MS))
		program_report_end(c);
	return true;
}

/* False: it still runs. A shell ends at once, while the program that it started may still write its last records. */
static bool program_stop(struct client *c, int64_t timeout_ns)
{
	struct user_program *p = c->data;
	int64_t until_ns = control_now(c->control) + timeout_ns;

	program_process_signal(p->process, SIGTERM);
	program_process_signal(p->process, SIGCONT);
	while (program_process_poll(p->process, LOAD_GLANCE_MS) ||
	       !program_process_is_gone(p->process))
		if (control_now(c->control) >= until_ns ||
		    atomic_load(&c->control->interrupted))
			return false;
	return true;
}

static void program_end(struct client *c, struct client_effect *effect)
{
	if (effect->state == CLIENT_STOPPED && program_stop(c, CLIENT_STOP_NS)) {
		effect->at_ns = control_now(c->control);
	} else if (effect->state == CLIENT_STOPPED) {
		effect->state = CLIENT_KILLED;
		effect->fact = FACT_STOP_IGNORED;
		strbuf_addstr(&effect->text, "it did not react to SIGTERM");
	}
	(void)program_remove(c); /* the exit code is that of the shell */
}

static int program_change(struct client *c, struct client_effect *effect, struct err *e)
{
	struct user_program *p = c->data;

	if (p->process && !program_process_poll(p->process, 0))
		program_report_end(c);
	if (effect->state == CLIENT_RUNNING && !p->process)
		return program_start(c, e);
	if (effect->state == CLIENT_PAUSED && !p->process)
		return err_set(e, CODE_NO_EFFECT, "no effect: it has ended by itself");
	if (!p->process) {
		effect->fact = FACT_HAD_ENDED;
		strbuf_addstr(&effect->text, "it had ended by itself");
		return 0;
	}
	if (effect->state == CLIENT_RUNNING || effect->state == CLIENT_PAUSED)
		program_process_signal(
			p->process, effect->state == CLIENT_PAUSED ? SIGSTOP : SIGCONT);
	else
		program_end(c, effect);
	return 0;
}

static int64_t program_finish(struct client *c)
{
	struct user_program *p = c->data;

	if (p->process) {
		(void)program_stop(c, PROGRAM_QUIT_NS);
		(void)program_remove(c);
	}
	return 0;
}

static void program_release(struct client *c)
{
	struct user_program *p = c->data;

	if (p->process)
		(void)program_remove(c);
	free(atomic_exchange(&c->bootstrap_failure, NULL));
	service_log_free(p->log);
	command_environment_free(p->env);
	strbuf_release(&p->tail);
	free(p);
}

const struct client_ops program_ops = {.open = program_open,
				       .poll = program_poll,
				       .change = program_change,
				       .finish = program_finish,
				       .release = program_release};
