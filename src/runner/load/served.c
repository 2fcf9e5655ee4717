/* served.c - checks whether the clients are served, for phases with `until: {served: ...}`. Uses
 * live counters only. */
#include "runner/load/load.h"

#include "base/format.h"
#include "base/mem.h"
#include "runner/load/running.h"

/* A fault that has just begun is visible only when a response is late. So everything must be served for
 * `late_after` and this time more. */
static const int64_t SERVED_MORE_NS = 500 * NS_PER_MS;

enum { CLIENTS_MAX = 256 };

void load_watch_served(struct load *l)
{
	int64_t now = control_now(&l->control);

	for (size_t i = 0; i < l->len; i++) {
		struct running_workload *r = &l->running[i];

		r->served.since_ns = now;
		r->served.failures = -1;
		for (int p = 0; r->served.reads && p < r->team.received.len; p++)
			r->served.reads[p] = (struct read_watch){.since_ns = now};
	}
}

/* ---- consumers: all acknowledged records must be received ---- */

static bool partition_is_read(const struct load *l, const struct running_workload *r,
			      int p, int64_t now, struct strbuf *why)
{
	struct read_watch *w = &r->served.reads[p];

	if (load_received(l, r, p) >= w->want) {
		w->want = marks_get(&l->control.acked[r->team.topic], p);
		w->since_ns = now;
	}
	if (now - w->since_ns <= r->plan->late_after_ns)
		return true;
	strbuf_addf(why, "%s/%d is unread for %s", r->plan->topic, p,
		    DURATION_TEXT(now - w->since_ns));
	return false;
}

static bool consumers_are_served(const struct load *l, struct running_workload *r,
				 int64_t now, struct strbuf *why)
{
	bool is_served = true;

	if (!r->served.reads)
		r->served.reads = xcalloc((size_t)r->team.received.len,
					  sizeof(*r->served.reads));
	for (int p = 0; p < r->team.received.len; p++) {
		struct strbuf one = STRBUF_INIT;

		if (!partition_is_read(l, r, p, now, &one) && is_served) {
			strbuf_addstr(why, strbuf_text(&one));
			is_served = false;
		}
		strbuf_release(&one);
	}
	return is_served;
}

/* ---- producers and requests: everything due must have a successful response ---- */

static bool client_is_served(const struct running_workload *r,
			     const struct live_counters *t, int64_t now,
			     struct strbuf *why)
{
	int64_t due = counter_read(&t->oldest_due_ns);

	if (due != NEVER && now - due > r->plan->late_after_ns) {
		strbuf_addf(why, "no response for %s", DURATION_TEXT(now - due));
		return false;
	}
	if (counter_read(&t->error) == 0)
		return true;
	strbuf_addstr(why, "the last response was an error");
	return false;
}

static bool answers_are_good(const struct load *l, struct running_workload *r,
			     int64_t now, struct strbuf *why)
{
	const struct live_counters *t[CLIENTS_MAX];
	size_t n = load_counters(l, (size_t)(r - l->running), t, CLIENTS_MAX);
	int64_t failures = 0, before = r->served.failures;

	if (!workload_measurable(r->plan)) {
		strbuf_addstr(why, "with acks=0 it gets no responses");
		return false;
	}
	for (size_t i = 0; i < n && i < CLIENTS_MAX; i++)
		failures += counter_read(&t[i]->rejected) + counter_read(&t[i]->unknown);
	r->served.failures = failures;
	for (size_t i = 0; i < n && i < CLIENTS_MAX; i++)
		if (!client_is_served(r, t[i], now, why))
			return false;
	if (before < 0 || failures == before)
		return true;
	strbuf_addf(why, "%lld failures just now", (long long)(failures - before));
	return false;
}

static bool workload_awaits_start(const struct running_workload *r)
{
	for (size_t m = 0; m < atomic_load(&r->n_clients); m++)
		if (!client_awaits_start(r->clients[m]))
			return false;
	return r->plan->starts_late;
}

/* An application that does not run has no records due. */
static bool demands_nothing(const struct running_workload *r)
{
	if (workload_awaits_start(r))
		return true;
	return r->plan->kind == WORKLOAD_PRODUCE &&
	       (r->team.driver.kind->is_unscheduled ||
		client_state_of(r->clients[0]) != CLIENT_RUNNING);
}

static bool workload_is_served(const struct load *l, struct running_workload *r,
			       int64_t now, struct strbuf *seen)
{
	struct strbuf why = STRBUF_INIT;
	bool is_good = demands_nothing(r) ||
		       (workload_consumes(r) ? consumers_are_served(l, r, now, &why)
					     : answers_are_good(l, r, now, &why));
	int64_t calm_ns;

	if (!is_good)
		r->served.since_ns = now;
	calm_ns = now - r->served.since_ns;
	is_good = calm_ns >= r->plan->late_after_ns + SERVED_MORE_NS;
	if (!is_good && seen)
		strbuf_addf(seen, "%s%s: ", seen->len ? "; " : "", r->plan->name);
	if (!is_good && seen && why.len)
		strbuf_addstr(seen, strbuf_text(&why));
	else if (!is_good && seen)
		strbuf_addf(seen, "available again for %s only", DURATION_TEXT(calm_ns));
	strbuf_release(&why);
	return is_good;
}

/* `all` leaves out the workloads of which nothing shows whether they are served. */
bool load_served(struct load *l, const char *workload, struct strbuf *seen)
{
	int64_t now = control_now(&l->control);
	bool all = strcmp(workload, "all") == 0, are_served = true;

	for (size_t i = 0; i < l->len; i++)
		if (all ? workload_measurable(l->running[i].plan)
			: strcmp(l->running[i].plan->name, workload) == 0)
			are_served &= workload_is_served(l, &l->running[i], now, seen);
	return are_served;
}
