/* decoder_produce.c - Produce, versions 0 to 13: one batch or message set for each partition. */
#include "application/capture/decoder_parts.h"
#include "application/capture/decompress.h"
#include "base/mem.h"
#include "model/run/poison_record.h"

enum {
	PRODUCE_FIRST_WITH_BATCHES = 3,
	PRODUCE_FIRST_WITH_IDS = 13,
	DUPLICATE_SEQUENCE_NUMBER = 46,
	ATTRIBUTE_CODEC_BITS = 7,
};

/* ---- records ---- */

/* A number of a record: zigzag, 7 bits in each byte. */
static int64_t record_read_number(struct wire_reader *r)
{
	uint64_t v = 0;

	for (unsigned shift = 0; shift < 64; shift += 7) {
		uint8_t byte = (uint8_t)wire_get_i8(r);

		v |= (uint64_t)(byte & 0x7f) << shift;
		if (byte < 0x80)
			return (int64_t)(v >> 1 ^ (0 - (v & 1)));
	}
	r->bad = true;
	return 0;
}

struct produced_record {
	int64_t timestamp_ms;
	struct wire_reader key, value;
};

/* A reader of the next `n` bytes; -1 is null. */
static struct wire_reader record_take_bytes(struct wire_reader *r, int64_t n)
{
	const uint8_t *bytes = wire_get_bytes(r, n > 0 ? (size_t)n : 0);

	return (struct wire_reader){
		.bytes = bytes, .len = bytes && n > 0 ? (size_t)n : 0, .bad = !bytes};
}

static struct wire_reader record_read_bytes(struct wire_reader *r)
{
	return record_take_bytes(r, record_read_number(r));
}

/* A wrapper may have it inside. The limit keeps the search cheap for large records. */
static bool record_part_has(struct wire_reader part, const char *text)
{
	enum { SEARCHED_BYTES = 1024 };

	return part.len &&
	       memmem(part.bytes, part.len < SEARCHED_BYTES ? part.len : SEARCHED_BYTES,
		      text, strlen(text));
}

static void record_keep(struct decoder *d, const struct produced_record *s,
			struct captured_write *w, struct written_partition *partition)
{
	struct captured_record row = {.hash = record_hash(d->secret, s->key.bytes,
							  s->key.len, s->value.bytes,
							  s->value.len),
				      .timestamp_ms = s->timestamp_ms};

	if (record_part_has(s->key, POISON_KEY) || record_part_has(s->value, POISON_TEXT))
		w->flags |= WRITE_OF_POISON;
	if (row.timestamp_ms < partition->lowest_timestamp_ms)
		partition->lowest_timestamp_ms = row.timestamp_ms;
	stream_captured_record(d->records, &row);
	d->n_records++;
}

static bool record_read(struct wire_reader *records, int64_t base_ms,
			struct produced_record *out)
{
	struct wire_reader r = record_read_bytes(records);

	field_skip(&r, 1); /* attributes */
	out->timestamp_ms = (int64_t)((uint64_t)base_ms +
				      (uint64_t)record_read_number(&r));
	(void)record_read_number(&r); /* offset: the broker numbers them itself */
	out->key = record_read_bytes(&r);
	out->value = record_read_bytes(&r);
	return !r.bad;
}

static bool batch_read_records(struct decoder *d, struct captured_write *w,
			       struct wire_reader records, int64_t base_ms,
			       struct written_partition *partition)
{
	for (uint32_t i = 0; i < w->records; i++) {
		struct produced_record record;

		if (!record_read(&records, base_ms, &record))
			return false;
		record_keep(d, &record, w, partition);
	}
	return records.at == records.len;
}

/* Of the rest of `r`. The result is valid until the next call. */
static struct wire_reader records_decompress(struct decoder *d, unsigned codec,
					     struct wire_reader r)
{
	bool is_valid;

	strbuf_clear(&d->decompressed);
	is_valid = !r.bad &&
		   decompress(codec, r.bytes + r.at, r.len - r.at, &d->decompressed);
	r = wire_reader_of(strbuf_text(&d->decompressed), d->decompressed.len);
	r.bad = !is_valid;
	return r;
}

/* ---- message sets: the formats 0 and 1 ---- */

/* Returns its codec. With one, its value is a set of plain messages. */
static unsigned old_message_read(struct wire_reader *set, struct produced_record *out)
{
	struct wire_reader r;
	unsigned magic, attributes;

	field_skip(set, 8); /* offset */
	r = record_take_bytes(set, wire_get_i32(set));
	field_skip(&r, 4); /* checksum */
	magic = (uint8_t)wire_get_i8(&r);
	attributes = (uint8_t)wire_get_i8(&r);
	out->timestamp_ms = magic ? wire_get_i64(&r) : -1;
	out->key = record_take_bytes(&r, wire_get_i32(&r));
	out->value = record_take_bytes(&r, wire_get_i32(&r));
	set->bad = set->bad || r.bad || r.at != r.len || magic >= BATCH_FORMAT;
	return attributes & ATTRIBUTE_CODEC_BITS;
}

