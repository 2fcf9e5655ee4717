#include "run/run_capture.h"

#include "base/mem.h"
#include "capture/capture.h"
#include "capture/log_check.h"
#include "cluster/sidecar.h"

#define LOG_CHECK_MAX_NS (300 * NS_PER_S)

static int64_t run_capture_time(void *arg, int32_t node, int64_t wall_ns)
{
	const struct running_scenario *r = arg;
	struct engine_watch *engine = atomic_load(&r->capture->engine);

	return engine ? engine_watch_place(engine, node, wall_ns)
		      : clock_from_wall(&r->clock, wall_ns);
}

static bool run_capture_progress(void *arg, const char *text)
{
	if (text)
		running_stage(arg, "%s", text);
	return running_may_continue(arg);
}

static void run_capture_begin(struct running_scenario *r)
{
	const struct capture_job job = {.cluster = r->cluster,
					.clock = &r->clock,
					.sink = decoder_sink(r->capture->decoder),
					.time_from_wall = run_capture_time,
					.arg = r};

	if (r->capture->capture)
		return;
	cluster_set_progress(r->cluster, run_capture_progress, r);
	r->capture->capture = capture_new(&job);
	cluster_set_progress(r->cluster, NULL, NULL);
}

static void run_capture_on_start_step(void *arg)
{
	struct running_scenario *r = arg;

	run_capture_begin(r);
	capture_attach(r->capture->capture, false);
}

int running_open_capture(struct running_scenario *r, struct err *e)
{
	struct decoder *decoder;

	if (!r->plan->capture)
		return 0;
	decoder = decoder_open(r->record, environment_get("KCHAOS_CAPTURE_OWN") != NULL,
			       e);
	if (!decoder)
		return -1;
	r->capture = xcalloc(1, sizeof(*r->capture));
	r->capture->decoder = decoder;
	cluster_on_start_step(r->cluster, run_capture_on_start_step, r);
	return 0;
}

void running_attach_capture(struct running_scenario *r)
{
	if (!r->capture)
		return;
	atomic_store(&r->capture->engine, r->engine);
	run_capture_begin(r);
	capture_attach(r->capture->capture, true);
}

void running_end_capture(struct running_scenario *r)
{
	if (!r->capture || r->capture->has_ended)
		return;
	cluster_on_start_step(r->cluster, NULL, NULL);
	capture_stop(r->capture->capture);
	r->capture->capture = NULL;
	r->capture->has_ended = true;
	decoder_finish(r->capture->decoder, clock_now(&r->clock));
}

static bool run_capture_may_continue(void *arg)
{
	return running_may_continue(arg);
}

int running_check_captured(struct running_scenario *r, struct err *e)
{
	const struct log_check_job job = {
		.cluster = r->topology,
		.clock = &r->clock,
		.until_ns = clock_now(&r->clock) + LOG_CHECK_MAX_NS,
		.are_replicas_missing = view_isr(&r->view, NULL).under_replicated > 0,
		.may_continue = run_capture_may_continue,
		.arg = r};

	if (!r->capture || !log_check_is_needed(r->capture->decoder))
		return 0;
	running_stage(r, "reading back the records of captured clients");
	return running_reason(r, log_check_run(r->capture->decoder, &job, e), e);
}

void running_free_capture(struct running_scenario *r)
{
	if (!r->capture)
		return;
	running_end_capture(r);
	decoder_free(r->capture->decoder);
	free(r->capture);
	r->capture = NULL;
}
