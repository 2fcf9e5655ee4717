/* replicas.c - waits until all replicas are in sync, and compares their logs on the nodes' disks. */
#include "runner/admin/replicas.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "model/run/view_answers.h"
#include "runner/run/running.h"

#define POLL_NS   (50 * NS_PER_MS)
#define BEFORE_NS (20 * NS_PER_S)
#define AFTER_NS  (90 * NS_PER_S)

/* A gigabyte of log on three nodes is read in well under a minute. */
#define COMPARE_NS (120 * NS_PER_S)

/* Longer than a restart policy takes at first, and than Docker needs to report a start. */
#define STAYS_DOWN_NS (3 * NS_PER_S)

static bool broker_has_exited(const struct view *v, int32_t id)
{
	const struct node_view *n = view_node(v, id);

	return n && n->process == PROCESS_EXITED;
}

static size_t brokers_exited(const struct view *v)
{
	size_t n = 0;

	for (size_t i = 0; i < v->len; i++)
		n += v->nodes[i].roles & ROLE_BROKER &&
		     v->nodes[i].process == PROCESS_EXITED;
	return n;
}

bool replicas_wait_is_futile(const struct view *v)
{
	size_t len;
	const struct partition_view **all = view_partitions(v, &len);
	bool may_catch_up = false;

	for (size_t i = 0; i < len; i++)
		for (size_t k = 0; k < all[i]->replicas.len; k++)
			may_catch_up |= !broker_has_exited(v, all[i]->replicas.id[k]) &&
					!ids_has(&all[i]->isr, all[i]->replicas.id[k]);
	free(all);
	return brokers_exited(v) > 0 && !may_catch_up;
}

static bool running_wait_is_futile(struct running_scenario *r)
{
	struct view view;
	bool is;

	observer_view(r->observer, &view);
	is = replicas_wait_is_futile(&view);
	for (size_t i = 0; i < r->plan->n_topics; i++)
		is |= view_lacks_topic(&view, r->plan->topics[i].name);
	view_release(&view);
	return is;
}

/* Appends to `missing` which replicas were not in sync at the end of the time; nothing: all are. */
static int replicas_wait_in_sync(struct running_scenario *r, int64_t at_most_ns,
				 struct strbuf *missing, struct err *e)
{
	int64_t deadline = clock_now(&r->clock) + at_most_ns;
	int64_t hopeful_ns = clock_now(&r->clock);

	while (!running_holds(r, "isr", "full", NULL)) {
		int64_t now = clock_now(&r->clock);

		if (!running_wait_is_futile(r))
			hopeful_ns = now;
		if ((now >= deadline || now - hopeful_ns >= STAYS_DOWN_NS) &&
		    !running_holds(r, "isr", "full", missing))
			return 0;
		running_tell_wait(r, "not all replicas are in sync", deadline);
		if (running_wait_until(r, clock_now(&r->clock) + POLL_NS, e) < 0)
			return -1;
	}
	strbuf_clear(missing);
	return 0;
}

int running_begin_in_sync(struct running_scenario *r, struct err *e)
{
	struct strbuf missing = STRBUF_INIT;
	int rc = r->plan->n_topics ? replicas_wait_in_sync(r, BEFORE_NS, &missing, e) : 0;

	if (rc == 0 && missing.len > 0) {
		log_warning(
			CODE_ISR_INCOMPLETE, "run",
			"the first phase starts although not all replicas are in sync: %s",
			strbuf_text(&missing));
		running_note(r, FACT(NOT_IN_SYNC, strbuf_text(&missing)));
	}
	strbuf_release(&missing);
	return rc;
}

int running_end_in_sync(struct running_scenario *r, struct err *e)
{
	struct strbuf missing = STRBUF_INIT;
	int rc;

	running_stage(r, "waiting for all replicas to be in sync");
	rc = replicas_wait_in_sync(r, AFTER_NS, &missing, e);
	if (rc == 0 && missing.len > 0 && running_wait_is_futile(r))
		log_warning(
			CODE_ISR_INCOMPLETE, "run",
			"not all replicas can be in sync, because brokers have exited or topics are gone");
	else if (rc == 0 && missing.len > 0)
		log_warning(
			CODE_ISR_INCOMPLETE, "run",
			"not all replicas were in sync within %g s; the verification starts nevertheless",
			ns_to_s(AFTER_NS));
	strbuf_release(&missing);
	return rc;
}

/* ---- comparison, after all faults were reverted ---- */

struct replica_check {
	struct running_scenario *r;
	struct replicas_job job;
	struct err err;
	int rc;
	atomic_bool stop;
};

static bool replica_check_must_stop(void *arg)
{
	struct replica_check *k = arg;

	return atomic_load(&k->stop);
}

static void replica_check_post_event(void *arg, const struct event *ev)
{
	struct replica_check *k = arg;
	struct event now = *ev; /* the queue copies the texts */

	now.at_ns = clock_now(&k->r->clock);
	event_queue_put(&k->r->queue, &now);
}

static void replica_check_thread(void *arg)
{
	struct replica_check *k = arg;

	k->rc = replicas_compare(k->r->cluster, &k->job, &k->err);
}

/* Logs are compared from their beginning. */
static bool topic_has_long_history(const struct topic_plan *t)
{
	enum { HISTORY_RECORDS_MAX = 100000 };
	int64_t records = 0;

	for (int p = 0; p < t->partitions; p++)
		records += topic_start_offset(t, p);
	return records > HISTORY_RECORDS_MAX;
}

int running_compare_replicas(struct running_scenario *r, struct err *e)
{
	const char **topics = xcalloc(r->plan->n_topics + 1, sizeof(*topics));
	bool *is_long = xcalloc(r->plan->n_topics + 1, sizeof(*is_long));
	struct replica_check k = {.r = r,
				  .job = {.topics = topics,
					  .n_topics = r->plan->n_topics,
					  .has_long_history = is_long,
					  .timeout_ns = COMPARE_NS,
					  .stop = replica_check_must_stop,
					  .publish = replica_check_post_event,
					  .arg = &k}};
	int rc;

	for (size_t i = 0; i < r->plan->n_topics; i++) {
		topics[i] = r->plan->topics[i].name;
		is_long[i] = topic_has_long_history(&r->plan->topics[i]);
	}
	running_stage(r, "comparing the replicas on the nodes' disks");
	r->stage = "comparing replicas";
	rc = running_call(r, replica_check_thread, &k, &k.stop, e);
	if (k.rc < 0)
		running_note(r, FACT(REPLICAS_NOT_COMPARED, k.err.msg));
	free(is_long);
	free(topics);
	return rc;
}
