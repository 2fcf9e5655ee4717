#include "runner/run/undo_timers.h"

#include "base/format.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "runner/fault/heal.h"

#define POLL_NS (10 * NS_PER_MS)
/* interval between two checks of an unresponsive daemon */
#define UNRESPONSIVE_POLL_NS (100 * NS_PER_MS)
#define REPORT_NS            (5 * NS_PER_S) /* a lost daemon is reported within this time */

struct timed_task {
	struct timed *timed;
	struct timed_task *next;
	pthread_t thread;
	int64_t at_ns;
	int phase, action;
	char *name;
	struct ids nodes;
	int64_t *numbers;
	size_t n;
	/* or the change of clients that reverts the fault */
	struct client_change clients;
	char *workload; /* of `clients` */
	bool has_clients;
	struct strbuf text; /* what was undone */
	struct effect effect;
};

void timed_begin(struct timed *t)
{
	(void)pthread_mutex_init(&t->lock,
				 NULL); /* cannot fail with default attributes */
	t->first = NULL;
	atomic_store(&t->stop, false);
}

static void timed_task_emit_result(struct timed_task *task, int rc, const struct err *why)
{
	struct event ev = EVENT(ACTION, clock_now(task->timed->clock));
	char *code = rc < 0 ? xstrdup(code_text(why->code)) : NULL;

	ev.phase = task->phase;
	ev.action = task->action;
	ev.step = rc < 0 ? STEP_FAILED : STEP_UNDONE;
	ev.name = task->name;
	ev.text = task->text.buf ? task->text.buf : (char[]){""};
	ev.code = code;
	ev.ids = task->nodes;
	ev.effect = task->effect;
	ev.effect.flags |= EFFECT_IS_RECORDED;
	task->timed->emit(task->timed->arg, &ev);
	free(code);
}

/* Does the task start Docker daemons? Then it must not wait for them. */
static bool starts_engines(const struct timed_task *task)
{
	struct undo_entries engines;
	bool does = false;

	journal_list(task->timed->journal, UNDO_ENGINE, JOURNAL_ANY_NODE, &engines);
	for (size_t i = 0; i < engines.len; i++)
		for (size_t k = 0; k < task->n; k++)
			does = does || engines.item[i].number == task->numbers[k];
	undo_entries_release(&engines);
	return does;
}

static bool is_unresponsive(const struct timed_task *task)
{
	const struct timed *t = task->timed;

	return t->is_unresponsive && t->is_unresponsive(t->arg, &task->nodes) &&
	       !starts_engines(task);
}

/* Did reverting fail because of a daemon that is about to be reported as unresponsive? Waits for this report. */
static bool becomes_unresponsive(const struct timed_task *task, const struct err *e)
{
	const struct timed *t = task->timed;
	int64_t until = clock_now(t->clock) + REPORT_NS;

	while (t->is_unresponsive && cluster_engine_is_away(e) &&
	       !is_unresponsive(task) && !atomic_load(&t->stop) &&
	       clock_now(t->clock) < until)
		clock_sleep_until(t->clock, clock_now(t->clock) + UNRESPONSIVE_POLL_NS);
	return is_unresponsive(task);
}

/* Waits until the daemons respond, because nothing can be reverted before. False: the phases ended, or the
 * fault was reverted otherwise. */
static bool await_engines(struct timed_task *task)
{
	const struct clock *clock = task->timed->clock;

	if (!is_unresponsive(task))
		return true;
	log_warning(
		CODE_NOT_IN_TIME, "run",
		"'%s' is not reverted on time: waiting for a Docker daemon that does not respond",
		task->name);
	while (is_unresponsive(task)) {
		if (atomic_load(&task->timed->stop) ||
		    !journal_any_pending(task->timed->journal, task->numbers, task->n))
			return false;
		clock_sleep_until(clock, clock_now(clock) + UNRESPONSIVE_POLL_NS);
	}
	strbuf_addf(&task->text, "%s%s too late, for a Docker daemon did not answer",
		    task->text.len ? "; " : "",
		    DURATION_TEXT(clock_now(clock) - task->at_ns));
	return true;
}

