#include "application/capture/log_check.h"

#include "application/capture/decoder_parts.h"
#include "base/mem.h"
#include "runner/load/readback.h"
#include "runner/load/topic_scan.h"

struct checked_topic {
	struct decoder *decoder;
	const struct log_check_job *job;
	struct stream *rows;
	struct seen_topic *topic;
	/* for each partition, the first offset that has a row; -1: none yet */
	int64_t *first;
};

bool log_check_is_needed(const struct decoder *d)
{
	return d->n_records > 0;
}

/* Takes over the partitions of a topic that was written by its id and by its name. */
static void seen_topic_absorb(struct seen_topic *t, struct seen_topic *twin)
{
	t->has_transactions = t->has_transactions || twin->has_transactions;
	for (size_t i = 0; i < twin->n_partitions; i++) {
		const struct written_partition *from = &twin->partitions[i];
		struct written_partition *to;

		if (i == t->n_partitions)
			*GROW(t->partitions, t->n_partitions) = *from;
		to = &t->partitions[i];
		to->is_written = to->is_written || from->is_written;
		if (from->unreplicated_end > to->unreplicated_end)
			to->unreplicated_end = from->unreplicated_end;
		if (from->lowest_offset < to->lowest_offset)
			to->lowest_offset = from->lowest_offset;
		if (from->lowest_timestamp_ms < to->lowest_timestamp_ms)
			to->lowest_timestamp_ms = from->lowest_timestamp_ms;
	}
	twin->n_partitions = 0;
}

static void log_check_on_record(void *arg, const struct kmessage *m)
{
	struct checked_topic *c = arg;
	struct stored_record row = {.offset = m->offset,
				    .topic = c->topic->number,
				    .partition = m->partition};
	const struct written_partition *p;
	bool is_append_time;

	if ((size_t)m->partition >= c->topic->n_partitions)
		return;
	p = &c->topic->partitions[m->partition];
	row.timestamp_ms = kmessage_timestamp(m, &is_append_time);
	row.is_append_time = is_append_time;
	if (c->first[m->partition] < 0) {
		if (!p->is_written ||
		    (m->offset < p->lowest_offset &&
		     row.timestamp_ms < p->lowest_timestamp_ms && !is_append_time))
			return;
		c->first[m->partition] = m->offset;
	}
	row.hash = record_hash(c->decoder->secret, m->key, m->key_len, m->value,
			       m->value_len);
	stream_stored_record(c->rows, &row);
}

static bool log_check_may_continue(void *arg)
{
	const struct log_check_job *job = ((const struct checked_topic *)arg)->job;

	return !job->may_continue || job->may_continue(job->arg);
}

/* `why`: it was not read completely; or NULL. */
static void log_check_note(const struct checked_topic *c, const struct topic_scan *scan,
			   int32_t partition, const char *why)
{
	struct capture_note note = {.kind = NOTED_LOG,
				    .at_ns = clock_now(c->job->clock),
				    .topic = c->topic->number,
				    .partition = partition};

	if (why || partition >= topic_scan_partitions(scan)) {
		note.text = xstrdup(why ? why : "the partition does not exist");
	} else if (c->job->are_replicas_missing &&
		   c->topic->partitions[partition].unreplicated_end >
			   topic_scan_end(scan, partition)) {
		note.text = xstrdup(
			"replicas are missing, so the end of a log may not be readable");
	} else {
		note.value = topic_scan_start(scan, partition);
		note.count = topic_scan_end(scan, partition);
		note.other = c->first[partition] >= 0 ? c->first[partition] : note.count;
	}
	stream_capture_note(c->decoder->notes, &note);
	free(note.text);
}

static void log_check_topic(struct checked_topic *c)
{
	const struct topic_scan_job read = {.record = log_check_on_record,
					    .may_continue = log_check_may_continue,
					    .arg = c,
					    .until_ns = c->job->until_ns};
	const char *why = "the capture has only its id";
	struct topic_scan *scan = NULL;
	struct err e = {0};

	c->first = xcalloc(c->topic->n_partitions, sizeof(*c->first));
	for (size_t i = 0; i < c->topic->n_partitions; i++)
		c->first[i] = -1;
	if (c->topic->name) {
		scan = topic_scan_new(c->job->cluster, c->job->clock, c->topic->name,
				      c->topic->has_transactions);
		why = topic_scan_read(scan, &read, &e) < 0 ? e.msg : NULL;
	}
	for (size_t i = 0; i < c->topic->n_partitions; i++)
		if (c->topic->partitions[i].is_written)
			log_check_note(c, scan, (int32_t)i, why);
	topic_scan_free(scan);
	free(c->first);
}

static int seen_topics_compare(const void *left, const void *right)
{
	const struct seen_topic *a = *(struct seen_topic *const *)left,
				*b = *(struct seen_topic *const *)right;

	return strcmp(a->name ? a->name : "", b->name ? b->name : "");
}

int log_check_run(struct decoder *d, const struct log_check_job *job, struct err *e)
{
	struct checked_topic c = {
		.decoder = d,
		.job = job,
		.rows = record_stream(d->record, CAPTURE_STORED_FILE, e)};
	struct seen_topic **written;
	size_t n = 0;

	if (!c.rows)
		return -1;
	written = xcalloc(d->n_topics + 1, sizeof(struct seen_topic *));
	for (size_t i = 0; i < ARRAY_LEN(d->topics); i++)
		if (d->topics[i] && d->topics[i]->number && d->topics[i]->n_partitions)
			written[n++] = d->topics[i];
	qsort(written, n, sizeof(struct seen_topic *), seen_topics_compare);
	/* A write with acks=1 can be read only when the followers have it. */
	clock_sleep_until(job->clock, d->finished_ns + READBACK_QUIET_NS);
	for (size_t i = 0; i < n && log_check_may_continue(&c); i++) {
		c.topic = written[i];
		while (c.topic->name && i + 1 < n &&
		       seen_topics_compare(&c.topic, &written[i + 1]) == 0)
			seen_topic_absorb(c.topic, written[++i]);
		log_check_topic(&c);
	}
	free(written);
	return 0;
}
