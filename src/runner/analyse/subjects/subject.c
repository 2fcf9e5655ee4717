#include "runner/analyse/subjects/subject.h"

const struct arrival_finding *findings_arrivals(const struct findings *f, size_t workload)
{
	for (size_t i = 0; i < f->n_arrivals; i++)
		if (f->arrivals[i].workload == workload)
			return &f->arrivals[i];
	return NULL;
}

bool workload_is_scheduled(const struct workload_finding *w)
{
	return w->measurable && !w->perf;
}

struct subject subject_of_workload(const struct findings *f, size_t workload)
{
	struct subject s = {.workload = workload,
			    .is_active = true,
			    .is_measured = workload_is_scheduled(&f->workloads[workload]),
			    .ids = findings_arrivals(f, workload)};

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
	struct subject s = {.kind = SUBJECT_CAPTURED,
			    .is_active = true,
			    .capture = all,
			    .application = f->application};

	if (all &&
	    (all->total.sent || ((all->lost_doubt.en || all->duplicated_doubt.en) &&
				 !findings_leave_tls_to_ids(f)))) {
		s.source = SOURCE_CAPTURE;
		s.tally = all->total;
	}
	return s;
}

struct subject subject_of_client(const struct application_client *c)
{
	struct subject s = {.kind = SUBJECT_CLIENT,
			    .is_active = true,
			    .is_measured = c->seen && !c->seen->is_partly_seen,
			    .comeback = c->comeback,
			    .client = c};

	if (c->seen)
		s.tally = c->seen->records;
	return s;
}

struct subject subject_of_watch(const struct watch_finding *w)
{
	return (struct subject){.kind = w->is_group ? SUBJECT_GROUP : SUBJECT_TOPIC,
				.is_active = w->is_active,
				.is_measured = w->is_measured,
				.comeback = w->comeback,
				.watch = w};
}

struct subject subject_of_producers(const struct findings *f, const char *name)
{
	struct subject sum = {0};

	for (struct subject s = {0}; subject_next_of(f, SOURCE_LEDGER, &s);)
		if (subject_is_named(f, &s, name)) {
			sum.source = SOURCE_LEDGER;
			tally_add(&sum.tally, &s.tally);
		}
	return sum;
}

/* Positions: the workloads, the capture, the clients, the groups and topics. */
static size_t subject_first_client(const struct findings *f)
{
	return f->run->header.plan.n_workloads + 1;
}

static size_t subject_first_watched(const struct findings *f)
{
	return subject_first_client(f) + (f->application ? f->application->n_clients : 0);
}

static bool subject_next_between(const struct findings *f, size_t first, size_t end,
				 struct subject *s)
{
	size_t i = s->position > first ? s->position : first;
	size_t clients = subject_first_client(f), watched = subject_first_watched(f);

	if (i >= end || i >= watched + f->n_watches)
		return false;
	if (i + 1 < clients)
		*s = subject_of_workload(f, i);
	else if (i < clients)
		*s = subject_of_capture(f);
	else if (f->application && i < watched)
		*s = subject_of_client(&f->application->clients[i - clients]);
	else
		*s = subject_of_watch(&f->watches[i - watched]);
	s->position = i + 1;
	return true;
}

bool subject_next(const struct findings *f, struct subject *s)
{
	return subject_next_between(f, 0, SIZE_MAX, s);
}

bool subject_next_of(const struct findings *f, enum record_source source,
		     struct subject *s)
{
	while (subject_next_between(f, 0, subject_first_client(f), s))
		if (s->source == source)
			return true;
	return false;
}

bool subject_next_client(const struct findings *f, struct subject *s)
{
	return subject_next_between(f, subject_first_client(f), subject_first_watched(f),
				    s);
}

bool subject_next_watched(const struct findings *f, struct subject *s)
{
	return subject_next_between(f, subject_first_watched(f), SIZE_MAX, s);
}

bool subject_next_written(const struct findings *f, struct subject *s)
{
	while (subject_next_watched(f, s))
		if (s->watch && topic_growth(s->watch) &&
		    !plan_writes_to(&f->run->header.plan, s->watch->name))
			return true;
	return false;
}

struct message subject_name(const struct findings *f, const struct subject *s)
{
	if (s->watch)
		return watch_name(s->watch);
	if (s->client)
		return s->client->name;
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