/* Tries again if a daemon has stopped responding meanwhile. */
static int undo_all(struct timed_task *task, struct err *e)
{
	struct heal_report report = {.text = &task->text, .effect = &task->effect};
	int rc;

	do {
		if (!await_engines(task))
			return err_set(e, CODE_INTERRUPTED, "interrupted");
		*e = (struct err){0};
		rc = heal_with_report(task->timed->cluster, task->timed->journal,
				      task->numbers, task->n, &report, e);
	} while (rc < 0 && e->kind != ERR_INTERRUPTED && becomes_unresponsive(task, e));
	return rc;
}

static void timed_task_undo(struct timed_task *task)
{
	const struct timed *t = task->timed;
	struct err why = {0};
	int64_t at_ns;
	int rc;

	if (task->has_clients)
		rc = t->change_clients(t->arg, &task->clients, &task->text, &at_ns, &why);
	else if (journal_any_pending(task->timed->journal, task->numbers, task->n))
		rc = undo_all(task, &why);
	else
		return; /* it was reverted otherwise */
	if (rc < 0 && !task->has_clients && why.kind == ERR_INTERRUPTED)
		return; /* the run is ending, and reverts all faults */
	if (rc < 0)
		log_warning(CODE_NOT_IN_TIME, "run",
			    "'%s' could not be reverted on time: %s", task->name,
			    why.msg);
	/* If all clients run already, there is no event. */
	if (rc < 0 || !task->has_clients || task->text.len)
		timed_task_emit_result(task, rc, &why);
}

static void *wait_and_undo(void *arg)
{
	struct timed_task *task = arg;
	const struct clock *clock = task->timed->clock;

	while (!atomic_load(&task->timed->stop)) {
		int64_t now = clock_now(clock);

		if (now >= task->at_ns) {
			timed_task_undo(task);
			break;
		}
		clock_sleep_until(clock, task->at_ns - now < POLL_NS ? task->at_ns
								     : now + POLL_NS);
	}
	return NULL;
}

static void free_task(struct timed_task *task)
{
	free(task->name);
	free(task->numbers);
	free(task->workload);
	ids_release(&task->nodes);
	strbuf_release(&task->text);
	effect_release(&task->effect);
	free(task);
}

static struct timed_task *new_task(struct timed *t, const struct deferred_undo *l)
{
	struct timed_task *task = xcalloc(1, sizeof(*task));

	*task = (struct timed_task){.timed = t,
				    .at_ns = l->at_ns,
				    .phase = l->phase,
				    .action = l->action,
				    .name = xstrdup(l->name),
				    .numbers = xcalloc(l->n, sizeof(*l->numbers)),
				    .n = l->n,
				    .text = STRBUF_INIT};
	if (l->n)
		memcpy(task->numbers, l->numbers, l->n * sizeof(*l->numbers));
	task->has_clients = l->clients && t->change_clients;
	if (task->has_clients) {
		task->clients = *l->clients;
		task->workload = xstrdup(l->clients->workload);
		task->clients.workload = task->workload;
	}
	ids_copy(&task->nodes, l->nodes);
	return task;
}

void timed_add(struct timed *t, const struct deferred_undo *l)
{
	struct timed_task *task = new_task(t, l);

	(void)pthread_mutex_lock(&t->lock); /* fails on misuse only */
	if (pthread_create(&task->thread, NULL, wait_and_undo, task) == 0) {
		task->next = t->first;
		t->first = task;
		task = NULL;
	}
	(void)pthread_mutex_unlock(&t->lock);
	if (!task)
		return;
	log_warning(
		CODE_NOT_IN_TIME, "run",
		"cannot start a thread that ends '%s' on time; it lasts until the run reverts all faults",
		l->name);
	free_task(task);
}

void timed_end(struct timed *t)
{
	atomic_store(&t->stop, true);
	while (t->first) {
		struct timed_task *task = t->first;

		(void)pthread_join(task->thread, NULL); /* it ends soon */
		t->first = task->next;
		free_task(task);
	}
}
