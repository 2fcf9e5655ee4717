#include "application/run/run_capture.h"

#include "application/capture/capture.h"
#include "application/capture/log_check.h"
#include "base/mem.h"
#include "base/os.h"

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

void running_start_capture(struct running_scenario *r)
{
	if (!r->capture)
		return;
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

static void sample_add_sockets(struct socket_sample *sample,
			       const struct os_connection *all, size_t len, pid_t session,
			       const char *program)
{
	/* Of other processes, only those before Docker's proxy: its own sockets have the same totals. */
	for (size_t i = 0; i < len; i++)
		if (all[i].session == session && (session || all[i].is_to_loopback))
			*GROW(sample->sockets, sample->len) = (struct owned_socket){
				all[i].sent, all[i].received, program};
}

void running_sample_sockets(struct running_scenario *r)
{
	struct socket_sample sample = {.at_ns = clock_now(&r->clock)};
	struct os_connection *all = NULL;
	size_t len = 0;

	if (!r->capture || !r->capture->capture || !r->load ||
	    sample.at_ns < r->capture->next_sample_ns)
		return;
	r->capture->next_sample_ns = sample.at_ns + SOCKET_SAMPLE_EVERY_NS;
	for (size_t i = 0; i < r->plan->n_programs; i++) {
		const char *name = r->plan->programs[i].name;
		pid_t session = load_program_session(r->load, name);

		if (!session)
			continue;
		all = all ? all : os_connections(&len);
		os_find_holders(session, all, len);
		sample_add_sockets(&sample, all, len, session, name);
	}
	sample_add_sockets(&sample, all, len, 0, "");
	if (sample.len)
		decoder_add_sockets(r->capture->decoder, sample);
	free(all);
}

void running_end_capture(struct running_scenario *r)
{
	if (!r->capture || r->capture->has_ended)
		return;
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
	running_stage(r, "verifying the records of captured clients");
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
