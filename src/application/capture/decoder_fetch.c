/*
 * decoder_fetch.c - Fetch, versions 0 to 18, and the response to ShareFetch. A response may have 50 MB,
 * so it is read in parts: of each batch only the head is looked at.
 */
#include "application/capture/decoder_parts.h"
#include "kafka/protocol/batches.h"

enum { FETCH_FIRST_WITH_IDS = 13, FETCH_LAST_WITH_REPLICA = 14, OFFSET_AND_LENGTH = 12 };

void fetch_read_request(struct followed_connection *c, struct exchange *x,
			struct wire_reader *r)
{
	bool is_replica = r->version <= FETCH_LAST_WITH_REPLICA && wire_get_i32(r) >= 0;
	int32_t wait_ms = wire_get_i32(r);

	x->wait_ns = wait_ms > 0 ? wait_ms * NS_PER_MS : 0;
	if (!r->bad && ((is_replica && !c->is_unconfirmed) || c->is_own))
		connection_leave_out(c);
}

static enum fetch_step fetch_next_topic(const struct fetch_reader *f)
{
	return f->topics ? FETCH_TOPIC : FETCH_DONE;
}

static enum fetch_step fetch_next_partition(const struct fetch_reader *f)
{
	return f->partitions ? FETCH_PARTITION : FETCH_TOPIC_END;
}

static enum fetch_step fetch_next_batch(const struct fetch_reader *f)
{
	if (f->record_bytes)
		return FETCH_BATCH;
	return f->is_share ? FETCH_ACQUIRED : FETCH_PARTITION_END;
}

/* Returns its error. */
static int fetch_read_head(struct fetch_reader *f, struct wire_reader *r)
{
	int code = 0;

	field_skip_tags(r);                     /* of the header */
	field_skip(r, r->version >= 1 ? 4 : 0); /* throttle time */
	if (f->is_share) {
		code = share_read_error(r);
		field_skip(r, 4); /* duration of the locks */
	} else if (r->version >= 7) {
		code = wire_get_i16(r);
		field_skip(r, 4); /* session */
	}
	f->topics = field_length(r);
	f->step = fetch_next_topic(f);
	return code;
}

static void fetch_read_topic(struct followed_connection *c, struct fetch_reader *f,
			     struct wire_reader *r)
{
	struct seen_topic *topic = field_topic(
		c, r, f->is_share || r->version >= FETCH_FIRST_WITH_IDS);
	uint32_t number = topic ? decoder_topic_number(c->decoder, topic) : 0;

	f->topics--;
	f->partitions = field_length(r);
	f->step = fetch_next_partition(f);
	if (!number || c->noted_topics[number / 8] & 1U << number % 8)
		return;
	c->noted_topics[number / 8] |= (uint8_t)(1U << number % 8);
	connection_note(c, (struct capture_note){.kind = NOTED_READS,
						 .at_ns = c->now_ns,
						 .topic = number});
}

/* Returns its error. */
static int fetch_read_log_state(struct fetch_reader *f, struct wire_reader *r)
{
	int64_t stable;
	int code;

	code = wire_get_i16(r);
	f->end = wire_get_i64(r);
	if (r->version < 4)
		return code;
	stable = wire_get_i64(r);
	f->end = stable >= 0 ? stable : f->end;
	field_skip(r, r->version >= 5 ? 8 : 0); /* start of the log */
	for (size_t aborted = field_length(r); aborted > 0 && !r->bad; aborted--) {
		field_skip(r, 16);
		field_skip_tags(r);
	}
	field_skip(r, r->version >= 11 ? 4 : 0); /* preferred replica */
	return code;
}

/* Returns its error. The end of the log is not told, so only an empty response has reached it. */
static int fetch_read_share_state(struct fetch_reader *f, struct wire_reader *r)
{
	int code = share_read_error(r);
	int refusal = share_read_error(r);

	share_skip_leader(r);
	f->refusal = f->refusal ? f->refusal : refusal;
	f->end = INT64_MAX;
	f->earlier_records = f->records;
	return code;
}

/* Returns its error. */
static int fetch_read_partition(struct fetch_reader *f, struct wire_reader *r)
{
	int code;

	field_skip(r, 4);
	code = f->is_share ? fetch_read_share_state(f, r) : fetch_read_log_state(f, r);
	f->partitions--;
	f->record_bytes = field_length(r);
	f->is_partition_behind = f->record_bytes > 0;
	f->has_success = f->has_success || !code;
	f->step = fetch_next_batch(f);
	return code;
}

/* Returns the bytes after its head. The last batch of a partition may be cut off. */
static size_t fetch_read_batch(struct fetch_reader *f, struct wire_reader *r)
{
	enum { IS_CONTROL = 0x20 };
	size_t head = f->record_bytes < BATCH_HEAD ? 0 : BATCH_HEAD,
	       bytes = f->record_bytes;

	if (head) {
		size_t length;
		bool has_records;
		int32_t records;
		uint64_t last = (uint64_t)wire_get_i64(r);

		length = (size_t)(uint32_t)wire_get_i32(r) + OFFSET_AND_LENGTH;
		field_skip(r, 4);
		has_records = wire_get_i8(r) == BATCH_FORMAT;
		field_skip(r, 4);
		has_records = !(wire_get_u16(r) & IS_CONTROL) && has_records;
		last += (uint32_t)wire_get_i32(r);
		field_skip(r, 30);
		records = wire_get_i32(r);
		if (length >= head && length <= bytes) {
			bytes = length;
			f->is_partition_behind = (int64_t)(last + 1) < f->end;
			f->records += has_records && records > 0 ? (uint64_t)records : 0;
		}
	}
	f->record_bytes -= bytes;
	f->step = fetch_next_batch(f);
	return bytes - head;
}

