/*
 * overload.c - checks whether the load is served before the first fault.
 *
 * If it is not, later results say nothing about failures. The run then ends without injecting a fault, and
 * the verdict is inconclusive (expect/verdict.c). A scenario without faults only measures, and continues.
 */
#include "runner/run/running.h"

#include "base/format.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/os.h"
#include "base/strbuf.h"
#include "runner/run/interim_verdict.h"
#include "runner/run/warmup.h"

#define POLL_NS (50 * NS_PER_MS)

void running_measure_contention(struct running_scenario *r)
{
	r->contended_ns = os_contended_ns();
	r->contended_since_ns = clock_now(&r->clock);
}

/* ", while programs waited for a processor 98 % of the time" since running_measure_contention(). */
static void overload_append_cpu_pressure(const struct running_scenario *r,
					 struct strbuf *text)
{
	int64_t waited = os_contended_ns() - r->contended_ns;
	int64_t took = clock_now(&r->clock) - r->contended_since_ns;

	if (r->contended_ns > 0 && took > 0)
		strbuf_addf(
			text,
			", while programs of this machine waited for a CPU %.0f %% of the time",
			100 * (double)waited / (double)took);
}

/* `what` was seen instead of a load that is served. */
static void overload_end_run(struct running_scenario *r, const char *what)
{
	struct event ev = EVENT(RUN, clock_now(&r->clock));
	struct strbuf text = STRBUF_INIT;

	strbuf_addstr(&text, what);
	overload_append_cpu_pressure(r, &text);
	event_set_fact(&ev, FACT(OVERLOADED, strbuf_text(&text)));
	running_event(r, &ev);
	event_release(&ev);
	running_stage(
		r, "responses are late or missing; the run ends before the first fault");
	strbuf_release(&text);
	r->is_overloaded = true;
}

int running_await_settling(struct running_scenario *r, struct err *e)
{
	enum settling_state state = SETTLING;
	SCOPED(settling_release) struct settling s = {};
	int rc = 0;

	running_stage(r, "waiting for the latency of the load to become stable");
	/* The first snapshot is expensive for new brokers, and would delay the load of the first phase. */
	snapshots_take(r->snapshots, NO_PHASE);
	running_measure_contention(r);
	settling_begin(&s, r->plan, clock_now(&r->clock));
	while (rc == 0 && state == SETTLING) {
		rc = running_wait_until(r, clock_now(&r->clock) + POLL_NS, e);
		(void)parts_look(r, &(struct run_wait){});
		running_count_workloads(r, clock_now(&r->clock));
		state = settling_update(&s, r->workloads, clock_now(&r->clock));
	}
	if (rc == 0 && state == OVERLOADED && plan_is_baseline(r->plan, NO_PHASE)) {
		SCOPED(text_free)
		char *what = xasprintf("responses to '%s' took up to %s",
				       r->plan->workloads[s.worst].name,
				       DURATION_TEXT(s.waited_ns));

		overload_end_run(r, what);
	} else if (rc == 0 && state != SETTLED) {
		SCOPED(text_free)
		char *seconds = xasprintf("%.0f",
					  ns_to_s(clock_now(&r->clock) - s.begin_ns));

		running_note(r, FACT(LATENCY_UNSTABLE, seconds));
	}
	return rc;
}

void running_check_served(struct running_scenario *r, int phase)
{
	struct err e = {0};
	SCOPED(text_free) char *what = nullptr;

	if (!plan_is_baseline(r->plan, phase))
		return;
	record_flush(r->record);
	what = interim_unserved_text(r->opts->dir, phase, &e);
	if (e.kind != ERR_NONE) /* if the cause persists, the end of the run reports it */
		log_debug("run", "phase %d has no interim verdict: %s", phase, e.msg);
	if (what)
		overload_end_run(r, what);
}
