/*
 * captured_places.c - finds sends in what was read back. An acknowledged one must be at its offset.
 * The others are looked for by their content, among the records that no acknowledgement names.
 */
#include "application/analyse/capture/captured_sends.h"
#include "base/mem.h"
#include "base/sort.h"
#include "runner/analyse/common/log_starts.h"

enum { CLOCKS_DIFFER_MS = 1000 };

struct log_entry {
	struct stored_record row;
	/* the send that it is; NULL: none yet */
	const struct send *owner;
	/* of the first free one of equal entries: how many of them were taken since */
	size_t taken;
};

struct partition_log {
	size_t topic;
	int64_t partition;
	const struct capture_note *note;
	/* by offset */
	struct log_entry *entries;
	size_t n_entries;
	/* those without an acknowledged owner, by content */
	struct log_entry **free;
	size_t n_free;
	/* What is before both may be older than the run. */
	int64_t start_ms, first_acknowledged;
	/* A captured client deletes its records. A service goes on with that after the capture, so
	 * the offsets in its requests do not matter. */
	bool is_purged;
};

struct partition_logs {
	struct partition_log *at;
	size_t len;
};

static int logs_compare(const void *left, const void *right)
{
	const struct partition_log *a = left, *b = right;

	return a->topic != b->topic ? ORDER_OF(a->topic, b->topic)
				    : ORDER_OF(a->partition, b->partition);
}

static struct partition_log *logs_find(const struct partition_logs *logs, size_t topic,
				       int64_t partition)
{
	struct partition_log key = {.topic = topic, .partition = partition};

	return logs->len ? bsearch(&key, logs->at, logs->len, sizeof(key), logs_compare)
			 : NULL;
}

static int entries_compare_offsets(const void *left, const void *right)
{
	const struct log_entry *a = left, *b = right;

	return ORDER_OF(a->row.offset, b->row.offset);
}

static void logs_load(struct partition_logs *logs, struct captured_run *run)
{
	const struct mapped *rows = &run->files.stored;

	for (size_t i = 0; i < run->files.n_notes; i++) {
		const struct capture_note *n = &run->files.notes[i];

		if (n->kind == NOTED_LOG && captured_topic(run, n->topic))
			*GROW(logs->at, logs->len) = (struct partition_log){
				.topic = run->topics[n->topic - 1],
				.partition = n->partition,
				.note = n,
				.start_ms = run->f->run->header.wall_start_ns /
						    NS_PER_MS -
					    CLOCKS_DIFFER_MS,
				.first_acknowledged = INT64_MAX};
	}
	sort_nearly(logs->at, logs->len, sizeof(*logs->at), logs_compare);
	for (size_t at = 0; at + STORED_RECORD_BYTES <= rows->len;
	     at += STORED_RECORD_BYTES) {
		struct stored_record row;
		struct partition_log *log;

		stored_record_unpack(&row, rows->bytes + at);
		log = captured_topic(run, row.topic)
			      ? logs_find(logs, run->topics[row.topic - 1], row.partition)
			      : NULL;
		if (log)
			GROW(log->entries, log->n_entries)->row = row;
	}
	for (size_t i = 0; i < logs->len; i++)
		sort_nearly(logs->at[i].entries, logs->at[i].n_entries,
			    sizeof(struct log_entry), entries_compare_offsets);
}

static void logs_find_purged(struct partition_logs *logs, struct captured_run *run)
{
	for (size_t i = 0; i < run->files.n_notes; i++) {
		const struct capture_note *n = &run->files.notes[i];
		struct partition_log *log =
			n->kind == NOTED_DELETES && captured_topic(run, n->topic)
				? logs_find(logs, run->topics[n->topic - 1], n->partition)
				: NULL;

		if (log)
			log->is_purged = true;
	}
}

/* Of a log that was not read to its end, the start is not recorded. */
static bool log_has_deleted(const struct partition_log *log, int64_t offset)
{
	return log->is_purged &&
	       offset < (log->note->text && log->n_entries ? log->entries[0].row.offset
							   : log->note->value);
}

/* ---- by offset ---- */

