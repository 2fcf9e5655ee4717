/* The decoder, by the findings that its files give: real bytes of four libraries, and made ones. */
#include "capture_kit.h"

#include "application/capture/decoder_parts.h"
#include "base/file.h"
#include "base/mem.h"

#define STORY_HAS(part) \
	ck_assert_msg(strstr(kit_story(), part), "no \"%s\" in:\n%s", part, kit_story())

/* ---- real bytes; the format is that of tests/generated/fuzz/fuzz_decoder.c ---- */

static const struct sample {
	const char *file, *library, *group;
	/* three of each codec that it was tried with */
	uint64_t records;
	enum client_family family;
	int32_t session_timeout_ms;
} samples[] = {
	{"confluent", "confluent-kafka-python", "sample", 15, FAMILY_LIBRDKAFKA, -1},
	{"kafka-python", "kafka-python", "sample2", 6, FAMILY_KAFKA_PYTHON, 12000},
	{"kafkajs", "kafkajs", "sample3", 6, FAMILY_KAFKAJS, 12000},
	{"java", "apache-kafka-java", "sample4", 15, FAMILY_JAVA, 12000},
};
static const size_t pieces[] = {65536, 61, 1};

static void sample_play(const char *name, size_t piece)
{
	enum { OF_CLIENT, OF_BROKER, CONNECT };
	char *path = xasprintf("tests/generated/fuzz/seeds/decoder/%s", name);
	struct strbuf file = STRBUF_INIT;
	struct kit_connection *c = NULL;
	struct wire_reader r;
	struct err e = {0};

	ck_assert_msg(file_read(path, 1 << 20, &file, &e) == 0, "%s", e.msg);
	r = wire_reader_of(file.buf, file.len);
	for (int64_t at_ms = 1000; r.at < r.len; at_ms++) {
		int step = (uint8_t)wire_get_i8(&r);
		size_t n = wire_get_u16(&r);
		const uint8_t *bytes = wire_get_bytes(&r, n);

		if (step == CONNECT)
			c = kit_connect(NULL, at_ms);
		for (size_t at = 0; at < n; at += piece)
			kit_bytes(c, step == OF_CLIENT ? TRAFFIC_CLIENT : TRAFFIC_BROKER,
				  bytes + at, n - at < piece ? n - at : piece, at_ms);
	}
	strbuf_release(&file);
	free(path);
}

/* Every codec must give the hashes of the plain records. */
static void sample_check_hashes(const struct sample *sample, struct hash_secret secret)
{
	struct captured_files files;
	struct err e = {0};

	ck_assert_int_eq(captured_files_open(&files, captured.run.run.dir, &e), 0);
	ck_assert_uint_eq(files.records.len, sample->records * CAPTURED_RECORD_BYTES);
	for (size_t i = 0; i < sample->records; i++) {
		char key[] = {'k', (char)('0' + i % 3)};
		struct strbuf value = STRBUF_INIT;
		struct captured_record row;

		strbuf_addf(&value, "sample-%zu-", i % 3);
		for (int k = 0; k < 100; k++)
			strbuf_addstr(&value, "abc");
		captured_record_unpack(&row,
				       files.records.bytes + i * CAPTURED_RECORD_BYTES);
		ck_assert_uint_eq(row.hash, record_hash(secret, key, sizeof(key),
							value.buf, value.len));
		strbuf_release(&value);
	}
	captured_files_close(&files);
}

static void sample_check_live(const struct sample *sample)
{
	struct live_traffic live = decoder_live(captured.decoder);

	ck_assert(text_list_has(&live.clients[0].topics_written, sample->file));
	ck_assert(text_list_has(&live.clients[0].groups, sample->group));
	ck_assert_int_eq(live.clients[0].is_transactional, sample->family == FAMILY_JAVA);
	live_traffic_release(&live);
}

SUITE(CAPTURE_FIXTURE);