/* A broker takes a compressed message only if it is the whole set. */
static bool message_set_read(struct decoder *d, struct wire_reader set,
			     struct captured_write *w,
			     struct written_partition *partition)
{
	struct wire_reader first = set;
	struct produced_record record;
	unsigned codec = old_message_read(&first, &record);

	if (codec != CODEC_NONE && !first.bad && first.at == first.len)
		set = records_decompress(d, codec, record.value);
	w->producer_id = -1;
	w->epoch = -1;
	w->sequence = -1;
	do {
		if (old_message_read(&set, &record) != CODEC_NONE || set.bad)
			return false;
		record_keep(d, &record, w, partition);
		w->records++;
	} while (set.at < set.len);
	return true;
}

/* ---- batches ---- */

/* Returns its codec. */
static unsigned batch_read_head(struct wire_reader *r, struct captured_write *w,
				int64_t *out_base_ms)
{
	enum { IS_TRANSACTIONAL = 0x10 };
	unsigned attributes;
	size_t length;

	field_skip(r, 8);
	length = (uint32_t)wire_get_i32(r);
	r->bad = r->bad || length != r->len - r->at;
	field_skip(r, 4); /* leader epoch */
	r->bad = wire_get_i8(r) != BATCH_FORMAT || r->bad;
	field_skip(r, 4); /* checksum */
	attributes = wire_get_u16(r);
	field_skip(r, 4); /* last offset */
	*out_base_ms = wire_get_i64(r);
	field_skip(r, 8); /* highest timestamp */
	w->producer_id = wire_get_i64(r);
	w->epoch = wire_get_i16(r);
	w->sequence = wire_get_i32(r);
	w->records = (uint32_t)wire_get_i32(r);
	w->flags = attributes & IS_TRANSACTIONAL ? WRITE_TRANSACTIONAL : 0;
	return attributes & ATTRIBUTE_CODEC_BITS;
}

static bool batch_read(struct decoder *d, struct wire_reader r, struct captured_write *w,
		       struct written_partition *partition)
{
	int64_t base_ms;
	unsigned codec = batch_read_head(&r, w, &base_ms);

	if (codec != CODEC_NONE)
		r = records_decompress(d, codec, r);
	return !r.bad && batch_read_records(d, w, r, base_ms, partition);
}

/* False: they cannot be read, which has its note. */
static bool write_read_records(struct followed_connection *c, struct wire_reader r,
			       struct captured_write *w,
			       struct written_partition *partition)
{
	struct strbuf *plain = &c->decoder->decompressed;

	strbuf_clear(plain);
	w->first_record = c->decoder->n_records;
	if (field_is_old_message(r) ? message_set_read(c->decoder, r, w, partition)
				    : batch_read(c->decoder, r, w, partition))
		return true;
	connection_note_unread(c, plain->overflow ? UNREAD_LIMIT : UNREAD_GARBLED, NULL);
	return false;
}

/* NULL: beyond the limits. */
static struct written_partition *written_partition_of(struct decoder *d,
						      struct seen_topic *t,
						      int32_t partition)
{
	if (!t || partition < 0 || partition >= DECODER_PARTITIONS_MAX ||
	    d->held > DECODER_MEMORY_MAX)
		return NULL;
	while (t->n_partitions <= (size_t)partition) {
		*GROW(t->partitions, t->n_partitions) = (struct written_partition){
			.lowest_offset = INT64_MAX, .lowest_timestamp_ms = INT64_MAX};
		d->held += 2 * sizeof(*t->partitions);
	}
	return &t->partitions[partition];
}

/* ---- requests and responses ---- */

static void produce_read_partition(struct followed_connection *c, struct exchange *x,
				   struct wire_reader *r, struct seen_topic *topic,
				   struct captured_write w)
{
	struct written_partition *partition;
	const uint8_t *batch;
	size_t n;

	w.partition = wire_get_i32(r);
	n = field_length(r);
	batch = wire_get_bytes(r, n);
	field_skip_tags(r);
	if (r->bad || n == 0)
		return;
	partition = written_partition_of(c->decoder, topic, w.partition);
	if (!partition) {
		connection_note_unread(c, UNREAD_LIMIT, NULL);
	} else if (write_read_records(c, wire_reader_of(batch, n), &w, partition)) {
		partition->is_written = true;
		topic->has_transactions = topic->has_transactions ||
					  w.flags & WRITE_TRANSACTIONAL;
		w.topic = decoder_topic_number(c->decoder, topic);
		*GROW(x->writes, x->n_writes) = w;
		c->decoder->held += 2 * sizeof(w);
		if (x->has_no_response)
			live_note_write(c, &w, topic->name);
	}
}

