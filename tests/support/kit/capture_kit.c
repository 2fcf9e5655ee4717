#include "capture_kit.h"

#include "application/capture/decoder_parts.h"
#include "base/mem.h"
#include "runner/report/sections/section_list.h"
#include "scratch.h"

struct capture_kit captured;
static struct strbuf story;

void capture_setup(void)
{
	struct err e = {0};

	captured = (struct capture_kit){
		.period = {.node = 1, .end_ns = MS(61000), .packets = 9}};
	fake_init(&captured.run);
	free(captured.run.run.dir);
	captured.run.run.dir = scratch_dir();
	captured.run.run.header.plan.capture = true;
	(void)fake_phase(&captured.run, "all", 0, 60000);
	fake_action(&captured.run, "kill", 1, 20000, 20100);
	fake_action(&captured.run, "start", 1, 29900, 30000);
	params_set(fake_expect(&captured.run, "lost", -1), "at_most", "0", 0);
	params_set(fake_expect(&captured.run, "duplicated", -1), "at_most", "0", 0);
	captured.record = record_create(captured.run.run.dir, &e);
	ck_assert_msg(captured.record, "%s", e.msg);
	captured.decoder = decoder_open(captured.record, false, &e);
	captured.sink = decoder_sink(captured.decoder);
}

void capture_teardown(void)
{
	if (captured.decoder)
		(void)kit_analyse();
	verdicts_release(&captured.verdicts);
	fake_release(&captured.run);
	strbuf_release(&story);
}

struct kit_connection *kit_connect_from(const struct traffic_connection *from,
					const char *client_id, int64_t at_ms)
{
	struct kit_connection *c = xcalloc(1, sizeof(*c));

	ck_assert_uint_lt(captured.n_connections, ARRAY_LEN(captured.connections));
	captured.connections[captured.n_connections++] = c;
	*c = (struct kit_connection){
		.followed = captured.sink.opened(captured.sink.arg, from, MS(at_ms)),
		.client_id = client_id,
		.acks = -1,
		.producer_id = -1};
	return c;
}

struct kit_connection *kit_connect(const char *client_id, int64_t at_ms)
{
	return kit_connect_from(&(struct traffic_connection){.node = 1,
							     .service = "app",
							     .is_start_seen = true},
				client_id, at_ms);
}

void kit_finish(struct kit_connection *c, enum traffic_side from, int64_t at_ms)
{
	captured.sink.finished(captured.sink.arg, c->followed, from, false, MS(at_ms));
}

void kit_bytes(struct kit_connection *c, enum traffic_side from, const void *bytes,
	       size_t n, int64_t at_ms)
{
	captured.sink.bytes(captured.sink.arg, c->followed, from, bytes, n, MS(at_ms));
}

static void kit_frame(struct kit_connection *c, enum traffic_side from,
		      struct strbuf *head, struct strbuf *body, int64_t at_ms)
{
	struct strbuf frame = STRBUF_INIT;

	wire_put_i32(&frame, (int32_t)(head->len + body->len));
	strbuf_add(&frame, head->buf, head->len);
	strbuf_add(&frame, body->buf, body->len);
	kit_bytes(c, from, frame.buf, frame.len, at_ms);
	strbuf_release(&frame);
	strbuf_release(head);
	strbuf_release(body);
}

void kit_request(struct kit_connection *c, int key, int version, struct strbuf *body,
		 int64_t at_ms)
{
	struct strbuf head = STRBUF_INIT;

	wire_put_i16(&head, (int16_t)key);
	wire_put_i16(&head, (int16_t)version);
	wire_put_i32(&head, ++c->asked);
	wire_put_str16(&head, c->client_id);
	kit_frame(c, TRAFFIC_CLIENT, &head, body, at_ms);
}

void kit_response(struct kit_connection *c, struct strbuf *body, int64_t at_ms)
{
	struct strbuf head = STRBUF_INIT;

	wire_put_i32(&head, ++c->answered);
	kit_frame(c, TRAFFIC_BROKER, &head, body, at_ms);
}

struct kit_record {
	const char *value;
	size_t len;
	long timestamp_ms;
};

/* False: the text has no more. */
static bool kit_next_record(const char **text, struct kit_record *out)
{
	*text += strspn(*text, " ");
	*out = (struct kit_record){*text, strcspn(*text, "@ "), 0};
	if ((*text)[out->len] == '@')
		out->timestamp_ms = strtol(*text + out->len + 1, NULL, 10);
	*text += strcspn(*text, " ");
	return out->len > 0;
}

static int32_t kit_add_records(struct strbuf *out, const char *records)
{
	struct kit_record r;
	int32_t n = 0;

	for (; kit_next_record(&records, &r); n++) {
		struct strbuf one = STRBUF_INIT;

		wire_put_i8(&one, 0);
		wire_put_uvarint(&one, 2 * (uint32_t)r.timestamp_ms);
		wire_put_uvarint(&one, 2 * (uint32_t)n);
		wire_put_uvarint(&one, 1); /* no key */
		wire_put_uvarint(&one, 2 * (uint32_t)r.len);
		strbuf_add(&one, r.value, r.len);
		wire_put_uvarint(&one, 0); /* no headers */
		wire_put_uvarint(out, 2 * (uint32_t)one.len);
		strbuf_add(out, one.buf, one.len);
		strbuf_release(&one);
	}
	return n;
}

