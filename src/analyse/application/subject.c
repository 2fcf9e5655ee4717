#include "analyse/application/subject.h"

#include "analyse/workloads/availability.h"

struct subject subject_of_workload(const struct findings *f, size_t workload)
{
	struct subject s = {.workload = workload, .ids = findings_arrivals(f, workload)};

	for (size_t i = 0; i < f->n_reconciliations; i++)
		if (f->reconciliations[i].workload == workload)
			s.ledger = &f->reconciliations[i];
	if (s.ledger) {
		s.source = SOURCE_LEDGER;
		s.tally = s.ledger->tally;
	} else if (s.ids) {
		s.source = SOURCE_IDS;
		s.tally = s.ids->tally;
	}
	return s;
}

/* A complete capture without a write has nothing to say about records. */
struct subject subject_of_capture(const struct findings *f)
{
	const struct capture_findings *all = f->capture;
	struct subject s = {.kind = SUBJECT_CAPTURED};

	if (all && (all->total.sent || all->lost_doubt.en || all->duplicated_doubt.en)) {
		s.source = SOURCE_CAPTURE;
		s.tally = all->total;
	}
	return s;
}

struct subject subject_of_producers(const struct findings *f, const char *name)
{
	struct subject sum = {0};

	for (struct subject s = {0}; subject_next(f, &s);)
		if (s.source == SOURCE_LEDGER && subject_is_named(f, &s, name)) {
			sum.source = SOURCE_LEDGER;
			tally_add(&sum.tally, &s.tally);
		}
	return sum;
}

bool subject_next(const struct findings *f, struct subject *s)
{
	size_t i = s->position;
	size_t captured = f->run->header.plan.n_workloads, clients = captured + 1;
	size_t watches = clients + (f->application ? f->application->n_clients : 0);

	if (i < captured)
		*s = subject_of_workload(f, i);
	else if (i < clients)
		*s = subject_of_capture(f);
	else if (f->application && i < watches)
		*s = (struct subject){.kind = SUBJECT_CLIENT,
				      .client = &f->application->clients[i - clients]};
	else if (i < watches + f->n_watches)
		*s = (struct subject){.kind = f->watches[i - watches].is_group
						      ? SUBJECT_GROUP
						      : SUBJECT_TOPIC,
				      .watch = &f->watches[i - watches]};
	else
		return false;
	s->position = i + 1;
	return true;
}

struct message subject_name(const struct findings *f, const struct subject *s)
{
	if (s->watch)
		return watch_subject(s->watch->name, s->watch->is_group);
	if (s->client)
		return message_copy(&s->client->name);
	return s->kind == SUBJECT_CAPTURED
		       ? MESSAGE_PLAIN(CAPTURED_SUBJECT)
		       : message_text(f->run->header.plan.workloads[s->workload].name);
}

bool subject_is_named(const struct findings *f, const struct subject *s, const char *name)
{
	return !name ||
	       (s->kind == SUBJECT_WORKLOAD &&
		strcmp(name, f->run->header.plan.workloads[s->workload].name) == 0);
}

/* ---- outages ---- */

static struct subject_outage outage_of_span(struct span s)
{
	return (struct subject_outage){.ns = span_ns(s), .from_ns = s.from_ns};
}

struct subject_outage subject_outage_within(const struct findings *f,
					    const struct subject *s, struct span within)
{
	struct subject_outage o = {0};
	struct setbacks setbacks = {0};

	if (s->watch) {
		o = outage_of_span(watch_stall_within(s->watch, within));
		o.bar_ns = o.ns ? STALL_BAR_NS : 0;
		o.is_partly_seen = !s->watch->is_measured ||
				   watch_is_unseen_within(s->watch, within);
	} else if (s->client) {
		o = outage_of_span(span_within(s->client->still, within));
		o.is_partly_seen = s->client->seen && s->client->seen->is_partly_seen;
	} else if (s->kind == SUBJECT_WORKLOAD) {
		setbacks_add(&setbacks, f, s->workload, within);
		if (setbacks.outage.window)
			o = (struct subject_outage){
				.ns = setbacks.outage.ns,
				.bar_ns = setbacks.outage.bar_ns,
				.from_ns = setbacks.outage.window->outage.from_ns,
				.window = setbacks.outage.window};
	}
	return o;
}

/* The longest outage of a group is that of one partition, as for a workload. A stall may join those of several. */
static struct subject_outage subject_longest_outage(const struct findings *f,
						    const struct subject *s)
{
	if (!s->watch)
		return subject_outage_within(f, s, (struct span){f->begin_ns, f->end_ns});
	return outage_of_span(s->watch->is_active && s->watch->longest
				      ? outage_sure(s->watch->longest)
				      : (struct span){0});
}

struct subject_outage findings_longest_outage(const struct findings *f,
					      struct subject *out)
{
	struct subject_outage longest = {0};

	*out = (struct subject){0};
	for (struct subject s = {0}; subject_next(f, &s);) {
		struct subject_outage o = subject_longest_outage(f, &s);

		if (o.ns > longest.ns) {
			longest = o;
			*out = s;
		}
	}
	return longest;
}
