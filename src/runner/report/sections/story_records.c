/* story_records.c - the lines of the story about lost records, late ones, and clients that failed. */
#include "runner/report/sections/story_lines.h"

#include "base/mem.h"
#include "runner/analyse/common/active_faults.h"
#include "runner/report/sections/records_story.h"
#include "runner/report/sections/workload_story.h"

#include <stdlib.h>

enum { LOSSES_SHOWN = 3, FATAL_SHOWN = 3, LATE_SHOWN = 2, PERF_SHOWN = 2 };

/* A backlog takes some seconds after each outage. */
#define LATE_SHOWN_NS  (5 * NS_PER_S)
#define STALL_SHOWN_NS (2 * NS_PER_S)

static struct message story_workload(const struct findings *f, size_t workload)
{
	return message_text(f->run->header.plan.workloads[workload].name);
}

/* ---- losses ---- */

static size_t story_count_larger_losses(const struct findings *f, const struct loss *l)
{
	size_t n = 0;

	for (const struct loss *x = NULL; (x = subject_next_loss(f, NULL, x));)
		n += x->damage.records > l->damage.records ||
		     (x->damage.records == l->damage.records && x < l);
	return n;
}

/* Records are lost by their cause, or when they are acknowledged in spite of it. */
static int64_t story_loss_ns(const struct loss *l)
{
	return l->cause_ns != NEVER && l->cause_ns > l->damage.from_ns
		       ? l->cause_ns
		       : l->damage.from_ns;
}

void story_add_losses(struct story *s, const struct findings *f)
{
	int64_t others_ns = INT64_MAX;
	uint64_t others = 0;

	for (const struct loss *l = NULL; (l = subject_next_loss(f, NULL, l));) {
		int64_t at_ns = story_loss_ns(l);

		if (story_count_larger_losses(f, l) < LOSSES_SHOWN) {
			story_add(s, at_ns, sentence_loss(f, l))->why =
				sentence_loss_cause(f, l);
		} else {
			others += l->damage.records;
			others_ns = at_ns < others_ns ? at_ns : others_ns;
		}
	}
	if (others)
		(void)story_add(
			s, others_ns,
			MESSAGE(STORY_OTHER_LOSSES, others, MESSAGE_PLAIN(OWNER_KCHAOS)));
}

void story_add_duplicates(struct story *s, const struct findings *f)
{
	size_t n = 0;

	for (struct subject of = {0};
	     n < LOSSES_SHOWN && subject_next_of(f, SOURCE_LEDGER, &of);) {
		const struct reconciliation *r = of.ledger;

		if (!r->duplicated_unanswered)
			continue;
		story_add(s, r->first_unanswered_ns,
			  MESSAGE(STORY_DUPLICATES, subject_name(f, &of),
				  r->duplicated_unanswered))
			->why = MESSAGE_PLAIN(STORY_SENT_AGAIN);
		n++;
	}
}

void story_add_skips(struct story *s, const struct findings *f)
{
	for (size_t i = 0; i < f->n_skips && i < LOSSES_SHOWN; i++) {
		const struct skipped_records *k = &f->skips[i];

		story_add(s, k->at_ns == NEVER ? f->end_ns : k->at_ns,
			  sentence_skip(f, k))
			->why = sentence_skip_cause(k);
	}
}

static int64_t story_first_damage_ns(const struct findings *f, enum anomaly kind,
				     size_t workload)
{
	int64_t first_ns = f->end_ns;

	/* Records vanish when they are lost, not when they were sent or received. */
	for (const struct loss *l = NULL; (l = subject_next_loss(f, NULL, l));)
		if (l->workload == workload)
			return story_loss_ns(l);
	for (size_t i = 0; i < f->damaged.len; i++)
		if (f->damaged.at[i].kind == kind &&
		    f->damaged.at[i].workload == workload)
			first_ns = ns_min(first_ns, f->damaged.at[i].when.from_ns);
	return first_ns;
}

/* The offset of a lost record is usually given to another one, so only further inconsistent offsets are told. */
void story_add_log_anomalies(struct story *s, const struct findings *f)
{
	for (struct subject of = {0}; subject_next_of(f, SOURCE_LEDGER, &of);) {
		if (of.tally.vanished)
			story_add(s,
				  story_first_damage_ns(f, ANOMALY_VANISHED, of.workload),
				  MESSAGE(STORY_VANISHED, of.tally.vanished,
					  subject_name(f, &of)));
		if (of.tally.overwritten > of.tally.lost)
			story_add(s,
				  story_first_damage_ns(f, ANOMALY_INCONSISTENT_OFFSET,
							of.workload),
				  MESSAGE(APP_CLIENT, subject_name(f, &of),
					  MESSAGE(INCONSISTENT_OFFSETS,
						  of.tally.overwritten)));
	}
	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++)
		if (f->workloads[i].nonmonotonic_polls)
			story_add(s,
				  story_first_damage_ns(f, ANOMALY_NONMONOTONIC_POLL, i),
				  MESSAGE(APP_CLIENT, story_workload(f, i),
					  MESSAGE(NONMONOTONIC_POLLS,
						  f->workloads[i].nonmonotonic_polls)));
}

/* ---- fatal errors ---- */