void kit_add_batch(struct strbuf *out, const struct kit_connection *c,
		   const char *records)
{
	struct strbuf all = STRBUF_INIT;
	int32_t n = kit_add_records(&all, records);

	wire_put_i64(out, 0);
	wire_put_i32(out, 49 + (int32_t)all.len);
	wire_put_i32(out, -1);
	wire_put_i8(out, 2);
	wire_put_i32(out, 0);
	wire_put_i16(out, c->is_transactional ? 0x10 : 0);
	wire_put_i32(out, n - 1);
	wire_put_i64(out, 0);
	wire_put_i64(out, 0);
	wire_put_i64(out, c->producer_id);
	wire_put_i16(out, 0);
	wire_put_i32(out, c->sequence);
	wire_put_i32(out, n);
	strbuf_add(out, all.buf, all.len);
	strbuf_release(&all);
}

static void kit_add_partition(struct strbuf *b, const struct kit_connection *c)
{
	wire_put_i32(b, 1);
	wire_put_str16(b, "t");
	wire_put_i32(b, 1);
	wire_put_i32(b, c->partition);
}

void kit_produce(struct kit_connection *c, const char *records, int64_t at_ms)
{
	struct strbuf b = STRBUF_INIT, batch = STRBUF_INIT;

	kit_add_batch(&batch, c, records);
	wire_put_str16(&b, NULL);
	wire_put_i16(&b, c->acks);
	wire_put_i32(&b, 30000);
	kit_add_partition(&b, c);
	wire_put_i32(&b, (int32_t)batch.len);
	strbuf_add(&b, batch.buf, batch.len);
	strbuf_release(&batch);
	kit_request(c, CAPTURED_PRODUCE, 7, &b, at_ms);
}

void kit_answer(struct kit_connection *c, int error, int64_t offset, int64_t at_ms)
{
	struct strbuf b = STRBUF_INIT;

	kit_add_partition(&b, c);
	wire_put_i16(&b, (int16_t)error);
	wire_put_i64(&b, offset);
	wire_put_i64(&b, -1);
	wire_put_i64(&b, 0);
	wire_put_i32(&b, 0);
	kit_response(c, &b, at_ms);
}

void kit_write(struct kit_connection *c, const char *records, int64_t offset,
	       int64_t at_ms)
{
	kit_produce(c, records, at_ms);
	kit_answer(c, 0, offset, at_ms + 5);
}

void kit_log(int32_t partition, const char *records)
{
	struct kit_record r;
	struct err e = {0};
	int64_t offset = 0;

	if (!captured.stored)
		captured.stored = record_stream(captured.record, CAPTURE_STORED_FILE, &e);
	for (; kit_next_record(&records, &r); offset++)
		if (*r.value != '-')
			stream_stored_record(captured.stored,
					     &(struct stored_record){
						     offset,
						     record_hash(captured.decoder->secret,
								 NULL, 0, r.value, r.len),
						     r.timestamp_ms, 1, partition,
						     captured.has_append_time});
	stream_capture_note(captured.decoder->notes,
			    &(struct capture_note){.kind = NOTED_LOG,
						   .topic = 1,
						   .partition = partition,
						   .value = captured.log_start,
						   .other = captured.log_start,
						   .count = offset});
}

/* The nodes other than the first are captured completely. */
static void kit_report_periods(void)
{
	const struct topology *t = &captured.run.run.header.topology;

	captured.sink.period(captured.sink.arg, &captured.period);
	for (size_t i = 1; i < t->len; i++) {
		const struct traffic_period p = {
			.node = t->nodes[i].id, .end_ns = MS(61000), .packets = 9};

		captured.sink.period(captured.sink.arg, &p);
	}
}

const struct capture_findings *kit_analyse(void)
{
	struct err e = {0};

	if (!captured.decoder)
		return captured.run.findings.capture;
	for (size_t i = 0; i < captured.n_connections; i++) {
		captured.sink.closed(captured.sink.arg, captured.connections[i]->followed,
				     captured.connections[i]->is_stale
					     ? TRAFFIC_STALE
					     : TRAFFIC_UNFOLLOWED,
				     MS(61000));
		free(captured.connections[i]);
	}
	if (captured.period.node) {
		kit_report_periods();
		decoder_finish(captured.decoder, MS(61000));
	}
	decoder_free(captured.decoder);
	captured.decoder = NULL;
	ck_assert_int_eq(record_close(captured.record, &e), 0);
	verdicts_make(&captured.verdicts, fake_analyse(&captured.run), false);
	return captured.run.findings.capture;
}

void kit_expect(const char *counts)
{
	const struct tally *n = &kit_analyse()->clients[0].records;
	char *is = xasprintf("%llu %llu %llu %s %s", (unsigned long long)n->acked,
			     (unsigned long long)n->lost,
			     (unsigned long long)n->duplicated,
			     verdict_name(captured.verdicts.expect_result[0].verdict),
			     verdict_name(captured.verdicts.expect_result[1].verdict));

	ck_assert_msg(strcmp(is, counts) == 0, "\"%s\" instead of \"%s\":\n%s", is,
		      counts, kit_story());
	free(is);
}

const char *kit_story(void)
{
	(void)kit_analyse();
	if (!story.len)
		sentences_append_lines(section_tell(SECTION_CAPTURE,
						    &captured.run.findings, nullptr,
						    nullptr, true),
				       &story);
	return strbuf_text(&story);
}
