/* skips.c - the records that a consumer will never receive although they were not lost, and why. */
#include "runner/analyse/records/steps.h"

#include "base/mem.h"
#include "base/spill.h"
#include "base/str.h"
#include "runner/analyse/common/log_starts.h"
#include "runner/analyse/common/series.h"
#include "runner/analyse/records/retention.h"

#include <inttypes.h>

/* One consumer in one partition. */
struct skip_search {
	struct findings *f;
	size_t workload;
	const struct workload_plan *plan;
	int32_t partition;
	/* the last offset that it had received when the current record was acknowledged */
	int64_t received;
	/* the start of the log at that time */
	int64_t start, start_ns;
};

static bool record_was_deleted_by(struct skip_search *s,
				  const struct scheduled_record *it, int64_t at_ns)
{
	const struct cluster_change *moved;

	if (at_ns == NEVER)
		return it->flags & RECORD_EXPIRED;
	if (at_ns != s->start_ns) {
		s->start_ns = at_ns;
		s->start = log_start_at(s->f->run, s->plan->topic, s->partition,
					at_ns + LOG_START_EVERY_NS);
		/* If no node has reported the start, their logs may tell. */
		moved = s->start ? NULL
				 : changes_find(&s->f->changes, CHANGE_LOG_START,
						s->plan->topic, s->partition);
		if (moved && moved->at_ns <= at_ns)
			s->start = moved->after;
	}
	return it->offset < s->start;
}

static void skip_set_number(struct skipped_records *k, const char *setting, int64_t value)
{
	k->setting = setting;
	if (value >= 0)
		(void)snprintf(k->value, sizeof(k->value), "%" PRId64, value);
}

static void skip_find_setting(const struct skip_search *s, struct skipped_records *k)
{
	struct retention r = topic_retention(s->f->run, s->plan->topic);
	bool is_by_size = r.bytes >= 0 && (r.ms < 0 || r.ms > s->f->end_ns / NS_PER_MS);

	switch (k->cause) {
	case SKIP_RETENTION:
		skip_set_number(k, is_by_size ? "retention.bytes" : "retention.ms",
				is_by_size ? r.bytes : r.ms);
		break;
	case SKIP_TOMBSTONE:
		skip_set_number(k, "delete.retention.ms", r.tombstone_ms);
		break;
	case SKIP_TRUNCATION: k->setting = "unclean.leader.election.enable"; break;
	case SKIP_RESET:
		/* With another value than latest, a group does not jump ahead by itself. */
		if (s->plan->group && workload_group_start(s->plan) != GROUP_START_LATEST)
			break;
		k->setting = "auto.offset.reset";
		(void)snprintf(k->value, sizeof(k->value), "%s",
			       params_text(&s->plan->config, k->setting, "earliest"));
		break;
	case SKIP_UNFINISHED: k->setting = "enable.auto.offset.store"; break;
	case SKIP_DELETED: break;
	}
}

static void skips_add(const struct skip_search *s, enum skip_cause cause, int64_t offset,
		      int64_t at_ns)
{
	struct findings *f = s->f;
	struct skipped_records *k = NULL;

	for (size_t i = 0; i < f->n_skips; i++)
		if (f->skips[i].workload == s->workload && f->skips[i].cause == cause)
			k = &f->skips[i];
	if (!k) {
		k = GROW(f->skips, f->n_skips);
		*k = (struct skipped_records){.workload = s->workload,
					      .cause = cause,
					      .at_ns = NEVER,
					      .partition = s->partition,
					      .offset = offset};
		skip_find_setting(s, k);
	}
	k->records++;
	if (at_ns != NEVER && (k->at_ns == NEVER || at_ns < k->at_ns))
		k->at_ns = at_ns;
}

