/* run_arrivals.c - after the last phase: looks up the ids of requests at the stages under `arrives`. */
#include "application/run/application_run.h"

#include "application/arrival/drain.h"
#include "base/format.h"
#include "base/mem.h"
#include "model/plan/path.h"
#include "model/plan/program.h"
#include "runner/analyse/common/records.h"

struct arrival_wait {
	struct stage_context context;
	atomic_bool cancel;
	struct drain **drains;
	size_t len;
	int64_t longest_ns, quiet_since_ns;
	/* for drain_catch_up(), and its result for all */
	bool is_thorough, has_caught_up;
};

static void sent_requests_read_assigned(struct sent_requests *s, const struct timeline *t,
					const struct workload_plan *w)
{
	s->assigned.member = w->id_from;
	for (size_t i = 0; w->id_from && i < t->len; i++) {
		const struct fact *f = &t->at[i].fact;

		if (fact_id(f) == FACT_ID_ASSIGNED && strcmp(t->at[i].name, w->name) == 0)
			assigned_ids_add(
				&s->assigned, fact_value(f, "id"),
				(uint32_t)strtoul(fact_value(f, "request"), NULL, 10));
	}
	assigned_ids_sort(&s->assigned);
}

int running_sent_requests(struct running_scenario *r, size_t workload,
			  struct sent_requests *out, struct err *e)
{
	const struct workload_plan *plan = &r->plan->workloads[workload];
	struct records rows;
	struct run recorded;
	int rc;

	*out = (struct sent_requests){
		.series = {plan->id_form, r->header.run_id, workload, 0}};
	record_flush(r->record);
	if (run_open(&recorded, r->opts->dir, e) < 0)
		return -1;
	rc = records_load(&rows, &recorded, workload, e);
	if (rc == 0) {
		out->len = rows.n_seqs;
		out->at = xcalloc(rows.n_seqs + 1, sizeof(*out->at));
		for (size_t i = 0; i < rows.len; i++)
			out->at[rows.items[i].seq] = (struct sent_request){
				rows.items[i].sent_ns, rows.items[i].done_ns,
				rows.items[i].outcome == OUTCOME_ACKED};
		sent_requests_read_assigned(out, &recorded.timeline, plan);
		if (plan->finds_path || path_has_aliases(plan))
			out->aliases = id_aliases_new(out->len);
		records_release(&rows);
	}
	run_close(&recorded);
	return rc;
}

static int arrival_wait_prepare(struct arrival_wait *w, struct running_scenario *r,
				struct err *e)
{
	struct application_run *app = application_of(r);

	for (size_t i = 0; i < r->plan->n_workloads; i++) {
		const struct workload_plan *plan = &r->plan->workloads[i];
		struct sent_requests sent;

		if (!workload_has_ids(plan))
			continue;
		if (running_sent_requests(r, i, &sent, e) < 0)
			return -1;
		w->drains[w->len++] = drain_new(&w->context, plan, sent);
		if (app->is_poisoned)
			drain_note_poison(w->drains[w->len - 1]);
		if (app->kept_arrivals)
			drain_keep_counts(w->drains[w->len - 1],
					  app->kept_arrivals->drains[w->len - 1]);
		if (plan->drain_timeout_ns > w->longest_ns)
			w->longest_ns = plan->drain_timeout_ns;
	}
	return 0;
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

static void arrival_catch_up_thread(void *arg)
{
	struct arrival_wait *w = arg;

	w->has_caught_up = true;
	for (size_t i = 0; i < w->len; i++)
		w->has_caught_up &= drain_catch_up(w->drains[i], w->is_thorough);
}

/* For the requests that have their rows by now. NULL on failure. */
static struct arrival_wait *arrival_wait_new(struct running_scenario *r, struct err *e)
{
	struct arrival_wait *w = xcalloc(1, sizeof(*w));

	w->context = running_stage_context(r, &w->cancel);
	w->drains = xcalloc(r->plan->n_workloads + 1, sizeof(struct drain *));
	if (arrival_wait_prepare(w, r, e) == 0)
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
	struct application_run *app = application_of(r);