LOOP_TEST(real_clients_are_read_wherever_their_bytes_are_cut,
	  ARRAY_LEN(samples) * ARRAY_LEN(pieces))
{
	const struct sample *sample = &samples[(size_t)_i / ARRAY_LEN(pieces)];
	struct hash_secret secret = captured.decoder->secret;
	const struct captured_client *c;

	sample_play(sample->file, pieces[(size_t)_i % ARRAY_LEN(pieces)]);
	sample_check_live(sample);
	ck_assert_msg(kit_analyse()->n_clients == 1, "%s", kit_story());
	c = kit_analyse()->clients;
	ck_assert_msg(!c->is_partly_seen, "%s", kit_story());
	ck_assert_str_eq(c->library, sample->library);
	ck_assert_int_eq(c->family, sample->family);
	ck_assert_int_eq(c->is_library_inferred, sample->family == FAMILY_KAFKAJS);
	ck_assert_uint_eq(c->acks, USED_ACKS_ALL);
	ck_assert_int_eq(c->is_idempotent, sample->family == FAMILY_JAVA ||
						   sample->family == FAMILY_KAFKA_PYTHON);
	ck_assert_int_eq(c->is_transactional, sample->family == FAMILY_JAVA);
	ck_assert_uint_eq(c->records.acked, sample->records);
	ck_assert_uint_eq(c->fetched, sample->records);
	ck_assert_str_eq(c->topics_written.items[0], sample->file);
	ck_assert_str_eq(c->topics_read.items[0], sample->file);
	ck_assert_str_eq(c->groups[0].name, sample->group);
	ck_assert_int_eq(c->groups[0].session_timeout_ms, sample->session_timeout_ms);
	ck_assert_uint_ge(c->groups[0].commits, 1);
	sample_check_hashes(sample, secret);
}

/* ---- message sets ---- */

/* Encoded by kafka-python, for Fetch 0 to 3. The last message of a fetch is cut off, and with odd versions the log has more. */
LOOP_TEST(old_versions_are_read_wherever_their_bytes_are_cut, 4 * ARRAY_LEN(pieces))
{
	size_t version = (size_t)_i / ARRAY_LEN(pieces);
	struct hash_secret secret = captured.decoder->secret;
	char *name = xasprintf("old-%zu", version);
	const struct captured_client *c;

	sample_play(name, pieces[(size_t)_i % ARRAY_LEN(pieces)]);
	c = kit_analyse()->clients;
	ck_assert_msg(!c->is_partly_seen && !c->is_idempotent, "%s", kit_story());
	ck_assert_uint_eq(c->records.acked, 6);
	ck_assert_uint_eq(c->fetched, 3);
	ck_assert_int_eq(c->has_read_to_end, version % 2 == 0);
	sample_check_hashes(&(struct sample){.records = 6}, secret);
	free(name);
}

/* The value "a" in format 0, whose true size is 15. */
static void old_produce(struct kit_connection *c, int32_t size, int8_t codec,
			int64_t at_ms)
{
	struct strbuf b = STRBUF_INIT;

	wire_put_i16(&b, 1);
	wire_put_i32(&b, 1000);
	wire_put_i32(&b, 1);
	wire_put_str16(&b, "t");
	wire_put_i32(&b, 1);
	wire_put_i32(&b, 0);
	wire_put_i32(&b, 27);
	wire_put_i64(&b, 0);
	wire_put_i32(&b, size);
	wire_put_i32(&b, 0);
	wire_put_i8(&b, 0);
	wire_put_i8(&b, codec);
	wire_put_i32(&b, -1);
	wire_put_i32(&b, 1);
	wire_put_i8(&b, 'a');
	kit_request(c, CAPTURED_PRODUCE, 0, &b, at_ms);
}

