/* request_pause.c - pauses the requests to the application, and waits until it has done all its work. */
#include "application/run/application_run.h"

#include "model/plan/program.h"
#include "model/run/client_habits.h"
#include "model/run/watched.h"

#define PAUSE_LOOK_NS (100 * NS_PER_MS)
/* A group that has not committed within this time is not going to. */
#define PAUSE_SILENCE_NS  (2 * AUTO_COMMIT_NS + 2 * NS_PER_S)
#define PAUSE_CATCH_UP_NS (180 * NS_PER_S)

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
	/* the records that those with lag have committed so far */
	int64_t committed;
};

static struct pause_lag pause_measure_lag(struct running_scenario *r, struct strbuf *seen)
{
	struct watched *w = running_watched(r);
	struct pause_lag lag = {0};

	strbuf_clear(seen);
	for (size_t i = 0; w && i < w->n_groups; i++) {
		const struct watched_group *g = &w->groups[i];
		int64_t n = watched_lag(g, w);
		char *name;

		if (!n || !watched_group_commits(g) ||
		    plan_owns_group(r->plan, g->name) ||
		    text_list_has(&application_of(r)->client_waits.unawaited_groups,
				  g->name))
			continue;
		lag.all += n;
		lag.committed += g->committed.total;
		lag.with_members += g->members > 0 ? n : 0;
		name = watched_shown_name(g->name);
		strbuf_addf(seen, "%sgroup %s is %lld records behind",
			    seen->len ? ", " : "", name, (long long)n);
		free(name);
	}
	watched_free(w);
	return lag;
}

/* 1: no group has lag. The observer needs a moment to see the last records. */
static int pause_await_groups(struct running_scenario *r, struct err *e)
{
	int64_t moved_ns = clock_now(&r->clock), until_ns = moved_ns + PAUSE_CATCH_UP_NS;
	struct pause_lag lag = {-1, -1, -1};
	SCOPED(strbuf_release) struct strbuf seen = STRBUF_INIT;
	int rc = 0;

	for (int calm = 0; rc == 0 && calm < 3;) {
		int64_t before = lag.committed, now_ns = clock_now(&r->clock);

		lag = pause_measure_lag(r, &seen);
		moved_ns = lag.committed != before ? now_ns : moved_ns;
		calm = lag.with_members ? 0 : calm + 1;
		if (now_ns >= until_ns || now_ns - moved_ns >= PAUSE_SILENCE_NS)
			break;
		running_tell_wait(r, strbuf_text(&seen), until_ns);
		rc = running_wait_until(r, now_ns + PAUSE_LOOK_NS, e);
	}
	return rc < 0 ? -1 : !lag.all;
}

int running_drain(struct running_scenario *r, enum drain_purpose purpose, struct err *e)
{
	int has_ids, has_commits;

	if (pause_await_responses(r, e) < 0)
		return -1;
	has_commits = pause_await_groups(r, e);
	has_ids = has_commits < 0 ? -1 : running_catch_up_ids(r, purpose, e);
	if (has_ids > 0 && has_commits)
		has_commits = pause_await_groups(r, e);
	return has_ids < 0 || has_commits < 0 ? -1 : has_ids && has_commits;
}