static void skip_search_partition(struct skip_search *s,
				  const struct workload_series *all,
				  const int64_t *passed_ns)
{
	const struct cluster_change *moved = changes_find(
		&s->f->changes, CHANGE_LOG_START, s->plan->topic, s->partition);
	enum skip_cause deletion = moved && moved->cause == CHANGE_BY_REQUEST
					   ? SKIP_DELETED
					   : SKIP_RETENTION;
	size_t p = (size_t)s->partition, good = all->first_good[p];

	for (size_t i = all->first[p]; i < all->first[p + 1]; i++, spill_step()) {
		const struct scheduled_record *it = &all->items[i];

		for (;
		     good < all->first_good[p + 1] && all->goods[good].at_ns < it->due_ns;
		     good++)
			s->received = all->goods[good].offset;
		if (it->done_ns != NEVER || it->flags & (RECORD_LOST | RECORD_COMPACTED))
			continue;
		if (it->flags & RECORD_TOMBSTONE_GONE)
			skips_add(s, SKIP_TOMBSTONE, it->offset, passed_ns[i]);
		else if (record_was_deleted_by(s, it, passed_ns[i]))
			skips_add(s, deletion, it->offset, passed_ns[i]);
		else if (passed_ns[i] == NEVER || !s->f->settled ||
			 it->flags & RECORD_DOUBTFUL)
			s->f->workloads[s->workload].unread++;
		else
			skips_add(s,
				  it->offset <= s->received ? SKIP_TRUNCATION
							    : SKIP_RESET,
				  it->offset, passed_ns[i]);
	}
}

/* The first record of the partition that any member received after `from_ns`; received_ns NEVER: none. */
static struct consumed skip_next_receipt(const struct skip_search *s, int64_t from_ns)
{
	const struct run *run = s->f->run;
	struct consumed next = {.received_ns = NEVER}, row;

	for (const struct ledger *l = run->ledgers; l < run->ledgers + run->n_ledgers;
	     l++)
		for (size_t i = 0; l->kind == LEDGER_CONSUMED &&
				   ledger_is_of(run, l, s->workload) && i < l->len;
		     i++) {
			consumed_unpack(&row, ledger_row(l, i));
			if (row.partition != s->partition || row.received_ns <= from_ns)
				continue;
			if (next.received_ns == NEVER ||
			    row.received_ns < next.received_ns)
				next = row;
			break;
		}
	return next;
}

static void skip_search_unfinished(struct findings *f, const struct event *ev)
{
	const struct plan *plan = &f->run->header.plan;
	struct skip_search s = {.f = f,
				.plan = ev->name ? plan_workload(plan, ev->name) : NULL};
	int64_t partition, offset, taken_ns;
	struct consumed next;

	if (!s.plan || !str_to_int(fact_value(&ev->fact, "partition"), &partition) ||
	    !str_to_int(fact_value(&ev->fact, "offset"), &offset) ||
	    !str_to_int(fact_value(&ev->fact, "taken_ns"), &taken_ns))
		return;
	s.workload = (size_t)(s.plan - plan->workloads);
	s.partition = (int32_t)partition;
	next = skip_next_receipt(&s, taken_ns);
	if (next.received_ns == NEVER)
		f->workloads[s.workload].unread++;
	else if (next.offset > offset)
		skips_add(&s, SKIP_UNFINISHED, offset, next.received_ns);
}

void find_skips(struct findings *f, const struct records *records)
{
	const struct plan *plan = &f->run->header.plan;
	const struct measurement m = {f->begin_ns, f->end_ns, !f->run->ended};

	for (size_t i = 0; i < f->run->timeline.len; i++)
		if (fact_id(&f->run->timeline.at[i].fact) == FACT_UNFINISHED)
			skip_search_unfinished(f, &f->run->timeline.at[i]);
	for (size_t w = 0; w < plan->n_workloads; w++) {
		struct workload_series all;
		int64_t *passed_ns;

		if (!f->workloads[w].never_received)
			continue;
		series_of_consumer(&all, f->run, w, records, &m);
		passed_ns = series_passed_ns(&all);
		for (size_t p = 0; p < all.n_partitions; p++)
			skip_search_partition(
				&(struct skip_search){f, w, &plan->workloads[w],
						      (int32_t)p, -1, 0, NEVER},
				&all, passed_ns);
		spill_free(passed_ns);
		series_release(&all);
	}
}
