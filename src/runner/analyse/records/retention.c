#include "runner/analyse/records/retention.h"

#include "base/sort.h"
#include "base/spill.h"
#include "base/str.h"
#include "model/run/record_key.h"
#include "runner/analyse/records/losses.h"

/* ---- the settings ---- */

static void retention_lower(int64_t *limit, const char *text)
{
	int64_t value = strtoll(text, NULL, 10);

	if (value >= 0 && (*limit < 0 || value < *limit))
		*limit = value;
}

static void retention_apply(struct retention *r, const char *name, const char *value)
{
	if (!name || !value)
		return;
	if (strcmp(name, "cleanup.policy") == 0)
		r->is_compacted |= strstr(value, "compact") != NULL;
	else if (strcmp(name, "retention.ms") == 0)
		retention_lower(&r->ms, value);
	else if (strcmp(name, "retention.bytes") == 0)
		retention_lower(&r->bytes, value);
	else if (strcmp(name, "delete.retention.ms") == 0)
		retention_lower(&r->tombstone_ms, value);
}

struct retention topic_retention(const struct run *run, const char *topic)
{
	const struct topic_plan *planned = plan_topic(&run->header.plan, topic);
	struct retention r = {false, -1, -1, -1};

	for (size_t i = 0; planned && i < planned->config.len; i++)
		retention_apply(&r, planned->config.item[i].name,
				planned->config.item[i].text);
	for (size_t i = 0; i < run->n_snapshots; i++) {
		const struct described_topic *t = description_topic(&run->snapshots[i],
								    topic);

		for (size_t k = 0; t && k < t->n_configs; k++)
			retention_apply(&r, t->configs[k].name, t->configs[k].value);
	}
	return r;
}

bool partition_was_read_to_end(const struct run *run, const struct event *settled)
{
	const struct topic_plan *t = plan_topic(&run->header.plan, settled->topic);

	if (topic_was_read_back(t, settled))
		return true;
	return t && settled->up &&
	       (settled->read >= settled->end_offset - settled->begin_offset ||
		t->existing || plan_topic_has_transactions(&run->header.plan, t->name) ||
		topic_retention(run, t->name).is_compacted);
}

/* ---- the records of all producers in one partition ---- */

struct keyed_record {
	struct scheduled_record *it;
	size_t producer;
	/* those of Kafka's tool are negative; 0: none */
	int64_t key;
	/* Another acknowledged record took its offset, so a replica had dropped it. */
	bool is_overwritten;
};

struct cleaned_log {
	const struct findings *f;
	const struct event *settled;
	struct retention retention;
	struct keyed_record *all;
	size_t len;
};

/* The sequence numbers at which Kafka's tool was started again. */
static struct ids tool_restarts(const struct run *run, const struct workload_plan *w)
{
	struct ids firsts = {0};

	for (size_t i = 0; workload_is_java(w) && i < run->timeline.len; i++) {
		const struct event *ev = &run->timeline.at[i];

		if (ev->kind == EVENT_WORKLOAD &&
		    fact_id(&ev->fact) == FACT_KEYS_RESTARTED &&
		    strcmp(ev->name, w->name) == 0)
			ids_add(&firsts, (int32_t)strtol(fact_value(&ev->fact, "record"),
							 NULL, 10));
	}
	return firsts;
}

static int64_t record_key_of(const struct plan *plan, size_t producer,
			     const struct ids *restarts, uint32_t seq)
{
	const struct workload_plan *w = &plan->workloads[producer];
	uint32_t first = 0;

	if (w->keys <= 0)
		return 0;
	if (!workload_is_java(w))
		return 1 +
		       (int64_t)record_key_number(w, plan->seed, (uint16_t)producer, seq);
	for (size_t i = 0; i < restarts->len && (uint32_t)restarts->id[i] <= seq; i++)
		first = (uint32_t)restarts->id[i];
	return -1 - (seq - first) % w->keys;
}

static void cleaned_log_add(struct cleaned_log *log, size_t producer,
			    const struct records *r)
{
	const struct plan *plan = &log->f->run->header.plan;
	SCOPED(ids_release)
	struct ids restarts = tool_restarts(log->f->run, &plan->workloads[producer]);
	size_t p = (size_t)log->settled->partition;

	for (size_t i = r->first[p]; i < r->first[p + 1]; i++, spill_step()) {
		struct scheduled_record *it = &r->items[i];

		if (it->flags & RECORD_READ_BACK ||
		    (it->outcome != OUTCOME_REJECTED &&
		     !(it->flags & (RECORD_ABORTED | RECORD_DUPLICATE))))
			log->all[log->len++] = (struct keyed_record){
				it, producer,
				record_key_of(plan, producer, &restarts, it->seq), false};
	}
}

static bool keyed_record_is_missing(const struct keyed_record *x)
{
	return x->it->outcome == OUTCOME_ACKED && !x->is_overwritten &&
	       !(x->it->flags & (RECORD_READ_BACK | RECORD_REMOVED));
}

/* Of two with one offset, the one that stayed comes last. */
static int keyed_record_by_offset(const void *x, const void *y)
{
	const struct scheduled_record *a = ((const struct keyed_record *)x)->it,
				      *b = ((const struct keyed_record *)y)->it;

	if (a->offset != b->offset)
		return a->offset < b->offset ? -1 : 1;
	if ((a->flags ^ b->flags) & RECORD_READ_BACK)
		return a->flags & RECORD_READ_BACK ? 1 : -1;
	return (a->done_ns > b->done_ns) - (a->done_ns < b->done_ns);
}