LOOP_TEST(an_invalid_message_is_not_observed, 5)
{
	static const int32_t sizes[] = {15, -1, 0, 14, INT32_MAX};

	old_produce(kit_connect("p", 0), sizes[_i], (int8_t)(_i == 0), 1000);
	STORY_HAS("could not be read as Kafka's protocol");
}

LOOP_TEST(without_timestamps_only_an_unheard_write_is_retried, 2)
{
	struct kit_connection *c = kit_connect("p", 0);

	old_produce(c, 15, 0, 20000);
	if (_i)
		kit_answer(c, 0, 0, 20005);
	kit_finish(c, TRAFFIC_BROKER, 20010);
	c = kit_connect("p", 21000);
	old_produce(c, 15, 0, 21000);
	kit_answer(c, 0, 1, 21005);
	kit_log(0, "a@-1 a@-1");
	ck_assert_uint_eq(kit_analyse()->total.found, 1 + (uint64_t)_i);
	ck_assert_uint_eq(kit_analyse()->total.lost, 0);
}

/* ---- fetches ---- */

static void fetch_ask(struct kit_connection *c, int32_t replica, int64_t at_ms)
{
	struct strbuf b = STRBUF_INIT;

	wire_put_i32(&b, replica);
	wire_put_i32(&b, 5000);
	kit_request(c, CAPTURED_FETCH, 4, &b, at_ms);
}

static void fetch_add_partition(struct strbuf *b, int error, size_t record_bytes)
{
	wire_put_i32(b, 0);
	wire_put_i32(b, 1);
	wire_put_str16(b, "t");
	wire_put_i32(b, 1);
	wire_put_i32(b, 0);
	wire_put_i16(b, (int16_t)error);
	wire_put_i64(b, 3); /* high watermark */
	wire_put_i64(b, 2); /* last stable offset */
	wire_put_i32(b, -1);
	wire_put_i32(b, (int32_t)record_bytes);
}

static void fetch_nothing(struct kit_connection *c, int error, int64_t from_ms,
			  int64_t to_ms)
{
	struct strbuf b = STRBUF_INIT;

	fetch_ask(c, -1, from_ms);
	fetch_add_partition(&b, error, 0);
	kit_response(c, &b, to_ms);
}

/* Each of these bytes is a null, the end of a struct, or part of a number. */
static void put_zeros(struct strbuf *b, int n)
{
	while (n-- > 0)
		wire_put_i8(b, 0);
}

static void share_put_partition(struct strbuf *b)
{
	wire_put_count(b, 1);
	wire_put_uuid(b, (struct wire_uuid){{1}});
	wire_put_count(b, 1);
	wire_put_i32(b, 0);
}

/* It accepts one record. */
static void share_ask(struct kit_connection *c, int key, int version, int64_t at_ms)
{
	struct strbuf b = STRBUF_INIT;

	wire_put_no_tags(&b);
	wire_put_str(&b, "queue");
	put_zeros(&b, key == CAPTURED_SHARE_FETCH ? 23 + 2 * version : 4 + version);
	share_put_partition(&b);
	wire_put_count(&b, 1);
	put_zeros(&b, 16);
	wire_put_count(&b, 1);
	wire_put_i8(&b, 1);
	put_zeros(&b, 5);
	kit_request(c, key, version, &b, at_ms);
}

/* Of a batch of three records, it gets two. */
static void share_fetch(struct kit_connection *c, int version, int16_t refusal,
			int64_t at_ms)
{
	struct strbuf b = STRBUF_INIT, batch = STRBUF_INIT;

	share_ask(c, CAPTURED_SHARE_FETCH, version, at_ms);
	kit_add_batch(&batch, c, "a b c");
	put_zeros(&b, 12);
	share_put_partition(&b);
	put_zeros(&b, 3);
	wire_put_i16(&b, refusal);
	put_zeros(&b, 10);
	wire_put_count(&b, batch.len);
	strbuf_add(&b, batch.buf, batch.len);
	wire_put_count(&b, 1);
	wire_put_i64(&b, 1);
	wire_put_i64(&b, 2);
	put_zeros(&b, 7);
	kit_response(c, &b, at_ms);
	strbuf_release(&batch);
}

