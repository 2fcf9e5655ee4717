/* run_capture.c - starts and ends the capture of a run. */
#include "application/run/application_run.h"

#include "application/capture/capture.h"
#include "application/capture/log_check.h"
#include "base/mem.h"
#include "base/os.h"

#define LOG_CHECK_MAX_NS (300 * NS_PER_S)

static int64_t run_capture_time(void *arg, int32_t node, int64_t wall_ns)
{
	const struct running_scenario *r = arg;
	struct engine_watch *engine = atomic_load(&application_of(r)->capture.engine);

	return engine ? engine_watch_place(engine, node, wall_ns)
		      : clock_from_wall(&r->clock, wall_ns);
}

static bool run_capture_progress(void *arg, const char *text)
{
	if (text)
		running_stage(arg, "%s", text);
	return running_may_continue(arg);
}

int running_open_capture(struct running_scenario *r, struct err *e)
{
	struct run_capture *c = &application_of(r)->capture;
	bool captures_own = environment_get("KCHAOS_CAPTURE_OWN") != nullptr;

	if (!r->plan->capture)
		return 0;
	c->decoder = decoder_open(r->record, captures_own, e);
	return c->decoder ? 0 : -1;
}

void running_attach_capture(struct running_scenario *r, bool is_last)
{
	struct run_capture *c = &application_of(r)->capture;

	if (!c->decoder)
		return;
	atomic_store(&c->engine, r->engine);
	if (!c->capture) {
		const struct capture_job job = {.cluster = r->cluster,
						.clock = &r->clock,
						.sink = decoder_sink(c->decoder),
						.time_from_wall = run_capture_time,
						.arg = r};

		cluster_set_progress(r->cluster, run_capture_progress, r);
		c->capture = capture_new(&job);
		cluster_set_progress(r->cluster, nullptr, nullptr);
	}
	capture_attach(c->capture, is_last);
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
	struct run_capture *c = &application_of(r)->capture;
	struct socket_sample sample = {.at_ns = clock_now(&r->clock)};
	struct os_connection *all = NULL;
	size_t len = 0;

	if (!c->capture || !r->load || sample.at_ns < c->next_sample_ns)
		return;
	c->next_sample_ns = sample.at_ns + SOCKET_SAMPLE_EVERY_NS;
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
		decoder_add_sockets(c->decoder, sample);
	free(all);
}

void running_end_capture(struct running_scenario *r)
{
	struct run_capture *c = &application_of(r)->capture;

	if (!c->decoder || c->has_ended)
		return;
	capture_stop(c->capture);
	c->capture = NULL;
	c->has_ended = true;
	decoder_finish(c->decoder, clock_now(&r->clock));
}

static bool run_capture_may_continue(void *arg)
{
	return running_may_continue(arg);
}

int running_check_captured(struct running_scenario *r, struct err *e)
{
	struct run_capture *c = &application_of(r)->capture;
	const struct log_check_job job = {
		.cluster = r->topology,
		.clock = &r->clock,
		.until_ns = clock_now(&r->clock) + LOG_CHECK_MAX_NS,
		.are_replicas_missing = view_isr(&r->view, NULL).under_replicated > 0,
		.may_continue = run_capture_may_continue,
		.arg = r};

	if (!c->decoder || !log_check_is_needed(c->decoder))
		return 0;
	running_stage(r, "verifying the records of captured clients");
	return running_reason(r, log_check_run(c->decoder, &job, e), e);
}
