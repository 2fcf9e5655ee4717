/* id_duplicates.c - ids that are at a stage more often than they belong there. */
#include "application/analyse/ids/id_lookup.h"

#include "runner/analyse/subjects/captured_clients.h"

static bool topic_has_only_idempotent_writers(const struct findings *f, const char *topic)
{
	bool any = false;

	for (size_t i = 0; f->capture && i < f->capture->n_clients; i++) {
		if (!text_list_has(&f->capture->clients[i].topics_written, topic))
			continue;
		if (!f->capture->clients[i].is_idempotent)
			return false;
		any = true;
	}
	return any;
}

static uint64_t topic_retried_records(const struct findings *f, const char *topic)
{
	uint64_t n = 0;

	for (size_t i = 0; f->capture && i < f->capture->n_clients; i++)
		if (text_list_has(&f->capture->clients[i].topics_written, topic))
			n += f->capture->clients[i].records.duplicated;
	return n;
}

/* The part of an id's excess at a last stage that at-least-once delivery allows. A row that is there twice while its record
 * is in the topic once was redelivered. If the record is there twice, too, its writer is at fault, unless that is idempotent. */
static uint64_t lookup_redelivered(struct id_lookup *t, uint32_t seq, size_t last)
{
	const struct stage_plan *stages = t->plan->arrives;
	int64_t written = 0, behind_reader = 0, retries = 0, rest;

	if (!stage_may_repeat(&t->f->run->header.plan, &stages[last]) ||
	    t->out->stages[last].least_times > t->out->stages[last].most_due)
		return 0;
	for (int i = (int)last; i != FROM_REQUEST; i = stage_parent(t->plan, (size_t)i)) {
		if (stages[i].kind != STAGE_TOPIC ||
		    topic_has_only_idempotent_writers(t->f, stages[i].target))
			continue;
		if (stage_source(t->plan, (size_t)i) == FROM_REQUEST) {
			written = ns_max(written, lookup_excess(t, (size_t)i, seq));
		} else if (topic_retried_records(t->f, stages[i].target)) {
			behind_reader = ns_max(behind_reader,
					       lookup_excess(t, (size_t)i, seq));
			retries += (int64_t)topic_retried_records(t->f, stages[i].target);
		}
	}
	/* A writer behind a reader has made no more copies than the capture shows. */
	rest = ns_max(lookup_excess(t, last, seq) - written, 0);
	retries = ns_min(retries - (int64_t)t->retried_copies[last],
			 ns_min(ns_max(behind_reader - written, 0), rest));
	t->retried_copies[last] += (uint64_t)retries;
	return (uint64_t)(rest - retries);
}

static void lookup_count_copies(struct id_lookup *t, size_t stage, uint32_t seq,
				uint64_t excess)
{
	struct arrival_stage_finding *s = &t->out->stages[stage];
	int parent = stage_parent(t->plan, stage);
	bool begins_here = parent == FROM_REQUEST ||
			   lookup_excess(t, (size_t)parent, seq) < (int64_t)excess;

	s->duplicated += excess;
	if (excess && begins_here && !s->first_surplus.kind)
		s->first_surplus = record_ref_of(t->out->workload, seq);
	if (t->counts[seq][stage] > 1 && !s->first_repeated.kind)
		s->first_repeated = record_ref_of(t->out->workload, seq);
}

void lookup_duplicates(struct id_lookup *t, const struct scheduled_record *r)
{
	uint64_t most = 0, harmful = 0;
	size_t since = 0;

	for (size_t i = 0; i < t->plan->n_arrives; i++) {
		uint64_t excess = (uint64_t)ns_max(lookup_excess(t, i, r->seq), 0), rest;

		lookup_count_copies(t, i, r->seq, excess);
		if (!excess || !stage_is_last(t->plan, i))
			continue;
		rest = excess - lookup_redelivered(t, r->seq, i);
		harmful = rest > harmful ? rest : harmful;
		since = excess > most ? i : since;
		most = excess > most ? excess : most;
	}
	if (!most)
		return;
	for (int i = (int)since;
	     i != FROM_REQUEST && lookup_excess(t, (size_t)i, r->seq) > 0;
	     i = stage_parent(t->plan, (size_t)i))
		since = (size_t)i;
	t->out->tally.duplicated += most;
	t->out->redelivered += most - harmful;
	lookup_add_damage(t, r, DAMAGE_DUPLICATED, since, most);
}
