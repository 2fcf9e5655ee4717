/* request_pause.c - pauses the requests to the application, and waits until it has done their work. */
#include "application/run/application_run.h"

#include "model/plan/program.h"
#include "model/run/client_habits.h"
#include "model/run/watched.h"

#define PAUSE_LOOK_NS (100 * NS_PER_MS)
/* A group that has not committed within this time is not going to. */
#define PAUSE_SILENCE_NS  (2 * AUTO_COMMIT_NS + 2 * NS_PER_S)
#define PAUSE_CATCH_UP_NS (180 * NS_PER_S)
/* The observer has seen a record after this time. */
constexpr int64_t PAUSE_SEEN_NS = 3 * PAUSE_LOOK_NS;

enum { PAUSE_CLIENTS_MAX = 64 };

static bool workload_asks_application(const struct workload_plan *w)
{
	return w->kind == WORKLOAD_REQUEST && operation_is_of_application(w->ask);
}

void running_pause_requests(struct running_scenario *r)
{
	running_milestone(r, MARK_PAUSED);
	for (size_t i = 0; i < r->plan->n_workloads; i++)
		if (workload_asks_application(&r->plan->workloads[i]))
			load_set_interval(r->load, i, 0);
}

void running_resume_requests(struct running_scenario *r)
{
	running_milestone(r, MARK_UNPAUSED);
	application_of(r)->resumed_ns = clock_now(&r->clock);
	for (size_t i = 0; i < r->plan->n_workloads; i++)
		if (workload_asks_application(&r->plan->workloads[i]))
			load_set_interval(r->load, i, r->plan->workloads[i].every_ns);
}

static bool pause_has_open_request(const struct running_scenario *r)
{
	const struct live_counters *clients[PAUSE_CLIENTS_MAX];
	bool has = false;

	for (size_t i = 0; i < r->plan->n_workloads; i++) {
		size_t n = workload_asks_application(&r->plan->workloads[i])
				   ? load_counters(r->load, i, clients, PAUSE_CLIENTS_MAX)
				   : 0;

		for (size_t k = 0; k < n && k < PAUSE_CLIENTS_MAX; k++)
			has |= counter_read(&clients[k]->oldest_due_ns) != NEVER;
	}
	return has;
}

/* Each ends by its timeout. The last wait is for its row. */
static int pause_await_responses(struct running_scenario *r, struct err *e)
{
	for (bool was_open = true; was_open;) {
		was_open = pause_has_open_request(r);
		if (running_wait_until(r, clock_now(&r->clock) + PAUSE_LOOK_NS, e) < 0)
			return -1;
	}
	return 0;
}

/* Of the groups that commit. Those without members are not going to catch up. */
struct pause_lag {
	int64_t all, with_members;
};

enum pause_work {
	WORK_FAILED = -1,
	/* Some does not get done. */
	WORK_LEFT,
	/* The groups have done what they had, and get more from another source than the requests. */
	WORK_GOES_ON,
	WORK_DONE,
};

static void pause_free_ends(struct watched **w)
{
	watched_free(*w);
}

/* Up to the ends in `then`. */
static struct pause_lag pause_measure_lag(struct running_scenario *r,
					  const struct watched *then, struct strbuf *seen)
{
	SCOPED(pause_free_ends) struct watched *w = running_watched(r);
	struct pause_lag lag = {};

	strbuf_clear(seen);
	for (size_t i = 0; w && i < w->n_groups; i++) {
		const struct watched_group *g = &w->groups[i];
		int64_t n = watched_lag(g, then);

		if (!n || !watched_group_commits(g) ||
		    plan_owns_group(r->plan, g->name) ||
		    text_list_has(&application_of(r)->client_waits.unawaited_groups,
				  g->name))
			continue;

		SCOPED(text_free) char *name = watched_shown_name(g->name);

		lag.all += n;
		lag.with_members += g->members > 0 ? n : 0;
		strbuf_addf(seen, "%sgroup %s is %lld records behind",
			    seen->len ? ", " : "", name, (long long)n);
	}
	return lag;
}

/* Until the groups have passed the ends in `then`. Then the result is WORK_GOES_ON. */
static enum pause_work pause_await_ends(struct running_scenario *r,
					const struct watched *then, int64_t until_ns,
					struct err *e)
{
	SCOPED(strbuf_release) struct strbuf seen = STRBUF_INIT;
	struct pause_lag lag = pause_measure_lag(r, then, &seen);
	int64_t moved_ns = clock_now(&r->clock);

	while (lag.with_members) {
		const int64_t before = lag.all, now_ns = clock_now(&r->clock);

		if (now_ns >= until_ns || now_ns - moved_ns >= PAUSE_SILENCE_NS)
			return WORK_LEFT;
		running_tell_wait(r, strbuf_text(&seen), until_ns);
		if (running_wait_until(r, now_ns + PAUSE_LOOK_NS, e) < 0)
			return WORK_FAILED;
		lag = pause_measure_lag(r, then, &seen);
		moved_ns = lag.all != before ? now_ns : moved_ns;
	}
	return WORK_GOES_ON;
}

static size_t pause_count_grown_topics(const struct watched *start,
				       const struct watched *now)
{
	size_t n = 0;

	for (size_t i = 0; now && i < now->n_topics; i++)
		n += now->topics[i].n_readers &&
		     now->topics[i].written > watched_written(start, now->topics[i].name);
	return n;
}

/* Each round takes the work one topic further, so it is done after one for each topic that it can have reached since the start. */
static enum pause_work pause_await_groups(struct running_scenario *r, struct err *e)
{
	SCOPED(pause_free_ends) struct watched *start = running_watched(r);
	const int64_t until_ns = clock_now(&r->clock) + PAUSE_CATCH_UP_NS;
	SCOPED(strbuf_release) struct strbuf seen = STRBUF_INIT;
	enum pause_work work = WORK_GOES_ON;

	for (size_t round = 0; work == WORK_GOES_ON; round++) {
		if (running_wait_until(r, clock_now(&r->clock) + PAUSE_SEEN_NS, e) < 0)
			return WORK_FAILED;

		SCOPED(pause_free_ends) struct watched *then = running_watched(r);
		const struct pause_lag lag = pause_measure_lag(r, then, &seen);

		if (!lag.with_members)
			return lag.all ? WORK_LEFT : WORK_DONE;
		if (round > pause_count_grown_topics(start, then))
			return lag.all > lag.with_members ? WORK_LEFT : WORK_GOES_ON;
		work = pause_await_ends(r, then, until_ns, e);
	}
	return work;
}

int running_drain(struct running_scenario *r, enum drain_purpose purpose, struct err *e)
{
	if (pause_await_responses(r, e) < 0)
		return -1;

	enum pause_work work = pause_await_groups(r, e);
	const int has_ids = work == WORK_FAILED ? -1
						: running_catch_up_ids(r, purpose, e);

	if (has_ids > 0 && work != WORK_LEFT)
		work = pause_await_groups(r, e);
	if (has_ids < 0 || work == WORK_FAILED)
		return -1;
	return has_ids && (work == WORK_DONE ||
			   (work == WORK_GOES_ON && purpose != DRAIN_FOR_INVARIANT));
}