RANGE_TEST(a_share_consumer_has_the_records_that_it_acquired, 1, 3)
{
	enum { INVALID_RECORD_STATE = 121 };
	struct kit_connection *c = kit_connect("c", 0);
	const struct captured_client *seen;
	struct strbuf b = STRBUF_INIT;

	share_fetch(c, _i, 0, 1000);
	share_fetch(c, _i, INVALID_RECORD_STATE, 9000);
	share_ask(c, CAPTURED_SHARE_ACKNOWLEDGE, _i, 9100);
	put_zeros(&b, 4 + 4 * _i);
	share_put_partition(&b);
	put_zeros(&b, 16);
	kit_response(c, &b, 9100);
	seen = kit_analyse()->clients;
	ck_assert(seen->fetches && !seen->is_partly_seen && !seen->has_read_to_end);
	ck_assert_uint_eq(seen->fetched, 4);
	ck_assert_str_eq(seen->groups[0].name, "queue");
	ck_assert(seen->groups[0].is_share_group);
	ck_assert_uint_eq(seen->groups[0].commits, 2);
	ck_assert_int_eq(seen->errors[0].code, INVALID_RECORD_STATE);
	ck_assert(seen->pauses[0].is_of_fetches);
	ck_assert_int_eq(span_ns(outage_sure(&seen->pauses[0].outage)), 8 * NS_PER_S);
}

TEST(a_large_fetch_is_read_without_being_kept)
{
	enum { BATCHES = 5000, CUT_OFF = 100 };
	struct kit_connection *c = kit_connect("c", 0);
	struct strbuf head = STRBUF_INIT, body = STRBUF_INIT, batch = STRBUF_INIT;
	char *records = xasprintf("a %010000d", 0);

	kit_add_batch(&batch, c, records);
	fetch_ask(c, -1, 1000);
	fetch_add_partition(&body, 0, BATCHES * batch.len + CUT_OFF);
	wire_put_i32(&head, (int32_t)(4 + body.len + BATCHES * batch.len + CUT_OFF));
	wire_put_i32(&head, ++c->answered);
	strbuf_add(&head, body.buf, body.len);
	kit_bytes(c, TRAFFIC_BROKER, head.buf, head.len, 1001);
	for (int i = 0; i < BATCHES; i++) {
		kit_bytes(c, TRAFFIC_BROKER, batch.buf, batch.len, 1002);
		ck_assert_uint_lt(captured.decoder->held, 16384);
	}
	kit_bytes(c, TRAFFIC_BROKER, batch.buf, CUT_OFF, 1003);
	fetch_nothing(c, 0, 1004, 1005);
	ck_assert_uint_eq(kit_analyse()->clients[0].fetched, 2 * (uint64_t)BATCHES);
	ck_assert(!kit_analyse()->clients[0].is_partly_seen);
	strbuf_release(&head);
	strbuf_release(&body);
	strbuf_release(&batch);
	free(records);
}

TEST(memory_does_not_grow_with_the_writes)
{
	struct kit_connection *c = kit_connect("p", 0);
	size_t held;

	kit_write(c, "a b c", 0, 0);
	held = captured.decoder->held;
	for (int i = 1; i < 5000; i++)
		kit_write(c, "a b c", 3 * (int64_t)i, 10 * (int64_t)i);
	ck_assert_uint_eq(captured.decoder->held, held);
}

