/* subject_outages.c - the outages of a subject, whichever source saw them, and whether all clients came back. */
#include "runner/analyse/subjects/subject.h"

#include "model/run/bootstrap_failure.h"
#include "runner/analyse/workloads/availability.h"

const struct outage *subject_outage_at(const struct findings *f, const struct subject *s,
				       size_t i)
{
	const struct captured_client *seen = s->client ? s->client->seen : NULL;

	if (s->watch)
		return i < s->watch->n_stalls ? &s->watch->stalls[i] : NULL;
	if (seen)
		return i < seen->n_pauses ? &seen->pauses[i].outage : NULL;
	if (s->kind == SUBJECT_WORKLOAD && i < f->workloads[s->workload].n_windows)
		return &f->workloads[s->workload].windows[i].outage;
	return NULL;
}

static struct subject_outage outage_of_span(struct span s)
{
	return (struct subject_outage){.ns = span_ns(s), .from_ns = s.from_ns};
}

/* Takes NULL. */
static struct subject_outage outage_of_wait(const struct outage *wait)
{
	struct subject_outage o = {0};

	if (wait) {
		o = outage_of_span(outage_sure(wait));
		o.is_open = wait->open;
	}
	return o;
}

static struct subject_outage outage_of_window(const struct window *w, int64_t ns,
					      int64_t bar_ns)
{
	return (struct subject_outage){.ns = ns,
				       .bar_ns = bar_ns,
				       .from_ns = w->outage.from_ns,
				       .is_open = w->outage.open,
				       .window = w};
}

struct subject_outage subject_outage_within(const struct findings *f,
					    const struct subject *s, struct span within)
{
	struct subject_outage o = {0};
	struct setbacks setbacks = {0};

	if (s->watch) {
		o = outage_of_span(watch_stall_within(s->watch, within));
		o.bar_ns = o.ns ? STALL_BAR_NS : 0;
		o.is_partly_seen = !s->is_measured ||
				   watch_is_unseen_within(s->watch, within);
	} else if (s->client) {
		o = outage_of_span(span_within(s->client->still, within));
		o.is_partly_seen = s->client->seen && !s->is_measured;
	} else if (s->kind == SUBJECT_WORKLOAD) {
		setbacks_add(&setbacks, f, s->workload, within);
		if (setbacks.outage.window)
			o = outage_of_window(setbacks.outage.window, setbacks.outage.ns,
					     setbacks.outage.bar_ns);
	}
	return o;
}

struct subject_outage subject_wait_within(const struct subject *s, struct span within)
{
	const struct watch_finding *w = s->watch;
	struct subject_outage o = {0};
	int64_t possible_ns = 0;

	for (size_t i = 0; i < w->n_waits; i++) {
		const struct outage *wait = &w->waits[i];
		struct span sure = span_within(outage_sure(wait), within);

		possible_ns = ns_max(possible_ns,
				     span_ns(span_within(outage_possible(wait), within)));
		if (span_ns(sure) > o.ns) {
			o = outage_of_span(sure);
			o.bar_ns = STALL_BAR_NS;
			o.is_open = wait->open;
		}
	}
	/* A group may have had lag all the time in which its topics were not seen. */
	for (size_t i = 0; w->is_group && i < w->unseen.len; i++)
		possible_ns = ns_max(possible_ns,
				     span_ns(span_within(w->unseen.at[i], within)));
	o.possible_ns = possible_ns;
	return o;
}

/* The longest outage of a group is that of one partition, as for a workload. A stall may join those of several. */
struct subject_outage subject_longest_outage(const struct findings *f,
					     const struct subject *s)
{
	if (!s->watch)
		return subject_outage_within(f, s, (struct span){f->begin_ns, f->end_ns});

	struct subject_outage o = outage_of_wait(s->watch->longest);

	o.possible_ns = subject_wait_within(s, ALL_TIME).possible_ns;
	o.is_partly_seen = s->watch->unseen.len &&
			   o.possible_ns > o.ns + 2 * STALL_BAR_NS;
	return o;
}