static bool entry_is_send(const struct log_entry *entry, const struct send *s)
{
	int64_t append_ms = s->batch->row.append_ms;

	if (entry->row.hash != s->hash)
		return false;
	if (entry->row.is_append_time)
		return append_ms < 0 || entry->row.timestamp_ms == append_ms;
	return entry->row.timestamp_ms == s->timestamp_ms;
}

bool batches_are_one_write(const struct sent_batch *a, const struct sent_batch *b)
{
	return a->row.producer_id >= 0 && a->row.producer_id == b->row.producer_id &&
	       a->row.epoch == b->row.epoch && a->row.sequence == b->row.sequence &&
	       a->row.partition == b->row.partition;
}

/* Only compaction, retention and transactions leave offsets without a record. */
static enum send_place place_at_offset(struct partition_log *log, const struct send *s)
{
	struct log_entry key = {.row.offset = s->offset};
	struct log_entry *entry = log->n_entries
					  ? bsearch(&key, log->entries, log->n_entries,
						    sizeof(key), entries_compare_offsets)
					  : NULL;

	if (s->offset < log->first_acknowledged)
		log->first_acknowledged = s->offset;
	if (!entry && log_has_deleted(log, s->offset))
		return PLACE_DELETED;
	if (!entry)
		return log->note->text                 ? PLACE_NOT_READ
		       : s->offset >= log->note->count ? PLACE_NONE
						       : PLACE_REMOVED;
	if (!entry_is_send(entry, s))
		return PLACE_NONE;
	if (entry->owner)
		return batches_are_one_write(entry->owner->batch, s->batch) ? PLACE_SHARED
									    : PLACE_NONE;
	entry->owner = s;
	return PLACE_STORED;
}

/* ---- by content ---- */

/* With the broker's timestamps, only the hash tells. */
static int entry_compare_content(const struct log_entry *entry, uint64_t hash,
				 int64_t timestamp_ms)
{
	if (entry->row.hash != hash)
		return ORDER_OF(entry->row.hash, hash);
	return ORDER_OF(entry->row.is_append_time ? INT64_MIN : entry->row.timestamp_ms,
			timestamp_ms);
}

static int entries_compare_contents(const void *left, const void *right)
{
	const struct log_entry *a = *(struct log_entry *const *)left,
			       *b = *(struct log_entry *const *)right;

	return entry_compare_content(
		a, b->row.hash, b->row.is_append_time ? INT64_MIN : b->row.timestamp_ms);
}

/* For certain if the timestamp is the broker's; an application may set any. */
static bool entry_seems_older(const struct partition_log *log,
			      const struct log_entry *entry)
{
	return entry->row.offset < log->first_acknowledged &&
	       entry->row.timestamp_ms < log->start_ms;
}

static void log_collect_free(struct partition_log *log)
{
	log->free = xcalloc(log->n_entries + 1, sizeof(struct log_entry *));
	for (size_t i = 0; i < log->n_entries; i++)
		if (!log->entries[i].owner && !(log->entries[i].row.is_append_time &&
						entry_seems_older(log, &log->entries[i])))
			log->free[log->n_free++] = &log->entries[i];
	sort_nearly(log->free, log->n_free, sizeof(struct log_entry *),
		    entries_compare_contents);
}

/* NULL: there is none, or all of them are taken. */
static const struct log_entry *log_take_free(struct partition_log *log, uint64_t hash,
					     int64_t timestamp_ms)
{
	size_t low = 0, high = log->n_free, next;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (entry_compare_content(log->free[middle], hash, timestamp_ms) < 0)
			low = middle + 1;
		else
			high = middle;
	}
	next = low < log->n_free ? low + log->free[low]->taken : low;
	if (next >= log->n_free ||
	    entry_compare_content(log->free[next], hash, timestamp_ms) != 0)
		return NULL;
	log->free[low]->taken++;
	return log->free[next];
}

/* Could a record that has no row have been in the log? */
static bool log_has_lost_rows(const struct partition_log *log)
{
	const struct capture_note *n = log->note;

	return (n->value > 0 && n->other <= n->value) ||
	       n->count - n->other > (int64_t)log->n_entries;
}