TEST(a_producer_does_not_hide_the_end_of_a_consumer)
{
	struct kit_connection *consumer = kit_connect("app", 0),
			      *producer = kit_connect("app", 0);

	for (int64_t ms = 0; ms < 20000; ms += 5000)
		fetch_nothing(consumer, 0, ms, ms + 5000);
	fetch_nothing(consumer, 6, 20000, 20200);
	for (int64_t ms = 0; ms < 60000; ms += 800)
		if (ms <= 20000 || ms >= 32000)
			kit_write(producer, "a", ms, ms);
	ck_assert_uint_eq(kit_analyse()->clients[0].n_pauses, 2);
	STORY_HAS("longest pause 12.00 s from +20.0");
	STORY_HAS(
		"so it may have been idle\n  available again after each fault\n  reads t");
	STORY_HAS(
		"longest pause 40.00 s from +20.00 s to the end (kill kafka1 at +20.00 s)\n  the run does not show whether it is available again");
	ck_assert_int_eq(kit_analyse()->clients[0].returns[0].back_ns, MS(32005));
}

LOOP_TEST(an_open_fetch_is_no_pause_within_its_own_wait, 2)
{
	struct kit_connection *c = kit_connect("c", 0);
	int64_t last_ms = _i ? 50000 : 56500;

	fetch_nothing(c, 0, last_ms - 5000, last_ms);
	fetch_ask(c, -1, last_ms);
	ck_assert_uint_eq(kit_analyse()->clients[0].n_pauses, (size_t)_i);
}

enum { READ_ALL, READ_SOME, READ_BESIDE_ERROR, READ_CUT_OFF, READ_CASES };

LOOP_TEST(a_reader_is_at_the_end_only_if_nothing_is_left_or_has_failed, READ_CASES)
{
	struct kit_connection *c = kit_connect("c", 0);
	struct strbuf b = STRBUF_INIT, batch = STRBUF_INIT;
	struct live_traffic live;

	fetch_nothing(c, 6, 100, 110);
	fetch_ask(c, -1, 1000);
	if (_i == READ_BESIDE_ERROR)
		fetch_nothing(kit_connect("c", 0), 6, 1000, 1010);
	kit_add_batch(&batch, c, _i == READ_SOME ? "a" : "a b");
	fetch_add_partition(&b, 0, batch.len);
	strbuf_add(&b, batch.buf, batch.len);
	kit_response(c, &b, 1100);
	if (_i == READ_CUT_OFF)
		fetch_ask(c, -1, 1200);
	kit_finish(c, TRAFFIC_BROKER, 1300);
	live = decoder_live(captured.decoder);
	ck_assert_int_ne(live.clients[0].fetched_ns, NEVER);
	ck_assert_int_eq(live.clients[0].received_ns, live.clients[0].fetched_ns);
	ck_assert_int_eq(kit_analyse()->clients[0].has_read_to_end, _i == READ_ALL);
	live_traffic_release(&live);
	strbuf_release(&batch);
}

TEST(a_write_with_acks_0_counts_during_the_run)
{
	struct kit_connection *c = kit_connect("p", 0);
	struct live_traffic live;

	c->acks = 0;
	kit_produce(c, "a", 1000);
	live = decoder_live(captured.decoder);
	ck_assert_uint_eq(live.n_client_ids, 1);
	ck_assert_int_eq(live.clients[0].acknowledged_ns, MS(1000));
	ck_assert(text_list_has(&live.clients[0].topics_written, "t"));
	live_traffic_release(&live);
}

/* ---- who is a client ---- */

LOOP_TEST(a_stale_connection_is_a_doubt_only_with_acks_0, 2)
{
	struct kit_connection *c = kit_connect_from(
		&(struct traffic_connection){.node = 1, .service = "app"}, "p", 0);

	c->acks = _i ? 0 : -1;
	c->is_stale = true;
	kit_produce(c, "a", 1000);
	ck_assert_uint_eq(kit_analyse()->n_clients, (size_t)_i);
	ck_assert(!_i || kit_analyse()->clients[0].is_partly_seen);
}

