/*
 * request_pipe.c - one process of the user for all requests of a workload. It reads an id a line, and prints "ID ok" or
 * "ID failed", in any order. A thread reads its output, and starts it again if it ends.
 */
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "model/cluster/command_environment.h"
#include "model/kafka/kafka_error.h"
#include "runner/load/drivers/program_process.h"
#include "runner/load/drivers/request.h"

#define PIPE_RESTART_NS NS_PER_S
#define PIPE_LOOK_NS    (5 * NS_PER_MS)

enum { PIPE_OUTPUT_MAX = 32 * 1024 };

/* A request without an answer. */
struct pipe_wait {
	char id[REQUEST_ID_MAX];
	struct request_result result;
	bool is_written;
	struct pipe_wait *next;
};

struct request_pipe {
	struct control *control;
	const struct workload_plan *plan;
	pthread_t thread;
	atomic_int clients;
	atomic_bool is_wanted;

	/* for the rest */
	pthread_mutex_t lock;
	/* NULL: it does not run. Only the thread changes it. */
	struct program_process *process;
	struct pipe_wait *waits;
	/* its last lines */
	struct strbuf output;
};

/* ---- its thread ---- */

static bool pipe_line_says(const char *line, const char *id, const char *word)
{
	if (!str_starts(line, id))
		return false;
	line += strlen(id);
	line += strspn(line, " \t");
	return str_starts(line, word) && strcspn(line, " \t\r:") == strlen(word);
}

static void pipe_on_line(void *arg, const char *line)
{
	struct request_pipe *p = arg;
	int64_t now_ns = control_now(p->control);

	(void)pthread_mutex_lock(&p->lock);
	for (struct pipe_wait *w = p->waits; w; w = w->next) {
		if (w->result.done_ns != NEVER)
			continue;
		if (pipe_line_says(line, w->id, "ok"))
			w->result = (struct request_result){OUTCOME_ACKED, 0, 0, now_ns};
		else if (pipe_line_says(line, w->id, "failed"))
			w->result = (struct request_result){
				OUTCOME_REJECTED, ERROR_EXIT_CODES + 1, 1, now_ns};
	}
	if (p->output.len > PIPE_OUTPUT_MAX)
		strbuf_clear(&p->output);
	strbuf_addf(&p->output, "%s\n", line);
	(void)pthread_mutex_unlock(&p->lock);
}

static void pipe_set_process(struct request_pipe *p, struct program_process *process)
{
	(void)pthread_mutex_lock(&p->lock);
	p->process = process;
	(void)pthread_mutex_unlock(&p->lock);
}

/* It may have sent what it has not answered, so the outcome stays unknown. */
static void pipe_note_end(struct request_pipe *p, int exit_code)
{
	(void)pthread_mutex_lock(&p->lock);
	for (struct pipe_wait *w = p->waits; w; w = w->next)
		if (w->is_written && w->result.done_ns == NEVER)
			w->result = (struct request_result){OUTCOME_UNKNOWN,
							    ERROR_EXIT_CODES + exit_code,
							    -1, control_now(p->control)};
	(void)pthread_mutex_unlock(&p->lock);
}

static void pipe_run_process(struct request_pipe *p)
{
	char **env = command_environment_add(
		command_environment_of_program(p->control->topology),
		&p->control->setup_values);
	const struct program_spec spec = {.command = p->plan->target,
					  .dir = ".",
					  .env = env,
					  .on_line = pipe_on_line,
					  .arg = p,
					  .has_input = true};
	struct err e = {0};
	struct program_process *process = program_process_start(&spec, &e);
	int exit_code;

	command_environment_free(env);
	if (!process) {
		pipe_on_line(p, e.msg);
		return;
	}
	pipe_set_process(p, process);
	while (atomic_load(&p->clients) && program_process_poll(process, LOAD_GLANCE_MS))
		;
	pipe_set_process(p, NULL);
	exit_code = program_process_free(process);
	pipe_note_end(p, exit_code);
	if (control_is_scheduling(p->control) && !control_must_give_up(p->control))
		log_info(p->plan->name,
			 "its command ended (exit code %d), and is started again",
			 exit_code);
}

static void *pipe_thread(void *arg)
{
	struct request_pipe *p = arg;
	int64_t next_ns = 0;

	while (atomic_load(&p->clients)) {
		if (atomic_load(&p->is_wanted) && control_now(p->control) >= next_ns) {
			next_ns = control_now(p->control) + PIPE_RESTART_NS;
			pipe_run_process(p);
		}
		control_sleep(p->control, INT64_MAX);
	}
	return NULL;
}

/* ---- its clients ---- */

static void pipe_free(struct request_pipe *p)
{
	(void)pthread_mutex_destroy(&p->lock);
	strbuf_release(&p->output);
	free(p);
}

int request_pipe_open(struct request_client *a, struct request_pipe *shared,
		      struct err *e)
{
	struct request_pipe *p = shared ? shared : xcalloc(1, sizeof(*p));

	atomic_fetch_add(&p->clients, 1);
	if (!shared) {
		p->control = a->control;
		p->plan = a->plan;
		(void)pthread_mutex_init(&p->lock, NULL);
		if (pthread_create(&p->thread, NULL, pipe_thread, p) != 0) {
			pipe_free(p);
			return err_set(e, CODE_NO_RESOURCE, "cannot start a thread");
		}
	}
	a->pipe = p;
	return 0;
}

void request_pipe_close(struct request_client *a)
{
	if (!a->pipe || atomic_fetch_sub(&a->pipe->clients, 1) > 1)
		return;
	(void)pthread_join(a->pipe->thread, NULL);
	pipe_free(a->pipe);
}

/* Under the lock, which it gives up while it sleeps. */
static void pipe_await_answer(const struct request_client *a, struct pipe_wait *w,
			      int64_t until_ns)
{
	struct request_pipe *p = a->pipe;
	char *line = xasprintf("%s\n", w->id);

	while (w->result.done_ns == NEVER && !request_must_end(a) &&
	       control_now(a->control) < until_ns) {
		if (!w->is_written && p->process)
			w->is_written = program_process_write(p->process, line);
		(void)pthread_mutex_unlock(&p->lock);
		control_sleep(a->control, control_now(a->control) + PIPE_LOOK_NS);
		(void)pthread_mutex_lock(&p->lock);
	}
	free(line);
	if (!w->is_written)
		w->result = (struct request_result){OUTCOME_REJECTED, REQUEST_NEVER_SENT,
						    -1, NEVER};
	else if (w->result.done_ns == NEVER && !request_must_end(a))
		w->result.error = CLIENT_ERR_TIMED_OUT;
}

void request_pipe(struct request_client *a, int64_t until_ns, struct request_result *out)
{
	struct request_pipe *p = a->pipe;
	struct pipe_wait *w = xcalloc(1, sizeof(*w)), **at = &p->waits;

	w->result = *out;
	(void)request_id_write(w->id, &a->ids, a->seq);
	atomic_store(&p->is_wanted, true);
	(void)pthread_mutex_lock(&p->lock);
	w->next = p->waits;
	p->waits = w;
	pipe_await_answer(a, w, until_ns);
	while (*at != w)
		at = &(*at)->next;
	*at = w->next;
	if (w->result.error && !control_warmup_is_over(a->control))
		request_keep_output(a, strbuf_text(&p->output));
	(void)pthread_mutex_unlock(&p->lock);
	*out = w->result;
	free(w);
}
