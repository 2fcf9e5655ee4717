/* fit_relay.c - before the first fault: lowers the rate of requests to what the slowest way into a topic can carry. */
#include "application/run/application_run.h"

#include "application/arrival/hop_pace.h"
#include "base/mem.h"
#include "model/run/client_habits.h"

#define RELAY_CATCH_UP_NS (180 * NS_PER_S)
/* A relay may poll so rarely. */
#define RELAY_SILENCE_NS (12 * NS_PER_S)

struct relay_look {
	struct stage_context context;
	struct sent_requests sent;
	/* From when on the requests had this rate. */
	int64_t since_ns, every_ns;
	/* out: the slowest topic so far, and how many of the accepted requests it lacks after its last one */
	char *topic;
	double overload;
	size_t waiting;
};

static double relay_overload(const struct relay_look *l, const struct place *p)
{
	struct hop_passage *all = xcalloc(l->sent.len + 1, sizeof(*all));
	size_t n = 0;
	double overload;

	for (size_t seq = 0; seq < l->sent.len; seq++)
		if (p->reader.counts[seq] && l->sent.at[seq].sent_ns >= l->since_ns)
			all[n++] = (struct hop_passage){
				l->sent.at[seq].sent_ns,
				clock_from_wall(l->context.clock,
						p->reader.positions[seq].timestamp_ms *
							NS_PER_MS)};
	overload = hop_overload(all, n);
	free(all);
	return overload;
}

static size_t relay_count_waiting(const struct relay_look *l, const struct place *p)
{
	size_t n = 0;

	for (size_t seq = l->sent.len; seq-- > 0 && !p->reader.counts[seq];)
		n += l->sent.at[seq].is_accepted;
	return n;
}

static void relay_look_thread(void *arg)
{
	struct relay_look *l = arg;
	SCOPED(places_release)
	struct places topics = {.context = &l->context, .requests = &l->sent};
	struct watched *w = l->context.copy_watched(l->context.arg);
	bool is_chosen = l->topic != NULL;

	places_add_topics(&topics, w, NULL);
	(void)places_read(&topics);
	for (size_t i = 0; i < topics.len; i++) {
		const struct place *p = topics.at[i];
		double overload = is_chosen ? 0 : relay_overload(l, p);

		if (overload > l->overload) {
			free(l->topic);
			l->topic = xstrdup(p->plan.target);
			l->overload = overload;
		}
		if (l->topic && strcmp(l->topic, p->plan.target) == 0)
			l->waiting = relay_count_waiting(l, p);
	}
	watched_free(w);
}

static int relay_look_now(struct running_scenario *r, size_t workload,
			  struct relay_look *l, struct err *e)
{
	int rc = running_sent_requests(r, workload, &l->sent, e);

	if (rc == 0)
		rc = running_call(r, relay_look_thread, l, &r->cancel, e);
	sent_requests_release(&l->sent);
	return rc;
}

static int relay_await_catch_up(struct running_scenario *r, size_t workload,
				struct relay_look *l, struct err *e)
{
	int64_t moved_ns = clock_now(&r->clock), until_ns = moved_ns + RELAY_CATCH_UP_NS;

	while (l->waiting && clock_now(&r->clock) < until_ns &&
	       clock_now(&r->clock) - moved_ns < RELAY_SILENCE_NS) {
		size_t before = l->waiting;

		running_tell_wait(r, "requests are still on their way to their topic",
				  until_ns);
		if (running_wait_until(r, clock_now(&r->clock) + NS_PER_S, e) < 0 ||
		    relay_look_now(r, workload, l, e) < 0)
			return -1;
		moved_ns = l->waiting != before ? clock_now(&r->clock) : moved_ns;
	}
	return 0;
}

static int relay_lower_rate(struct running_scenario *r, size_t workload,
			    struct relay_look *l, struct err *e)
{
	struct workload_plan *w = &r->plan->workloads[workload];
	char pace[32], rate[32];

	running_stage(
		r,
		"topic %s is %zu requests behind; they pause until it has them ('--rate' skips this)",
		l->topic, l->waiting);
	running_pause_requests(r);
	if (relay_await_catch_up(r, workload, l, e) < 0)
		return -1;
	(void)snprintf(pace, sizeof(pace), "%.1f",
		       1 / ns_to_s(w->every_ns) / l->overload);
	workload_lower_rate(w, l->overload);
	(void)snprintf(rate, sizeof(rate), "%.1f", 1 / ns_to_s(w->every_ns));
	running_announce(r, FACT(RATE_LOWERED_FOR_TOPIC, l->topic, pace, rate));
	running_resume_requests(r);
	if (running_write_header(r, e) < 0)
		return -1;
	return running_wait_until(r, clock_now(&r->clock) + START_ONLY_NS, e);
}

/* Relays are measured first, because a pause for a group hides their pace. Groups are fitted once: their paces know one pause. */
int running_fit_to_path(struct running_scenario *r, struct err *e)
{
	struct application_run *app = application_of(r);
	size_t n = r->plan->n_workloads;
	struct relay_look *looks = xcalloc(n + 1, sizeof(*looks));
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < n; i++) {
		const struct workload_plan *w = &r->plan->workloads[i];

		looks[i] = (struct relay_look){
			.context = running_stage_context(r, &r->cancel),
			.since_ns = app->resumed_ns,
			.every_ns = w->every_ns};
		if (w->fits_rate && workload_has_ids(w) &&
		    w->every_ns < RAREST_REQUESTS_NS)
			rc = relay_look_now(r, i, &looks[i], e);
	}
	if (rc == 0 && !app->resumed_ns)
		rc = running_fit_rate(r, e);
	for (size_t i = 0; i < n; i++) {
		struct relay_look *l = &looks[i];

		if (rc == 0 && l->topic)
			l->overload *= (double)l->every_ns /
				       (double)r->plan->workloads[i].every_ns;
		if (rc == 0 && l->overload > 1)
			rc = relay_lower_rate(r, i, l, e);
		free(l->topic);
	}
	free(looks);
	return rc;
}