TEST(nodes_and_kchaos_are_left_out)
{
	struct live_traffic live;

	fetch_ask(kit_connect("any", 0), 2, 1);
	fetch_nothing(kit_connect("broker-2-fetcher-0", 0), 0, 1, 2);
	kit_write(kit_connect("kchaos", 0), "a", 0, 1);
	fetch_nothing(kit_connect("kchaos-watch", 0), 0, 1, 2);
	kit_write(kit_connect("kchaos-demo", 0), "a b", 1, 1);
	live = decoder_live(captured.decoder);
	ck_assert_uint_eq(live.n_clients, 1);
	ck_assert_int_eq(live.clients[0].acknowledged_ns, MS(6));
	ck_assert_uint_eq(live.brokers[0].acknowledged_records, 2);
	live_traffic_release(&live);
	ck_assert_uint_eq(kit_analyse()->n_clients, 1);
	ck_assert_str_eq(kit_analyse()->clients[0].client_id, "kchaos-demo");
}

TEST(clients_have_names_that_tell_them_apart)
{
	const struct traffic_connection machine = {.origin = TRAFFIC_FROM_MACHINE,
						   .is_start_seen = true};

	kit_write(kit_connect("sarama", 0), "a", 0, 1);
	kit_write(kit_connect("odd\033[2J\xff", 0), "b", 1, 1);
	kit_write(kit_connect_from(&machine, NULL, 0), "c", 2, 1);
	STORY_HAS("\napp (sarama): probably sarama; first connected to kafka1\n");
	STORY_HAS("\napp (odd\\x1b[2J");
	STORY_HAS("\na client on this machine: library unknown");
}

/* ---- what cannot be read ---- */