/* The same for the formats 0 and 1. A compressed message has the offset of its last record, and counts as one. */
static size_t fetch_read_message(struct fetch_reader *f, struct wire_reader *r)
{
	uint64_t last = (uint64_t)wire_get_i64(r);
	size_t length = (size_t)(uint32_t)wire_get_i32(r) + OFFSET_AND_LENGTH,
	       bytes = f->record_bytes;

	field_skip(r, FORMAT_HEAD - OFFSET_AND_LENGTH);
	if (length > FORMAT_HEAD && length <= bytes) {
		bytes = length;
		f->is_partition_behind = (int64_t)(last + 1) < f->end;
		f->records++;
	}
	f->record_bytes -= bytes;
	f->step = fetch_next_batch(f);
	return bytes - FORMAT_HEAD;
}

static size_t fetch_read_records(struct fetch_reader *f, struct wire_reader *r)
{
	return f->record_bytes >= FORMAT_HEAD && field_is_old_message(*r)
		       ? fetch_read_message(f, r)
		       : fetch_read_batch(f, r);
}

/* A batch is sent whole, also if some of its records are for other members. */
static void fetch_read_acquired(struct fetch_reader *f, struct wire_reader *r)
{
	uint64_t acquired = 0;

	for (size_t n = wire_get_count(r, 19); n > 0 && !r->bad; n--) {
		uint64_t first = (uint64_t)wire_get_i64(r);

		acquired += (uint32_t)((uint64_t)wire_get_i64(r) - first + 1);
		field_skip(r, 2); /* deliveries */
		field_skip_tags(r);
	}
	if (acquired < f->records - f->earlier_records)
		f->records = f->earlier_records + acquired;
	f->step = FETCH_PARTITION_END;
}

static void fetch_note_outcome(struct followed_connection *c, const struct exchange *x,
			       const struct fetch_reader *f)
{
	c->was_fetch_served = f->has_success || !f->has_error;
	if (c->was_fetch_served)
		connection_note_served(c, x, f->records);
	if (f->has_error || f->is_behind)
		c->progress.behind_ns = c->now_ns;
	else
		c->progress.at_end_ns = x->sent_ns;
	live_note_fetch(c, f->records);
	connection_note_error(c, x, f->refusal);
	if (c->was_fetch_served && !f->refusal)
		share_note_acknowledged(c, x);
}

size_t fetch_read_part(struct followed_connection *c, const struct exchange *x,
		       struct wire_reader *r)
{
	struct fetch_reader f = c->fetch;
	size_t skip = 0;
	int code = 0;

	switch (f.step) {
	case FETCH_HEAD: code = fetch_read_head(&f, r); break;
	case FETCH_TOPIC: fetch_read_topic(c, &f, r); break;
	case FETCH_PARTITION: code = fetch_read_partition(&f, r); break;
	case FETCH_BATCH: skip = fetch_read_records(&f, r); break;
	case FETCH_ACQUIRED: fetch_read_acquired(&f, r); break;
	case FETCH_PARTITION_END:
	case FETCH_TOPIC_END:
		f.is_behind = f.is_behind || f.is_partition_behind;
		field_skip_tags(r);
		f.step = f.step == FETCH_TOPIC_END ? fetch_next_topic(&f)
						   : fetch_next_partition(&f);
		break;
	case FETCH_DONE: return 0;
	}
	if (r->bad)
		return 0;
	f.has_error = f.has_error || code;
	c->fetch = f;
	connection_note_error(c, x, code);
	if (f.step == FETCH_DONE)
		fetch_note_outcome(c, x, &f);
	return skip;
}

/* A broker reports an error at once, so a fetch that it holds back waits for records. */
void fetch_end_waiting(struct followed_connection *c)
{
	const struct exchange *x = c->waiting;
	int64_t waited_ns;

	if (!x || !x->type || !captured_request_is_fetch(x->type->key) ||
	    c->is_unconfirmed)
		return;
	waited_ns = c->now_ns - x->sent_ns;
	if (c->ended_by == ENDED_BY_BROKER || waited_ns > x->wait_ns + LATE_RESPONSE_NS)
		fetch_note_outcome(c, x, &(struct fetch_reader){.has_error = true});
	else if (c->was_fetch_served ||
		 (waited_ns >= LATE_RESPONSE_NS && waited_ns <= x->wait_ns))
		connection_note_served(c, x, 0);
}

void fetch_note_progress(struct followed_connection *c)
{
	if (c->progress.behind_ns != NEVER)
		connection_note(c, (struct capture_note){.kind = NOTED_PROGRESS,
							 .at_ns = c->progress.behind_ns});
	if (c->progress.at_end_ns != NEVER)
		connection_note(c, (struct capture_note){.kind = NOTED_PROGRESS,
							 .at_ns = c->progress.at_end_ns,
							 .value = 1});
}
