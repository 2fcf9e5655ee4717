#include "runner/load/readback.h"

#include "base/mem.h"
#include "kafka/client/consumer.h"
#include "model/plan/client_kind.h"
#include "model/run/view_answers.h"
#include "runner/load/control.h"
#include "runner/load/readback_bitmap.h"

enum {
	READ_MS = 20,
	POLL_MS = 100,
	PROGRESS_MS = 250,
	ASK_MS = 1000,
	ASK_NEW_CLIENT_MS = 5000
};

/* A coordinator looks for transactions that have timed out every 10 s. */
#define TIMED_OUT_AFTER_NS (15 * NS_PER_S)
/* the default of transaction.timeout.ms, for other producers of an existing topic */
#define FOREIGN_TRANSACTION_NS (60 * NS_PER_S)
/* for the leaders of an existing topic to report their ends */
#define ENDS_NS (30 * NS_PER_S)

/* A partition that is being read. */
struct partition_reader {
	int64_t begin; /* first offset of the log; -1: unknown */
	int64_t next;  /* the expected next offset */
	int64_t end;   /* end of the log when it was last reached; -1: not reached yet */
	int64_t read;
	int64_t foreign;
	int64_t ended_ns; /* when the end was reached */
	/* existing topics: the high watermark, up to which it is read; -1: unknown */
	int64_t until;
	bool has_gap;       /* an offset was missing or repeated */
	bool has_gone_back; /* one was repeated */
	bool lacks_start; /* the records at which reading was to go on had been deleted */
};

struct topic_reader {
	const struct readback_job *s;
	size_t topic;
	/* that of the plan, with the partitions that it has now */
	struct topic_plan now;
	struct kconsumer *client;
	struct stream *rows;
	/* for workloads without a schedule, instead of rows */
	struct readback_bitmap *copies;
	struct partition_reader *at; /* per partition */
	int partitions;
	/* topics that may have transactions: time by which none is open any more; else 0 */
	int64_t open_until_ns;
	bool has_moved;   /* data has arrived in the current poll */
	int64_t moved_ns; /* when data last arrived, or an end was reached */
	int64_t began_ns; /* start of the first topic */
	int64_t reported_ns;
	struct readback_progress *progress;
	struct timeline *results;
	bool is_stopped;
	bool has_asked; /* for the final ends */
};

static int64_t readback_now(const struct topic_reader *t)
{
	return clock_now(t->s->clock);
}

static const struct topic_plan *readback_topic_plan(const struct topic_reader *t)
{
	return &t->now;
}

static bool readback_has_partition(const struct topic_reader *t, int32_t partition)
{
	return partition >= 0 && partition < t->partitions;
}

static bool readback_message_is_ours(const struct readback_job *s,
				     const struct kmessage *m, struct stamp *out)
{
	size_t len;
	const void *stamped = kmessage_stamped(m, &len);

	if (!stamp_read_own(stamped, len, s->run_id, s->plan->n_workloads, out))
		return false;
	if (s->tool_firsts)
		out->seq += (uint32_t)marks_get(&s->tool_firsts[out->producer],
						out->tool_start);
	return true;
}

static void readback_write_message(struct topic_reader *t, const struct kmessage *m)
{
	struct partition_reader *r = &t->at[m->partition];
	struct stamp stamp;

	if (r->read > 0 &&
	    (t->open_until_ns ? m->offset < r->next : m->offset != r->next))
		r->has_gap = true;
	r->has_gone_back |= r->read > 0 && m->offset < r->next;
	if (r->begin < 0)
		r->begin = m->offset;
	r->next = m->offset + 1;
	r->read++;
	r->end = -1; /* the log continues after its former end */
	t->progress->read++;
	if (!readback_message_is_ours(t->s, m, &stamp)) {
		r->foreign++;
		return;
	}
	if (readback_bitmap_add(t->copies, stamp.producer, m->partition, stamp.seq))
		return;
	stream_readback_record(
		t->rows, &(struct readback_record){.offset = m->offset,
						   .seq = stamp.seq,
						   .producer = stamp.producer,
						   .partition = (uint16_t)m->partition,
						   .topic = (uint16_t)t->topic});
}

static void reach_end(struct topic_reader *t, const struct kmessage *m)
{
	struct partition_reader *r = &t->at[m->partition];

	r->end = m->offset;
	r->ended_ns = readback_now(t);
	if (r->begin < 0)
		r->begin = m->offset; /* the log is empty */
}

/* The log does not begin at offset 0. Reads from its beginning; the partition does not count as
 * complete. */