static int keyed_record_by_key(const void *x, const void *y)
{
	const struct keyed_record *a = x, *b = y;

	return a->key == b->key ? keyed_record_by_offset(x, y)
				: (a->key > b->key) - (a->key < b->key);
}

static void cleaned_log_mark_overwritten(struct cleaned_log *log)
{
	sort_nearly(log->all, log->len, sizeof(*log->all), keyed_record_by_offset);
	for (struct keyed_record *x = log->all; x + 1 < log->all + log->len;
	     x++, spill_step())
		x->is_overwritten = x->it->offset >= 0 &&
				    x->it->offset == x[1].it->offset;
}

static bool record_is_older(const struct cleaned_log *log, const struct keyed_record *x,
			    int64_t ms)
{
	return ms >= 0 && (log->settled->at_ns - x->it->sent_ns) / NS_PER_MS >= ms;
}

/* ---- compaction ---- */

static bool tombstone_may_be_gone(const struct cleaned_log *log,
				  const struct keyed_record *x)
{
	return !x->is_overwritten &&
	       record_is_tombstone(&log->f->run->header.plan, (uint16_t)x->producer,
				   x->it->seq) &&
	       record_is_older(log, x, log->retention.tombstone_ms);
}

/* The records of one key, by offset. A tombstone is only removed after the values before it. */
static void key_mark_compacted(const struct cleaned_log *log, struct keyed_record *first,
			       size_t n)
{
	bool is_stored = false, may_be_deleted = false, is_superseded = false,
	     is_deleted = false;

	for (size_t i = 0; i < n; i++) {
		is_stored |= (first[i].it->flags & RECORD_READ_BACK) != 0;
		may_be_deleted |= first[i].it->offset < 0 &&
				  tombstone_may_be_gone(log, &first[i]);
	}
	for (size_t i = n; i-- > 0;) {
		struct keyed_record *x = &first[i];

		is_superseded |= (x->it->flags & RECORD_READ_BACK) != 0;
		if (!keyed_record_is_missing(x))
			continue;
		is_deleted |= tombstone_may_be_gone(log, x);
		if (x->it->offset < 0 || (!is_superseded && !is_stored && may_be_deleted))
			x->it->flags |= RECORD_DOUBTFUL;
		else if (is_superseded)
			x->it->flags |= RECORD_COMPACTED;
		else if (is_deleted)
			x->it->flags |= is_stored ? RECORD_KEY_RETURNED
						  : RECORD_TOMBSTONE_GONE;
		is_superseded |= (x->it->flags & RECORD_TOMBSTONE_GONE) != 0;
	}
}

static void cleaned_log_mark_compacted(struct cleaned_log *log)
{
	sort_nearly(log->all, log->len, sizeof(*log->all), keyed_record_by_key);
	for (size_t from = 0, to = 0; from < log->len; from = to, spill_step()) {
		while (to < log->len && log->all[to].key == log->all[from].key)
			to++;
		if (log->all[from].key)
			key_mark_compacted(log, &log->all[from], to - from);
	}
}

/* ---- retention ---- */

static void cleaned_log_mark_expired(struct cleaned_log *log, int64_t start)
{
	const struct plan *plan = &log->f->run->header.plan;
	const struct event *ev = log->settled;
	const struct cluster_change *moved = changes_find(
		&log->f->changes, CHANGE_LOG_START, ev->topic, ev->partition);
	struct loss_risk risk = partition_loss_risk(
		log->f, plan_topic_index(plan, ev->topic), ev->partition);

	for (struct keyed_record *x = log->all; x < log->all + log->len;
	     x++, spill_step()) {
		bool is_explained = log->retention.bytes >= 0 ||
				    record_is_older(log, x, log->retention.ms) ||
				    (moved && x->it->offset < moved->logged);
		int64_t risk_ns = plan->workloads[x->producer].acks == ACKS_ALL
					  ? risk.of_all_ns
					  : risk.of_leader_ns;

		if (keyed_record_is_missing(x) && x->it->offset < start)
			x->it->flags |= is_explained && x->it->offset >= 0 &&
							x->it->sent_ns > risk_ns
						? RECORD_EXPIRED
						: RECORD_DOUBTFUL;
	}
}

static size_t cleaned_log_count(const struct cleaned_log *log, size_t workload,
				const struct records *r)
{
	const struct workload_plan *w = &log->f->run->header.plan.workloads[workload];
	size_t p = (size_t)log->settled->partition;

	return w->kind == WORKLOAD_PRODUCE &&
			       strcmp(w->topic, log->settled->topic) == 0 &&
			       p < r->n_partitions
		       ? r->first[p + 1] - r->first[p]
		       : 0;
}

void partition_mark_removed(const struct findings *f, struct records *records,
			    const struct event *settled)
{
	const struct plan *plan = &f->run->header.plan;
	struct cleaned_log log = {f, settled, topic_retention(f->run, settled->topic),
				  NULL, 0};
	int64_t start = settled->complete ? 0 : settled->begin_offset;
	size_t most = 0;

	if (start <= 0 && !log.retention.is_compacted)
		return;
	for (size_t w = 0; w < plan->n_workloads; w++)
		most += cleaned_log_count(&log, w, &records[w]);
	log.all = spill_new(most, sizeof(*log.all));
	for (size_t w = 0; w < plan->n_workloads; w++)
		if (cleaned_log_count(&log, w, &records[w]))
			cleaned_log_add(&log, w, &records[w]);
	cleaned_log_mark_overwritten(&log);
	if (log.retention.is_compacted)
		cleaned_log_mark_compacted(&log);
	if (start > 0)
		cleaned_log_mark_expired(&log, start);
	spill_free(log.all);
}