void produce_read_request(struct followed_connection *c, struct exchange *x,
			  struct wire_reader *r)
{
	struct captured_write w = {.sent_ns = c->now_ns,
				   .offset = -1,
				   .append_ms = -1,
				   .connection = c->number,
				   .outcome = WRITE_UNANSWERED};

	if (r->version >= PRODUCE_FIRST_WITH_BATCHES)
		field_skip_text(r); /* transactional id */
	w.acks = wire_get_i16(r);
	x->has_no_response = !r->bad && w.acks == 0;
	field_skip(r, 4); /* timeout */
	for (size_t topics = field_length(r); topics > 0 && !r->bad; topics--) {
		struct seen_topic *topic = field_topic(
			c, r, r->version >= PRODUCE_FIRST_WITH_IDS);

		for (size_t n = field_length(r); n > 0 && !r->bad; n--)
			produce_read_partition(c, x, r, topic, w);
		field_skip_tags(r);
	}
}

/* The search begins after the one before, because responses mostly have the order of requests. */
static struct captured_write *exchange_find_write(struct exchange *x, uint32_t topic,
						  int32_t partition, size_t *io_at)
{
	for (size_t tried = 0; tried < x->n_writes; tried++) {
		struct captured_write *w = &x->writes[(*io_at)++ % x->n_writes];

		if (w->topic == topic && w->partition == partition &&
		    w->outcome == WRITE_UNANSWERED)
			return w;
	}
	return NULL;
}

static struct captured_write produce_read_outcome(struct wire_reader *r)
{
	struct captured_write answer = {0};

	answer.partition = wire_get_i32(r);
	answer.error = wire_get_i16(r);
	answer.offset = wire_get_i64(r);
	answer.append_ms = r->version >= 2 ? wire_get_i64(r) : -1;
	field_skip(r, r->version >= 5 ? 8 : 0); /* start of the log */
	if (r->version >= 8) {
		for (size_t errors = field_length(r); errors > 0 && !r->bad; errors--) {
			field_skip(r, 4);
			field_skip_text(r);
			field_skip_tags(r);
		}
		field_skip_text(r);
	}
	field_skip_tags(r);
	return answer;
}

/* For clients, DUPLICATE_SEQUENCE_NUMBER is a success without an offset. */
static void write_set_outcome(struct captured_write *w,
			      const struct captured_write *answer,
			      struct written_partition *partition)
{
	w->error = answer->error;
	w->outcome = w->error && w->error != DUPLICATE_SEQUENCE_NUMBER
			     ? WRITE_REFUSED
			     : WRITE_ACKNOWLEDGED;
	if (w->error || answer->offset < 0)
		return;
	w->offset = answer->offset;
	w->append_ms = answer->append_ms;
	if (w->offset < partition->lowest_offset)
		partition->lowest_offset = w->offset;
	if (w->acks == 1 && w->offset < SPAN_MOST &&
	    w->offset + w->records > partition->unreplicated_end)
		partition->unreplicated_end = w->offset + w->records;
}

static void produce_note_outcome(struct followed_connection *c, const struct exchange *x,
				 const struct captured_write *w, const char *topic)
{
	connection_note_error(c, x, w->error);
	if (w->outcome != WRITE_ACKNOWLEDGED)
		return;
	connection_note_served(c, x, w->records);
	live_note_write(c, w, topic);
}

void produce_read_response(struct followed_connection *c, struct exchange *x,
			   struct wire_reader *r)
{
	size_t at = 0;

	for (size_t topics = field_length(r); topics > 0 && !r->bad; topics--) {
		struct seen_topic *topic = field_topic(
			c, r, r->version >= PRODUCE_FIRST_WITH_IDS);

		for (size_t n = field_length(r); n > 0 && !r->bad; n--) {
			struct captured_write answer = produce_read_outcome(r);
			struct captured_write *w =
				topic && !r->bad
					? exchange_find_write(x, topic->number,
							      answer.partition, &at)
					: NULL;

			if (!w)
				continue;
			write_set_outcome(w, &answer, &topic->partitions[w->partition]);
			produce_note_outcome(c, x, w, topic->name);
		}
		field_skip_tags(r);
	}
}

void produce_end(struct followed_connection *c, struct exchange *x)
{
	bool has_error = false;

	for (size_t i = 0; i < x->n_writes; i++)
		has_error = has_error || x->writes[i].outcome == WRITE_REFUSED;
	for (size_t i = 0; i < x->n_writes; i++) {
		struct captured_write *w = &x->writes[i];

		w->done_ns = c->now_ns;
		if (has_error && w->outcome == WRITE_ACKNOWLEDGED)
			w->flags |= WRITE_BESIDE_ERROR;
		stream_captured_write(c->decoder->writes, w);
	}
	c->decoder->held -= 2 * x->n_writes * sizeof(*x->writes);
	free(x->writes);
}
