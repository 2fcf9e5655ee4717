/* fit_rate.c - before the first fault: lowers the rate of requests to what the slowest group can process. */
#include "application/run/application_run.h"

#include "application/run/reader_pace.h"
#include "base/mem.h"
#include "model/plan/program.h"
#include "model/run/client_habits.h"

#define FIT_DECIDE_NS (13 * NS_PER_S)
#define FIT_DRAIN_NS  (180 * NS_PER_S)
/* The analysis learns in this time how often a group commits. */
#define FIT_STEADY_NS (2 * AUTO_COMMIT_NS + NS_PER_S)
#define FIT_ROUND_NS  (10 * NS_PER_MS)
/* A reader must also work off what an outage leaves. */
#define FIT_RESERVE 2

static bool plan_fits_rate(const struct plan *p)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (p->workloads[i].fits_rate)
			return true;
	return false;
}

static struct pace_sample fit_sample(const struct watched *w,
				     const struct live_traffic *t,
				     const struct watched_group *g, int64_t now_ns)
{
	struct pace_sample s = {
		.at_ns = now_ns,
		.lag = watched_lag(g, w),
		.polled_ns = reader_pace_polled_ns(t, g->name, (size_t)g->members)};

	for (size_t i = 0; i < g->n_positions; i++) {
		const struct group_position *p = &g->positions[i];
		int64_t end = watched_end(w, p->topic, p->partition);

		if (!p->is_read || end < 0)
			continue;
		s.partitions++;
		s.written += end;
		s.commits += p->is_committed ? p->offset + 1 : 0;
	}
	return s;
}

void running_sample_paces(struct running_scenario *r)
{
	struct application_run *app = application_of(r);
	int64_t now_ns = clock_now(&r->clock);
	struct live_traffic traffic;
	struct watched *w;

	if (!plan_fits_rate(r->plan) || now_ns < app->paces_seen_ns + PACE_SAMPLE_NS)
		return;
	app->paces_seen_ns = now_ns;
	w = running_watched(r);
	traffic = running_copy_traffic(r);
	for (size_t i = 0; w && i < w->n_groups; i++) {
		const struct watched_group *g = &w->groups[i];

		if (i == app->n_paces)
			(void)GROW(app->paces, app->n_paces);
		if (g->members > 0 &&
		    !text_list_has(&app->client_waits.unawaited_groups, g->name))
			reader_pace_add(&app->paces[i],
					fit_sample(w, &traffic, g, now_ns));
		else
			app->paces[i] = (struct reader_pace){0};
	}
	live_traffic_release(&traffic);
	watched_free(w);
}

typedef bool pace_test_fn(const struct reader_pace *p);

static bool pace_is_unknown(const struct reader_pace *p)
{
	return reader_pace_state(p) == PACE_UNKNOWN;
}

static bool pace_is_behind(const struct reader_pace *p)
{
	return reader_pace_state(p) == PACE_BEHIND;
}

static bool pace_may_commit_soon(const struct reader_pace *p)
{
	return p->n_samples && (p->busy_from.at_ns || p->silence_ns <= FIT_STEADY_NS);
}

static const struct reader_pace *fit_find(const struct running_scenario *r,
					  pace_test_fn *test)
{
	struct application_run *app = application_of(r);

	for (size_t i = 0; i < app->n_paces; i++)
		if (test(&app->paces[i]))
			return &app->paces[i];
	return NULL;
}

static int fit_wait_while(struct running_scenario *r, pace_test_fn *test, int64_t most_ns,
			  struct err *e)
{
	int64_t until_ns = clock_now(&r->clock) + most_ns;

	while (fit_find(r, test) && clock_now(&r->clock) < until_ns) {
		running_tell_wait(r, "a group is behind", until_ns);
		if (running_wait_until(r, clock_now(&r->clock) + PACE_SAMPLE_NS, e) < 0)
			return -1;
		running_sample_paces(r);
	}
	return 0;
}