/* A broker makes these checks before it appends a batch. */
static bool write_was_rejected(const struct captured_write *w)
{
	enum {
		TOO_LARGE = 10,
		LIST_TOO_LARGE = 18,
		INVALID_TIMESTAMP = 32,
		OUT_OF_ORDER = 45,
		INVALID_RECORD = 87
	};

	return w->error == TOO_LARGE || w->error == LIST_TOO_LARGE ||
	       w->error == INVALID_TIMESTAMP || w->error == OUT_OF_ORDER ||
	       w->error == INVALID_RECORD;
}

static bool log_was_read_beyond(const struct partition_log *log,
				const struct captured_write *w)
{
	return w->offset >= 0 && log->n_entries &&
	       log->entries[log->n_entries - 1].row.offset >= w->offset + w->records;
}

/* Of a send that has no row. */
static enum send_place place_of_missing(const struct partition_log *log,
					const struct captured_write *w)
{
	/* An open transaction at the end of a log does not hide that an earlier one was aborted. */
	if (w->flags & WRITE_TRANSACTIONAL)
		return log->note->text && !log_was_read_beyond(log, w) ? PLACE_NOT_READ
								       : PLACE_NONE;
	if (log->note->text)
		return PLACE_NOT_READ;
	if (!log_has_lost_rows(log))
		return PLACE_NONE;
	return log->is_purged ? PLACE_DELETED : PLACE_REMOVED;
}

static enum send_place place_by_content(struct partition_log *log, struct send *s)
{
	const struct log_entry *entry;

	if (write_was_rejected(&s->batch->row))
		return PLACE_NONE;
	if (!log->free)
		log_collect_free(log);
	entry = log_take_free(log, s->hash, s->timestamp_ms);
	entry = entry ? entry : log_take_free(log, s->hash, INT64_MIN);
	if (entry) {
		s->offset = entry->row.offset;
		s->may_be_older = entry_seems_older(log, entry);
		return PLACE_STORED;
	}
	return place_of_missing(log, &s->batch->row);
}

static void batch_find_places(struct sent_batch *b, const struct partition_logs *logs,
			      bool is_by_offset)
{
	struct partition_log *log = logs_find(logs, b->topic_index, b->row.partition);

	if (is_by_offset != (b->is_acknowledged && b->row.offset >= 0))
		return;
	b->log = log ? log->note : NULL;
	for (uint32_t i = 0; i < b->row.records; i++) {
		struct send *s = &b->sends[i];

		s->offset = is_by_offset ? b->row.offset + i : -1;
		s->place = (uint8_t)(!log           ? PLACE_NOT_READ
				     : is_by_offset ? place_at_offset(log, s)
						    : place_by_content(log, s));
		if (s->place == PLACE_NONE && b->is_before_recreation &&
		    !write_was_rejected(&b->row))
			s->place = PLACE_REMOVED;
	}
}

static void batches_mark_recreated(struct sends *sends, const struct captured_run *run)
{
	const struct text_list *topics = &run->out->topics;
	int64_t *at_ns = xcalloc(topics->len + 1, sizeof(*at_ns));

	for (size_t i = 0; i < topics->len; i++)
		at_ns[i] = topic_recreated_ns(run->f->run, topics->items[i]);
	for (size_t i = 0; i < sends->n_batches; i++) {
		struct sent_batch *b = &sends->batches[i];

		b->is_before_recreation = at_ns[b->topic_index] != NEVER &&
					  b->row.sent_ns < at_ns[b->topic_index];
	}
	free(at_ns);
}

void sends_find_places(struct sends *sends, struct captured_run *run)
{
	struct partition_logs logs = {0};

	logs_load(&logs, run);
	logs_find_purged(&logs, run);
	batches_mark_recreated(sends, run);
	/* Of two equal records that were acknowledged with one offset, the later one is there. */
	for (size_t i = sends->n_batches; i > 0; i--)
		batch_find_places(&sends->batches[i - 1], &logs, true);
	for (size_t i = 0; i < sends->n_batches; i++)
		batch_find_places(&sends->batches[i], &logs, false);
	for (size_t i = 0; i < logs.len; i++) {
		free(logs.at[i].entries);
		free(logs.at[i].free);
	}
	free(logs.at);
}