/* librdkafka speaks of a newer instance also where the transaction has timed out. */
static struct message story_fatal_cause(const struct findings *f,
					const struct workload_plan *w, const char *error,
					int64_t at_ns)
{
	FOR_EACH_CHANGE (c, &f->changes)
		if (c->at_ns <= at_ns && change_transactional_workload(f, c) == w &&
		    (strstr(error, "fenced") || strstr(error, "epoch")))
			return MESSAGE(FENCED_BY_TIMEOUT,
				       message_at(c->at_ns - f->begin_ns));
	return message_text(error);
}

static bool event_is_fatal_of(const struct event *ev, const char *workload)
{
	return ev->name && fact_is_fatal(&ev->fact) && strcmp(ev->name, workload) == 0;
}

/* The first one, and their number. False: there was none. */
static bool story_add_fatal_error(struct story *s, const struct findings *f,
				  size_t workload)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	const struct timeline *t = &f->run->timeline;
	const struct event *first = NULL;
	struct message what, why;
	size_t n = 0;
	enum fact_id id;

	for (size_t i = 0; i < t->len; i++)
		if (event_is_fatal_of(&t->at[i], w->name) && n++ == 0)
			first = &t->at[i];
	if (!first)
		return false;
	id = fact_id(&first->fact);
	what = MESSAGE(STORY_FATAL, w->name, n);
	why = story_fatal_cause(f, w, fact_value(&first->fact, "error"), first->at_ns);
	if (id == FACT_FATAL_REPLACED || id == FACT_FATAL_SAME_ID)
		what = MESSAGE(STORY_REPLACED, what);
	story_add(s, first->at_ns, what)->why = why;
	return true;
}

void story_add_fatal_errors(struct story *s, const struct findings *f)
{
	for (size_t i = 0, n = 0; i < f->run->header.plan.n_workloads && n < FATAL_SHOWN;
	     i++)
		n += story_add_fatal_error(s, f, i);
}

/* ---- late records, and loads without a schedule ---- */

/* The longest time in which most records were late, without being an outage. */
static struct span story_longest_late(const struct findings *f, size_t workload)
{
	struct span longest = {0, 0};
	struct period *all;
	size_t len = availability_periods(f, workload, &all);

	for (size_t i = 0; i < len; i++)
		if (all[i].state == AVAILABILITY_LATE &&
		    all[i].to_ns - all[i].from_ns > longest.to_ns - longest.from_ns)
			longest = (struct span){all[i].from_ns, all[i].to_ns};
	free(all);
	return longest;
}

static int64_t story_largest_latency_ns(const struct findings *f, size_t workload,
					struct span within)
{
	int64_t most_ns = 0;

	for (size_t i = 0; i < f->n_buckets; i++) {
		int64_t at_ns = f->begin_ns + (int64_t)i * f->bucket_ns;
		int64_t ns = f->workloads[workload].rates[i].max_ns;

		if (at_ns >= within.from_ns && at_ns < within.to_ns && ns > most_ns)
			most_ns = ns;
	}
	return most_ns;
}

static bool story_add_late(struct story *s, const struct findings *f, size_t workload)
{
	struct span late = story_longest_late(f, workload);

	if (late.to_ns - late.from_ns < LATE_SHOWN_NS)
		return false;
	story_add(s, late.from_ns,
		  MESSAGE(STORY_LATE, story_workload(f, workload),
			  message_duration(late.to_ns - late.from_ns),
			  message_duration(story_largest_latency_ns(f, workload, late))))
		->why = active_faults_within(f, late);
	return true;
}

/* The longest time between two buckets with acknowledgements. */
static struct span story_longest_stall(const struct findings *f, size_t workload)
{
	const struct rate *rates = f->workloads[workload].rates;
	struct span longest = {0, 0};
	int64_t last_ns = NEVER;

	for (size_t i = 0; rates && i < f->n_buckets; i++) {
		int64_t at_ns = f->begin_ns + (int64_t)i * f->bucket_ns;

		if (rates[i].served + rates[i].late == 0)
			continue;
		if (last_ns != NEVER && at_ns - last_ns > longest.to_ns - longest.from_ns)
			longest = (struct span){last_ns, at_ns};
		last_ns = at_ns + f->bucket_ns;
	}
	return longest;
}

static bool story_add_perf(struct story *s, const struct findings *f, size_t workload)
{
	const struct perf_finding *perf = f->workloads[workload].perf;
	struct span stall = story_longest_stall(f, workload);

	if (perf->from_ns == NEVER || !f->workloads[workload].measurable)
		return false;
	(void)story_add(s, perf->from_ns,
			MESSAGE(STORY_PERF, story_workload(f, workload), perf->acked,
				message_duration(perf->to_ns - perf->from_ns),
				message_textf("%.0f", perf->per_s)));
	if (stall.to_ns - stall.from_ns >= STALL_SHOWN_NS)
		story_add(s, stall.from_ns,
			  MESSAGE(STORY_STALL, story_workload(f, workload),
				  message_duration(stall.to_ns - stall.from_ns)))
			->why = active_faults_within(f, stall);
	return true;
}

void story_add_slow_loads(struct story *s, const struct findings *f)
{
	size_t n_late = 0, n_perf = 0;

	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++)
		if (!f->workloads[i].perf && n_late < LATE_SHOWN)
			n_late += story_add_late(s, f, i);
		else if (f->workloads[i].perf && n_perf < PERF_SHOWN)
			n_perf += story_add_perf(s, f, i);
}