static void start_later(struct topic_reader *t, int32_t partition)
{
	struct err e = {0};

	t->at[partition].has_gap = t->at[partition].lacks_start = true;
	t->at[partition].begin = -1;
	(void)kconsumer_assign(t->client, partition, KOFFSET_BEGIN,
			       &e); /* otherwise its end is never reached */
}

static size_t count_ended(const struct topic_reader *t)
{
	size_t n = 0;

	for (int p = 0; p < t->partitions; p++)
		n += t->at[p].end >= 0;
	return n;
}

static void readback_report_progress(struct topic_reader *t, size_t ended_before)
{
	struct readback_progress p = *t->progress;

	if (!t->s->progress || readback_now(t) - t->reported_ns < PROGRESS_MS * NS_PER_MS)
		return;
	t->reported_ns = readback_now(t);
	p.at_end = ended_before + count_ended(t);
	for (int i = 0; i < t->partitions; i++) {
		int64_t high = kconsumer_high_watermark(t->client, i);

		p.in_sum += high > 0 ? high : 0;
	}
	t->is_stopped = !t->s->progress(t->s->arg, &p);
}

static void readback_on_message(void *arg, enum kpoll what, const struct kmessage *m,
				int error)
{
	struct topic_reader *t = arg;

	switch (what) {
	case KPOLL_NOTHING: return;
	case KPOLL_MESSAGE:
		if (readback_has_partition(t, m->partition))
			readback_write_message(t, m);
		break;
	case KPOLL_END:
		if (readback_has_partition(t, m->partition))
			reach_end(t, m);
		break;
	case KPOLL_ERROR:
		if (error == CLIENT_ERR_NO_START &&
		    readback_has_partition(t, m->partition))
			start_later(t, m->partition);
		return;
	}
	t->has_moved = true;
}

static void read_some(struct topic_reader *t)
{
	t->has_moved = false;
	(void)kconsumer_read(t->client, READ_MS, readback_on_message, t);
	if (t->has_moved)
		t->moved_ns = readback_now(t);
}

/* No client writes any more, so an end that was reached this long after the start of reading is
 * final. */
static bool ended_late(const struct topic_reader *t)
{
	for (int p = 0; p < t->partitions; p++)
		if (t->at[p].ended_ns - t->began_ns < READBACK_QUIET_NS)
			return false;
	return true;
}

/* Ends that were reached earlier are final, too, if the leaders name the same ones now. They are asked once. With
 * transactions, a reader's end is not the high watermark. */
static bool ends_are_confirmed(struct topic_reader *t)
{
	int64_t *ends;
	bool are_equal = true;

	if (t->has_asked || t->open_until_ns ||
	    readback_now(t) - t->began_ns < READBACK_QUIET_NS)
		return false;
	t->has_asked = true;
	ends = xcalloc((size_t)t->partitions, sizeof(*ends));
	kconsumer_ask_offsets(t->client, t->partitions, KTIME_END, ASK_MS, ends);
	for (int p = 0; p < t->partitions; p++)
		are_equal = are_equal && ends[p] == t->at[p].end;
	free(ends);
	return are_equal;
}

/* Of an existing topic: others may go on writing, so its end may never be reached. */
static bool has_passed_until(const struct partition_reader *r)
{
	return r->until >= 0 && (r->next >= r->until || r->end >= r->until);
}

/* Does an open transaction prevent reading up to the high watermark? */
static bool readback_is_held_back(const struct topic_reader *t, int32_t partition)
{
	const struct partition_reader *r = &t->at[partition];

	return t->open_until_ns && r->end >= 0 && !has_passed_until(r) &&
	       r->end < kconsumer_high_watermark(t->client, partition);
}

static bool any_is_held_back(const struct topic_reader *t)
{
	for (int p = 0; p < t->partitions; p++)
		if (readback_is_held_back(t, p))
			return true;
	return false;
}

static bool existing_is_settled(const struct topic_reader *t)
{
	for (int p = 0; p < t->partitions; p++) {
		const struct partition_reader *r = &t->at[p];
		bool is_given_up = r->end >= 0 && readback_now(t) >= t->open_until_ns;

		if (r->until >= 0 && !has_passed_until(r) && !is_given_up)
			return false;
	}
	return true;
}

static bool is_settled(struct topic_reader *t)
{
	if (readback_topic_plan(t)->existing)
		return existing_is_settled(t);
	if (any_is_held_back(t) && readback_now(t) < t->open_until_ns)
		return false;
	return count_ended(t) == (size_t)t->partitions &&
	       (ended_late(t) || ends_are_confirmed(t) ||
		readback_now(t) - t->moved_ns >= READBACK_QUIET_NS);
}

static void readback_read_topic(struct topic_reader *t, size_t ended_before)
{
	t->moved_ns = readback_now(t);
	while (!is_settled(t) && !t->is_stopped && readback_now(t) < t->s->until_ns) {
		read_some(t);
		readback_report_progress(t, ended_before);
	}
}

