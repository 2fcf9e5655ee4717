/* run.c - runs one scenario: setup, phases, teardown. */
#include "runner/run/running.h"

#include "base/log.h"
#include "base/mem.h"
#include "runner/fault/node_data.h"

/* Called by the signal thread: ends all waiting. */
static void run_cancel_waits(void *arg)
{
	struct running_scenario *r = arg;

	atomic_store(&r->cancel, true);
	(void)pthread_mutex_lock(&r->interruptible_lock); /* fails on misuse only */
	if (r->interruptible)
		load_interrupt(r->interruptible);
	(void)pthread_mutex_unlock(&r->interruptible_lock);
}

static void running_release(struct running_scenario *r)
{
	view_release(&r->view);
	ids_release(&r->ended);
	service_watch_release(&r->services);
	running_free_cold_starts(r);
	parts_close(r);
	node_labels_release(&r->node_labels);
	event_queue_release(&r->queue);
	(void)pthread_mutex_destroy(&r->interruptible_lock);
	free(r->workloads);
	free(r->good_before);
	text_list_release(&r->leftovers);
	action_progress_release(&r->actions);
	r->header.plan = (struct plan){0}; /* borrowed */
	r->header.topology = (struct topology){0};
	run_header_release(&r->header);
}

int run_scenario(struct plan *plan, struct cluster *cluster, const struct run_opts *opts,
		 bool *out_recorded, struct err *e)
{
	SCOPED(running_release)
	struct running_scenario r = {.plan = plan,
				     .opts = opts,
				     .cluster = cluster,
				     .topology = cluster_topology(cluster),
				     .services = {.cluster = cluster, .plan = plan},
				     .phase = NO_PHASE,
				     .phase_end_ns = NEVER,
				     .stage = "starting"};
	int rc;

	*out_recorded = false;
	clock_start(&r.clock);
	event_queue_init(&r.queue);
	parts_open(&r);
	(void)pthread_mutex_init(&r.interruptible_lock, NULL);
	r.workloads = xcalloc(plan->n_workloads, sizeof(*r.workloads));
	r.good_before = xcalloc(plan->n_workloads, sizeof(*r.good_before));
	for (size_t i = 0; i < plan->n_workloads; i++)
		r.workloads[i] = (struct workload_status){
			.name = plan->workloads[i].name,
			.operation = workload_operation(&plan->workloads[i])};
	running_set_leftover(&r, CODE_INTERRUPTED, "nothing was started yet.");
	watchdog_follow(opts->watchdog, r.topology->project, opts->dir);
	cluster_set_cancel(cluster, &r.cancel);
	if (plan_needs_log_volumes(plan))
		cluster_use_log_volumes(cluster);
	rc = signals_begin(&r.signals, run_cancel_waits, &r, e);
	if (rc == 0) {
		rc = running_setup(&r, e);
		if (rc == 0 && !r.is_overloaded && !r.is_too_small)
			rc = running_phases(&r, e);
		if (rc == 0 && opts->rehearses && (r.is_overloaded || r.is_too_small))
			rc = err_set(
				e, CODE_REHEARSAL_FAILED,
				"the rehearsal failed: no record was written, or the responses came too late; check the traffic ('--url', '--topic', '--send', '--rate') and the logs in %s/logs",
				opts->dir);
		rc = running_teardown(&r, rc < 0, out_recorded, e);
		signals_end(&r.signals);
		if (opts->out_signalled)
			*opts->out_signalled = signals_seen(&r.signals) ||
					       atomic_load(&r.signals.must_skip_phases);
	}
	/* The recorded part gets a verdict, which says why it is inconclusive. */
	if (rc < 0 && e->code == CODE_CLUSTER_REMOVED && *out_recorded) {
		log_failure(e->code, "run", "%s", e->msg);
		*e = (struct err){0};
		rc = 0;
	}
	return rc;
}
