/* run_arrivals.c - after the last phase: looks up the ids of requests at the stages under `arrives`. */
#include "run/running.h"

#include "analyse/common/records.h"
#include "arrival/drain.h"
#include "base/format.h"
#include "base/mem.h"
#include "model/plan/program.h"

struct arrival_wait {
	struct stage_context context;
	atomic_bool cancel;
	struct drain **drains;
	size_t len;
	int64_t longest_ns, quiet_since_ns;
};

static int arrival_wait_add(struct arrival_wait *w, const struct running_scenario *r,
			    const struct run *recorded, size_t workload, struct err *e)
{
	const struct workload_plan *plan = &r->plan->workloads[workload];
	struct id_series series = {plan->id_form, r->header.run_id, workload};
	struct records requests;
	bool *is_accepted;

	if (records_load(&requests, recorded, workload, e) < 0)
		return -1;
	is_accepted = xcalloc(requests.n_seqs + 1, sizeof(*is_accepted));
	for (size_t i = 0; i < requests.len; i++)
		is_accepted[requests.items[i].seq] = requests.items[i].outcome ==
						     OUTCOME_ACKED;
	w->drains[w->len++] = drain_new(&w->context, plan, &series, is_accepted,
					requests.n_seqs);
	if (plan->drain_timeout_ns > w->longest_ns)
		w->longest_ns = plan->drain_timeout_ns;
	records_release(&requests);
	return 0;
}

static int arrival_wait_prepare(struct arrival_wait *w, struct running_scenario *r,
				struct err *e)
{
	struct run recorded;
	int rc = 0;

	record_flush(r->record);
	if (run_open(&recorded, r->opts->dir, e) < 0)
		return -1;
	for (size_t i = 0; i < r->plan->n_workloads && rc == 0; i++)
		if (workload_has_ids(&r->plan->workloads[i]))
			rc = arrival_wait_add(w, r, &recorded, i, e);
	run_close(&recorded);
	return rc;
}

static void arrival_wait_free(struct arrival_wait *w)
{
	if (!w)
		return;
	for (size_t i = 0; i < w->len; i++)
		drain_free(w->drains[i]);
	free(w->drains);
	free(w);
}

static int arrival_wait_call(struct arrival_wait *w, struct running_scenario *r,
			     void (*thread)(void *), struct err *e)
{
	int rc;

	cluster_set_cancel(r->cluster, &w->cancel);
	rc = running_call(r, thread, w, &w->cancel, e);
	cluster_set_cancel(r->cluster, NULL);
	return rc;
}

static void arrival_read_thread(void *arg)
{
	const struct arrival_wait *w = arg;

	for (size_t i = 0; i < w->len; i++)
		drain_read_stages(w->drains[i]);
}

/* For the requests that have their rows by now, with a first reading of all stages. NULL on failure. */
static struct arrival_wait *arrival_wait_new(struct running_scenario *r, struct err *e)
{
	struct arrival_wait *w = xcalloc(1, sizeof(*w));

	w->context = (struct stage_context){r->cluster, r->topology, &r->clock,
					    &w->cancel};
	w->drains = xcalloc(r->plan->n_workloads, sizeof(struct drain *));
	if (arrival_wait_prepare(w, r, e) == 0 &&
	    arrival_wait_call(w, r, arrival_read_thread, e) == 0)
		return w;
	arrival_wait_free(w);
	return NULL;
}

static void arrival_wait_thread(void *arg)
{
	const struct arrival_wait *w = arg;

	drain_all(w->drains, w->len, w->quiet_since_ns);
}

/* The quiet time of the ids runs while a group that is stuck is awaited. */
static int arrival_wait_run(struct arrival_wait *w, struct running_scenario *r,
			    struct err *e)
{
	if (running_await_groups(r, e) < 0)
		return -1;
	w->quiet_since_ns = r->groups_moved_ns;
	running_stage(r, "waiting for the ids of the requests to arrive, at most %s",
		      DURATION_TEXT(w->longest_ns));
	if (arrival_wait_call(w, r, arrival_wait_thread, e) < 0)
		return -1;
	for (size_t i = 0; r->saved_arrivals && i < w->len; i++)
		drain_fall_back(w->drains[i], r->saved_arrivals->drains[i]);
	return 0;
}

/* An event says that its rows are complete, so they are on disk first. */
static int arrival_wait_record(const struct arrival_wait *w, struct running_scenario *r,
			       struct err *e)
{
	struct stream *rows = record_stream(r->record, "settle/arrived", e);
	size_t next = 0;

	if (!rows)
		return -1;
	for (size_t i = 0; i < w->len; i++)
		drain_write_rows(w->drains[i], rows);
	record_flush(r->record);
	if (record_failed(r->record, e))
		return -1;
	for (size_t i = 0; i < r->plan->n_workloads; i++) {
		const struct workload_plan *plan = &r->plan->workloads[i];

		for (size_t stage = 0; stage < plan->n_arrives; stage++) {
			struct event ev = drain_stage_event(w->drains[next], stage);

			running_event(r, &ev);
			event_release(&ev);
		}
		next += workload_has_ids(plan);
	}
	return 0;
}

int running_await_arrivals(struct running_scenario *r, struct err *e)
{
	struct arrival_wait *w;
	int rc = -1;

	if (!plan_has_ids(r->plan))
		return running_await_groups(r, e);
	w = arrival_wait_new(r, e);
	if (w && arrival_wait_run(w, r, e) == 0)
		rc = arrival_wait_record(w, r, e);
	arrival_wait_free(w);
	return rc;
}

int running_save_arrivals(struct running_scenario *r, struct err *e)
{
	if (!plan_has_ids(r->plan))
		return 0;
	running_free_arrivals(r);
	r->saved_arrivals = arrival_wait_new(r, e);
	cluster_set_cancel(r->cluster, &r->cancel);
	return r->saved_arrivals ? 0 : -1;
}

void running_free_arrivals(struct running_scenario *r)
{
	arrival_wait_free(r->saved_arrivals);
	r->saved_arrivals = NULL;
}
