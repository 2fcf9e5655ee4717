/*
 * decoder_fetch.c - Fetch, versions 4 to 18. A response may have 50 MB, so it is read in parts: of
 * each batch only the head is looked at.
 */
#include "capture/decoder_parts.h"
#include "kafka/protocol/batches.h"

enum { FETCH_FIRST_WITH_IDS = 13, FETCH_LAST_WITH_REPLICA = 14 };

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
	return f->record_bytes ? FETCH_BATCH : FETCH_PARTITION_END;
}

/* Returns its error. */
static int fetch_read_head(struct fetch_reader *f, struct wire_reader *r)
{
	int code = 0;

	field_skip_tags(r); /* of the header */
	field_skip(r, 4);   /* throttle time */
	if (r->version >= 7) {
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
	struct seen_topic *topic = field_topic(c, r, r->version >= FETCH_FIRST_WITH_IDS);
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
static int fetch_read_partition(struct fetch_reader *f, struct wire_reader *r)
{
	int code;

	field_skip(r, 4);
	code = wire_get_i16(r);
	/* high watermark, last stable offset, start of the log */
	field_skip(r, r->version >= 5 ? 24 : 16);
	for (size_t aborted = field_length(r); aborted > 0 && !r->bad; aborted--) {
		field_skip(r, 16);
		field_skip_tags(r);
	}
	field_skip(r, r->version >= 11 ? 4 : 0); /* preferred replica */
	f->partitions--;
	f->record_bytes = field_length(r);
	f->has_success = f->has_success || !code;
	f->step = fetch_next_batch(f);
	return code;
}

/* Returns the bytes after its head. The last batch of a partition may be cut off. */
static size_t fetch_read_batch(struct fetch_reader *f, struct wire_reader *r)
{
	enum { BEFORE_LENGTH = 12, MAGIC = 2, IS_CONTROL = 0x20 };
	size_t head = f->record_bytes < BATCH_HEAD ? 0 : BATCH_HEAD,
	       bytes = f->record_bytes;

	if (head) {
		size_t length;
		bool has_records;
		int32_t records;

		field_skip(r, 8);
		length = (size_t)(uint32_t)wire_get_i32(r) + BEFORE_LENGTH;
		field_skip(r, 4);
		has_records = wire_get_i8(r) == MAGIC;
		field_skip(r, 4);
		has_records = !(wire_get_u16(r) & IS_CONTROL) && has_records;
		field_skip(r, 34);
		records = wire_get_i32(r);
		if (length >= head && length <= bytes) {
			bytes = length;
			f->records += has_records && records > 0 ? (uint64_t)records : 0;
		}
	}
	f->record_bytes -= bytes;
	f->step = fetch_next_batch(f);
	return bytes - head;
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
	case FETCH_BATCH: skip = fetch_read_batch(&f, r); break;
	case FETCH_PARTITION_END:
	case FETCH_TOPIC_END:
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
	if (f.step == FETCH_DONE && (f.has_success || !f.has_error))
		connection_note_served(c, x, f.records);
	return skip;
}