static void expect_not_observed(const char *why)
{
	STORY_HAS(why);
	ck_assert_int_eq(captured.verdicts.expect_result[0].verdict,
			 VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(captured.verdicts.expect_result[0].code, CODE_NOT_CAPTURED);
	ck_assert_ptr_null(strstr(kit_story(), "0 lost"));
}

LOOP_TEST(tls_is_not_observed, 2)
{
	const struct traffic_connection from = {.protocol = _i ? SECURITY_SASL_SSL
							       : SECURITY_PLAINTEXT,
						.service = "app",
						.is_start_seen = true};

	kit_bytes(kit_connect_from(&from, NULL, 0), TRAFFIC_CLIENT,
		  "\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03random", 17, 1);
	expect_not_observed("its connections use TLS");
}

TEST(an_unknown_version_is_not_observed)
{
	struct kit_connection *c = kit_connect("p", 0);
	struct strbuf b = STRBUF_INIT;

	kit_request(c, CAPTURED_PRODUCE, 14, &b, 1);
	kit_response(c, &b, 2);
	kit_write(c, "a", 0, 3);
	kit_log(0, "a");
	expect_not_observed("kchaos cannot read Produce v14");
	ck_assert_uint_eq(kit_analyse()->total.found, 1);
}

LOOP_TEST(after_a_gap_it_reads_on_and_says_so, 2)
{
	struct kit_connection *c = kit_connect("p", 0);
	enum traffic_side side = _i ? TRAFFIC_BROKER : TRAFFIC_CLIENT;

	kit_write(c, "a", 0, 1000);
	captured.sink.gap(captured.sink.arg, c->followed, side, 100, MS(2000));
	kit_bytes(c, side, "the rest of some frame", 22, 2000);
	kit_write(c, "c", 2, 3000);
	kit_log(0, "a b c");
	expect_not_observed(
		"bytes of its connections are missing in the capture, first at +2.00 s");
	ck_assert_uint_eq(kit_analyse()->total.found, 2);
}

TEST(a_connection_that_is_older_than_the_capture_is_read_from_its_next_request)
{
	struct kit_connection *c = kit_connect_from(
		&(struct traffic_connection){.service = "app"}, "p", 0);

	kit_bytes(c, TRAFFIC_BROKER, "\0\0\0\4\0\0\0\77", 8, 1);
	kit_write(c, "a", 0, 1000);
	kit_log(0, "a");
	kit_expect("1 0 0 pass pass");
	ck_assert_str_eq(kit_analyse()->clients[0].client_id, "p");
}

TEST(a_request_that_is_cut_short_is_not_observed)
{
	struct strbuf b = STRBUF_INIT;

	wire_put_str16(&b, NULL);
	wire_put_i16(&b, 1);
	kit_request(kit_connect("p", 0), CAPTURED_PRODUCE, 7, &b, 1000);
	expect_not_observed("could not be read as Kafka's protocol");
}

static bool capture_file_has(const char *name, const char *text)
{
	char *path = path_join(captured.run.run.dir, name);
	struct strbuf file = STRBUF_INIT;
	struct err e = {0};
	bool has;

	ck_assert_int_eq(file_read(path, 1 << 20, &file, &e), 0);
	has = memmem(strbuf_text(&file), file.len, text, strlen(text)) != NULL;
	strbuf_release(&file);
	free(path);
	return has;
}

static const struct captured_login {
	const char *mechanism;
	int version, tokens;
	bool has_gap, is_read;
} captured_logins[] = {
	{"PLAIN", 1, 1, false, true},         {"PLAIN", 0, 1, false, true},
	{"SCRAM-SHA-512", 0, 2, false, true}, {"PLAIN", 0, 1, true, false},
	{"GSSAPI", 0, 3, false, false},
};

LOOP_TEST(neither_logins_nor_payloads_are_written, ARRAY_LEN(captured_logins))
{
	const struct captured_login *login = &captured_logins[_i];
	static const char *const files[] = {CAPTURE_NOTES_FILE, CAPTURE_WRITES_FILE,
					    CAPTURE_RECORDS_FILE};
	struct kit_connection *c = kit_connect("visible", 0);
	struct strbuf b = STRBUF_INIT;

	wire_put_str16(&b, login->mechanism);
	kit_request(c, CAPTURED_SASL_HANDSHAKE, login->version, &b, 1);
	kit_response(c, &b, 2);
	/* After version 0 a token has no header. This one looks like a request with a group. */
	for (int i = 0; i < login->tokens; i++) {
		if (login->has_gap)
			captured.sink.gap(captured.sink.arg, c->followed, TRAFFIC_CLIENT,
					  9, MS(3));
		wire_put_str16(&b, "hidden");
		wire_put_i64(&b, 0);
		kit_request(c, login->version ? 36 : CAPTURED_JOIN_GROUP, 1, &b, 3);
		kit_response(c, &b, 4);
	}
	kit_write(c, "hidden", 0, 5);
	ck_assert_uint_eq(kit_analyse()->total.acked, login->is_read);
	ck_assert_int_eq(kit_analyse()->clients[0].is_partly_seen, !login->is_read);
	ck_assert(capture_file_has(CAPTURE_NOTES_FILE, "visible"));
	for (size_t i = 0; i < ARRAY_LEN(files); i++)
		ck_assert(!capture_file_has(files[i], "hidden"));
}

/* The capture begins within a value that looks like a request to join a group. */
LOOP_TEST(a_value_is_not_taken_for_a_request, 2)
{
	struct kit_connection *c = kit_connect_from(
		&(struct traffic_connection){.service = "app"}, "hidden", 0);
	struct strbuf b = STRBUF_INIT;

	wire_put_str16(&b, "hidden");
	wire_put_i64(&b, 0);
	kit_request(c, CAPTURED_JOIN_GROUP, 1, &b, 1);
	c->client_id = "p";
	c->answered++;
	if (_i)
		kit_write(c, "a", 0, 1000);
	expect_not_observed("bytes of its connections are missing");
	ck_assert(!capture_file_has(CAPTURE_NOTES_FILE, "hidden"));
	ck_assert_pstr_eq(kit_analyse()->clients[0].client_id, _i ? "p" : NULL);
}