struct subject_outage subject_unended_outage(const struct findings *f,
					     const struct subject *s)
{
	const struct outage *o;
	size_t i = 0;

	if (s->watch)
		return outage_of_wait(s->watch->unended);
	while ((o = subject_outage_at(f, s, i)) && !o->open)
		i++;
	if (!o || s->client)
		return outage_of_wait(o);
	return outage_of_window(&f->workloads[s->workload].windows[i],
				outage_length_ns(o), outage_bar_ns(o));
}

struct subject_outage findings_longest_outage(const struct findings *f,
					      struct subject *out)
{
	struct subject_outage longest = {0};

	*out = (struct subject){0};
	for (struct subject s = {0}; subject_next(f, &s);) {
		struct subject_outage o = subject_longest_outage(f, &s);

		if (s.is_active && o.ns > longest.ns) {
			longest = o;
			*out = s;
		}
	}
	return longest;
}

/* ---- whether the clients came back ---- */

const struct client_problem *subject_absence(const struct subject *s)
{
	const struct application_client *c = s->client;

	for (size_t i = 0; c && i < c->n_problems; i++)
		if (!c->problems[i].is_risk &&
		    problem_anomaly(c->problems[i].kind) == ANOMALY_NO_RECOVERY)
			return &c->problems[i];
	return NULL;
}

struct doubt findings_comeback_doubt(const struct findings *f)
{
	const struct capture_findings *all = f->capture;

	if (!f->exits_observed)
		return (struct doubt){CODE_NOT_OBSERVED,
				      MESSAGE_PLAIN(EXITS_NOT_OBSERVED)};
	for (struct subject s = {0}; subject_next_client(f, &s);)
		if (s.client->doubt.en)
			return (struct doubt){s.client->is_excused ? CODE_IMPAIRED
								   : CODE_NOT_BACK_YET,
					      s.client->doubt};
	/* A client of which nothing was read may be missing from the list. */
	if (all->n_unobserved)
		return (struct doubt){CODE_NOT_CAPTURED, all->unobserved[0]};
	for (const struct captured_client *c = all->clients;
	     c && c < all->clients + all->n_clients; c++)
		if (!c->is_unjudged && c->is_partly_seen)
			return (struct doubt){CODE_NOT_CAPTURED,
					      MESSAGE(RECOVERED_PARTLY_SEEN, c->name)};
	return (struct doubt){0};
}

/* Then the user's programs need no topic of their own. */
static bool plan_feeds_consumers(const struct plan *plan)
{
	bool produces = false;

	for (size_t i = 0; i < plan->n_programs; i++)
		if (plan->programs[i].program_role != PROGRAM_CONSUMER)
			return false;
	for (size_t i = 0; i < plan->n_workloads; i++)
		produces |= plan->workloads[i].kind == WORKLOAD_PRODUCE;
	return produces && plan->n_programs;
}

bool findings_lack_traffic(const struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;
	bool is_written = plan_feeds_consumers(plan);

	for (struct subject s = {0}; subject_next_watched(f, &s);)
		is_written |= s.watch->records > 0;
	return plan->watch.all_topics && !is_written && f->end_ns > f->begin_ns;
}

/* An address that kchaos does not know may still be a broker's, so the brokers must have seen nothing of the user's. */
char *exit_foreign_addresses(const struct findings *f, const struct exit_finding *x)
{
	char *tried = NULL;

	if (!x->program || !findings_lack_traffic(f))
		return NULL;
	for (struct subject s = {0}; subject_next_watched(f, &s);)
		if (s.is_active)
			return NULL;
	for (size_t i = 0; !tried && i < x->log.len; i++)
		tried = bootstrap_failure_addresses(&f->run->header.topology,
						    x->log.items[i]);
	return tried;
}