static bool is_complete(const struct topic_reader *t, const struct partition_reader *r,
			int64_t high)
{
	if (readback_topic_plan(t)->existing)
		return !r->has_gap && has_passed_until(r);
	if (t->open_until_ns)
		return !r->has_gap && r->end >= 0 && r->next <= r->end && high == r->end;
	return !r->has_gap && r->begin == 0 && r->end >= 0 && r->next == r->end &&
	       r->read == r->end && high == r->end;
}

/* Retention and compaction leave gaps. Whether these explain a missing record is for the analysis to say. */
static bool is_read_to_end(const struct partition_reader *r, int64_t high)
{
	return !r->has_gone_back &&
	       (has_passed_until(r) || (r->end >= r->next && r->end == high));
}

static bool readback_add_results(struct topic_reader *t)
{
	char held_back[] = "an open transaction holds readers back";
	bool all = true;

	for (int p = 0; p < t->partitions; p++) {
		const struct partition_reader *r = &t->at[p];
		int64_t high = kconsumer_high_watermark(t->client, p);
		struct event ev = EVENT(SETTLED, readback_now(t));

		ev.topic = t->s->plan->topics[t->topic].name; /* borrowed */
		ev.partition = p;
		ev.begin_offset = r->begin;
		ev.end_offset = r->end;
		ev.high_watermark = high;
		ev.read = r->read;
		ev.foreign = r->foreign;
		ev.complete = is_complete(t, r, high);
		ev.up = is_read_to_end(r, high);
		if (has_passed_until(r))
			ev.end_offset = ev.high_watermark = r->until;
		if (!r->lacks_start && !r->has_gone_back && r->end >= 0 &&
		    !readback_topic_plan(t)->existing)
			ev.begin_offset = 0; /* these records were aborted or compacted */
		if (readback_is_held_back(t, p))
			ev.text = held_back;
		all = all && (ev.complete || ev.up);
		event_copy(timeline_add(t->results), &ev);
		if (t->s->on_event)
			t->s->on_event(t->s->arg, &ev);
	}
	return all;
}

/* The time by which the coordinator has ended all transactions that clients left open; 0: the topic has no
 * transactions. */
static int64_t transactions_end_ns(const struct topic_reader *t)
{
	const struct plan *plan = t->s->plan;
	const char *topic = plan->topics[t->topic].name;
	int64_t longest = 0;

	if (plan->topics[t->topic].existing)
		longest = FOREIGN_TRANSACTION_NS;
	else if (!plan_topic_has_transactions(plan, topic))
		return 0;
	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];
		int64_t ns = workload_transaction_timeout_ns(w);

		if (workload_is_transactional(w) && strcmp(w->topic, topic) == 0 &&
		    ns > longest)
			longest = ns;
	}
	return readback_now(t) + longest + TIMED_OUT_AFTER_NS;
}

static void existing_find_ends(struct topic_reader *t, int64_t *out)
{
	int64_t until_ns = readback_now(t) + ENDS_NS;

	clock_sleep_until(t->s->clock, t->began_ns + READBACK_QUIET_NS);
	while (!client_ask_offsets(t->s->cluster, readback_topic_plan(t), KTIME_END,
				   ASK_NEW_CLIENT_MS, out) &&
	       !t->is_stopped && readback_now(t) < until_ns &&
	       readback_now(t) < t->s->until_ns) {
		clock_sleep_until(t->s->clock, readback_now(t) + POLL_MS * NS_PER_MS);
		readback_report_progress(t, t->progress->at_end);
	}
}

/* A log that has lost its end may have records of this run before the offset at which the run
 * began, or may end before it. Their timestamps tell. */
static void existing_find_spans(struct topic_reader *t)
{
	const struct topic_plan *topic = readback_topic_plan(t);
	int64_t *ends = xcalloc((size_t)t->partitions, sizeof(*ends));
	int64_t *by_time = xcalloc((size_t)t->partitions, sizeof(*by_time));

	existing_find_ends(t, ends);
	(void)client_ask_offsets(t->s->cluster, topic, topic->start_wall_ms,
				 ASK_NEW_CLIENT_MS,
				 by_time); /* a partition may have no such record */
	for (int p = 0; p < t->partitions; p++) {
		struct partition_reader *r = &t->at[p];

		r->until = ends[p];
		r->next = p < t->s->plan->topics[t->topic].partitions
				  ? topic_start_offset(topic, p)
				  : 0;
		if (ends[p] >= 0 && ends[p] < r->next)
			r->next = ends[p];
		if (by_time[p] >= 0 && by_time[p] < r->next)
			r->next = by_time[p];
	}
	free(by_time);
	free(ends);
}