	if (running_await_groups(r, e) < 0)
		return -1;
	w->quiet_since_ns = r->groups_moved_ns;
	running_stage(r, "waiting for the ids of the requests to arrive, at most %s",
		      DURATION_TEXT(w->longest_ns));
	if (arrival_wait_call(w, r, arrival_wait_thread, e) < 0)
		return -1;
	for (size_t i = 0; app->saved_arrivals && i < w->len; i++)
		drain_fall_back(w->drains[i], app->saved_arrivals->drains[i]);
	return 0;
}

/* An event says that its rows are complete, so they are on disk first. */
static int arrival_wait_record(const struct arrival_wait *w, struct running_scenario *r,
			       struct err *e)
{
	struct stream *rows = record_stream(r->record, "settle/arrived", e);
	SCOPED(timeline_release) struct timeline events = {0};

	if (!rows)
		return -1;
	for (size_t i = 0; i < w->len; i++)
		drain_write_rows(w->drains[i], rows);
	record_flush(r->record);
	if (record_failed(r->record, e))
		return -1;
	for (size_t i = 0; i < w->len; i++)
		drain_add_events(w->drains[i], &events);
	for (size_t i = 0; i < events.len; i++)
		running_event(r, &events.at[i]);
	return 0;
}

int running_await_arrivals(struct running_scenario *r, struct err *e)
{
	struct arrival_wait *w;
	int rc = -1;

	if (!plan_has_ids(r->plan))
		return 0;
	w = arrival_wait_new(r, e);
	if (w && arrival_wait_call(w, r, arrival_read_thread, e) == 0 &&
	    arrival_wait_run(w, r, e) == 0)
		rc = arrival_wait_record(w, r, e);
	arrival_wait_free(w);
	return rc < 0 ? -1 : running_note_writes(r, e);
}

int running_save_arrivals(struct running_scenario *r, struct err *e)
{
	struct application_run *app = application_of(r);
	int rc;

	if (!plan_has_ids(r->plan))
		return 0;
	arrival_wait_free(app->saved_arrivals);
	app->saved_arrivals = arrival_wait_new(r, e);
	rc = app->saved_arrivals
		     ? arrival_wait_call(app->saved_arrivals, r, arrival_read_thread, e)
		     : -1;
	cluster_set_cancel(r->cluster, &r->cancel);
	return rc;
}

static int arrival_wait_catch_up(struct arrival_wait *w, struct running_scenario *r,
				 struct err *e)
{
	int64_t until_ns = clock_now(&r->clock) + w->longest_ns;
	bool has_finished = true;

	while (arrival_wait_call(w, r, arrival_catch_up_thread, e) == 0) {
		for (size_t i = 0; w->has_caught_up && i < w->len; i++)
			has_finished &= drain_has_finished(w->drains[i]);
		if (w->has_caught_up)
			return has_finished;
		running_tell_wait(r, "ids are still on their way", until_ns);
		if (running_wait_until(r, clock_now(&r->clock) + NS_PER_S / 2, e) < 0)
			break;
	}
	return -1;
}

int running_catch_up_ids(struct running_scenario *r, enum drain_purpose purpose,
			 struct err *e)
{
	struct application_run *app = application_of(r);
	struct arrival_wait *w = arrival_wait_new(r, e), *old = w;
	int rc;

	if (!w)
		return -1;
	w->is_thorough = purpose == DRAIN_FOR_REPLAY;
	rc = arrival_wait_catch_up(w, r, e);
	if (r->phase != NO_PHASE)
		cluster_set_cancel(r->cluster, &r->cancel);
	if (rc >= 0 && purpose == DRAIN_FOR_POISON) {
		old = app->saved_arrivals;
		app->saved_arrivals = w;
	} else if (rc > 0 && purpose == DRAIN_FOR_REPLAY) {
		old = app->kept_arrivals;
		app->kept_arrivals = w;
	}
	arrival_wait_free(old);
	return rc;
}

void running_free_arrivals(struct running_scenario *r)
{
	struct application_run *app = application_of(r);

	arrival_wait_free(app->saved_arrivals);
	arrival_wait_free(app->kept_arrivals);
	app->saved_arrivals = app->kept_arrivals = NULL;
}