/* Caller frees. */
static char *fit_group_name(struct running_scenario *r, const struct reader_pace *p)
{
	struct watched *w = running_watched(r);
	char *name = watched_shown_name(w->groups[p - application_of(r)->paces].name);

	watched_free(w);
	return name;
}

static void fit_pause(struct running_scenario *r, const struct reader_pace *behind)
{
	struct application_run *app = application_of(r);
	char *name = fit_group_name(r, behind);

	running_stage(
		r,
		"group %s is %lld records behind; the requests pause until it has committed them ('--rate' skips this)",
		name, (long long)behind->last.lag);
	free(name);
	for (size_t i = 0; i < app->n_paces; i++)
		if (pace_is_behind(&app->paces[i]))
			app->paces[i].paused = app->paces[i].last;
	for (size_t i = 0; i < r->plan->n_workloads; i++)
		if (r->plan->workloads[i].fits_rate)
			load_set_interval(r->load, i, 0);
}

void workload_lower_rate(struct workload_plan *w, double overload)
{
	double wanted_ns = (double)w->every_ns * overload * FIT_RESERVE;

	w->every_ns = wanted_ns < (double)RAREST_REQUESTS_NS
			      ? (int64_t)wanted_ns / FIT_ROUND_NS * FIT_ROUND_NS
			      : RAREST_REQUESTS_NS;
	w->was_slowed = true;
}

static void fit_lower(struct running_scenario *r, struct workload_plan *w,
		      const struct reader_pace *slowest)
{
	double overload = reader_pace_overload(slowest);
	char pace[32], rate[32], *name;

	if (overload < PACE_LEAST_OVERLOAD || w->every_ns >= RAREST_REQUESTS_NS)
		return;
	workload_lower_rate(w, overload);
	name = fit_group_name(r, slowest);
	(void)snprintf(pace, sizeof(pace), "%.1f", reader_pace_per_s(slowest));
	(void)snprintf(rate, sizeof(rate), "%.1f", 1 / ns_to_s(w->every_ns));
	running_announce(r, FACT(RATE_LOWERED, name, pace, rate));
	free(name);
}

static void fit_resume(struct running_scenario *r)
{
	struct application_run *app = application_of(r);
	const struct reader_pace *slowest = app->paces,
				 *behind = fit_find(r, pace_is_behind);

	for (size_t i = 1; i < app->n_paces; i++)
		if (reader_pace_overload(&app->paces[i]) > reader_pace_overload(slowest))
			slowest = &app->paces[i];
	running_milestone(r, MARK_RESUMED);
	app->resumed_ns = clock_now(&r->clock);
	for (size_t i = 0; i < r->plan->n_workloads; i++) {
		struct workload_plan *w = &r->plan->workloads[i];

		if (!w->fits_rate)
			continue;
		fit_lower(r, w, slowest);
		load_set_interval(r->load, i, w->every_ns);
	}
	if (behind) {
		SCOPED(text_free) char *name = fit_group_name(r, behind);

		running_announce(r, FACT(RATE_UNFITTED, name));
	}
}

static int64_t fit_steady_ns(const struct running_scenario *r)
{
	if (r->opts->rehearses)
		return RAREST_REQUESTS_NS;
	return fit_find(r, pace_may_commit_soon) ? FIT_STEADY_NS : START_ONLY_NS;
}

int running_fit_rate(struct running_scenario *r, struct err *e)
{
	const struct reader_pace *behind;

	if (fit_wait_while(r, pace_is_unknown, FIT_DECIDE_NS, e) < 0)
		return -1;
	behind = fit_find(r, pace_is_behind);
	if (!behind)
		return 0;
	fit_pause(r, behind);
	if (fit_wait_while(r, reader_pace_is_draining, FIT_DRAIN_NS, e) < 0)
		return -1;
	fit_resume(r);
	if (running_write_header(r, e) < 0)
		return -1;
	return running_wait_until(r, clock_now(&r->clock) + fit_steady_ns(r), e);
}