static bool topic_has_small_records(const struct plan *plan,
				    const struct topic_plan *topic)
{
	enum { SMALL_BYTES = 256 };

	for (const struct workload_plan *w = plan->workloads;
	     w < plan->workloads + plan->n_workloads; w++)
		if (w->kind == WORKLOAD_PRODUCE && strcmp(w->topic, topic->name) == 0 &&
		    (w->value_bytes > SMALL_BYTES || w->value == VALUE_FILE ||
		     !workload_has_due_times(w)))
			return false;
	return !topic->existing;
}

static int open_reader(struct topic_reader *t, struct err *e)
{
	const struct topic_plan *topic = readback_topic_plan(t);
	struct kconsumer_params p = {
		.cluster = t->s->cluster,
		.topic = topic->name,
		.is_reader = true,
		.has_small_records = topic_has_small_records(t->s->plan, topic)};

	t->client = kconsumer_new(&p, e);
	if (!t->client)
		return -1;
	t->partitions = topic->partitions;
	t->open_until_ns = transactions_end_ns(t);
	t->at = xcalloc((size_t)t->partitions, sizeof(*t->at));
	for (int i = 0; i < t->partitions; i++)
		t->at[i] = (struct partition_reader){.begin = -1, .end = -1, .until = -1};
	if (topic->existing)
		existing_find_spans(t);
	for (int i = 0; i < t->partitions; i++)
		if (kconsumer_assign(t->client, i, t->at[i].next, e) < 0)
			return -1;
	return 0;
}

static int readback_topic(struct topic_reader *t, size_t *ended_before, bool *io_complete,
			  struct err *e)
{
	int rc = open_reader(t, e);

	if (rc == 0) {
		readback_read_topic(t, *ended_before);
		if (!readback_add_results(t))
			*io_complete = false;
		*ended_before += count_ended(t);
	}
	kconsumer_free(t->client);
	free(t->at);
	return rc;
}

static struct topic_plan readback_topic_now(const struct readback_job *s, size_t topic)
{
	struct topic_plan now = s->plan->topics[topic];

	if (s->view &&
	    (view_reference_broker(s->view) || view_lacks_topic(s->view, now.name)))
		now.partitions = view_topic_partitions(s->view, now.name);
	return now;
}

static int readback_topics(const struct readback_job *s, struct readback_bitmap *copies,
			   struct timeline *results, bool *io_complete, struct err *e)
{
	struct stream *rows = record_stream(s->record, "settle/found", e);
	struct readback_progress progress = {0};
	int64_t began = clock_now(s->clock);

	if (!rows)
		return -1;
	for (size_t i = 0; i < s->plan->n_topics; i++)
		progress.partitions += (size_t)readback_topic_now(s, i).partitions;
	for (size_t i = 0; i < s->plan->n_topics; i++) {
		struct topic_reader t = {.s = s,
					 .topic = i,
					 .now = readback_topic_now(s, i),
					 .rows = rows,
					 .began_ns = began,
					 .copies = copies,
					 .progress = &progress,
					 .results = results};

		if (t.now.partitions == 0) /* it was deleted */
			*io_complete = false;
		else if (readback_topic(&t, &progress.at_end, io_complete, e) < 0)
			return err_wrap(e, "cannot read back topic '%s'",
					s->plan->topics[i].name);
	}
	return 0;
}

static bool plan_has_perf_workload(const struct plan *p)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (!workload_has_due_times(&p->workloads[i]))
			return true;
	return false;
}

static int write_copies(const struct readback_job *s,
			const struct readback_bitmap *copies, struct err *e)
{
	struct stream *runs, *order;

	if (!plan_has_perf_workload(s->plan))
		return 0;
	runs = record_stream(s->record, "settle/copies", e);
	order = record_stream(s->record, "settle/order", e);
	if (!runs || !order)
		return -1;
	readback_bitmap_write(copies, runs, order);
	return 0;
}

int readback_run(const struct readback_job *s, bool *out_complete, struct err *e)
{
	struct readback_bitmap *copies = readback_bitmap_new(s->plan);
	bool complete = true;
	struct timeline results = {0};
	struct err later = {0};
	int rc = readback_topics(s, copies, &results, &complete, e);

	/* The results say that the rows are complete, so they come last. */
	if (write_copies(s, copies, rc < 0 ? &later : e) < 0)
		rc = -1;
	else
		for (size_t i = 0; i < results.len; i++)
			stream_event(s->events, &results.at[i]);
	timeline_release(&results);
	readback_bitmap_free(copies);
	if (rc == 0)
		*out_complete = complete;
	return rc;
}
