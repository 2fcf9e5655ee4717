/*
 * capture_kit.h - a run with a capture: bytes go through the decoder into a run directory, which is
 * then analysed and judged by `lost: 0` and `duplicated: 0`.
 *
 * Its one phase lasts 60 s; node 1 is killed at 20 s and started at 30 s. Times are milliseconds.
 * Requests are Produce 7 for the topic "t". Records are written "a@5 b@6": value and timestamp.
 */
#ifndef TESTS_CAPTURE_KIT_H
#define TESTS_CAPTURE_KIT_H

#include "application/capture/decoder.h"
#include "fake_run.h"
#include "runner/analyse/subjects/captured_clients.h"
#include "runner/expect/verdict.h"
#include "unit.h"

struct capture_kit {
	struct fake run;
	struct record *record;
	struct decoder *decoder;
	struct traffic_sink sink;
	struct stream *stored;
	struct kit_connection *connections[64];
	size_t n_connections;
	/* of the capture of node 1 */
	struct traffic_period period;
	/* The timestamps that kit_log() writes are the broker's. */
	bool has_append_time;
	/* the first offset of the logs that kit_log() writes */
	int64_t log_start;
	struct verdicts verdicts;
};
extern struct capture_kit captured;

/* With SUITE(CAPTURE_FIXTURE) it is made anew for each test. */
#define CAPTURE_FIXTURE \
	.setup = capture_setup, .teardown = capture_teardown, .timeout = 60
void capture_setup(void);
void capture_teardown(void);

struct kit_connection {
	void *followed;
	bool is_stale;
	const char *client_id;
	int32_t asked, answered;
	/* of the next requests */
	int16_t acks;
	int32_t partition, sequence;
	int64_t producer_id;
	bool is_transactional;
};

/* From the service "app" to node 1. */
struct kit_connection *kit_connect(const char *client_id, int64_t at_ms);
struct kit_connection *kit_connect_from(const struct traffic_connection *from,
					const char *client_id, int64_t at_ms);
void kit_finish(struct kit_connection *c, enum traffic_side from, int64_t at_ms);

void kit_bytes(struct kit_connection *c, enum traffic_side from, const void *bytes,
	       size_t n, int64_t at_ms);
/* Both release the body, which begins with the tagged fields of a flexible header. A response is that to the oldest request. */
void kit_request(struct kit_connection *c, int key, int version, struct strbuf *body,
		 int64_t at_ms);
void kit_response(struct kit_connection *c, struct strbuf *body, int64_t at_ms);

void kit_add_batch(struct strbuf *out, const struct kit_connection *c,
		   const char *records);
void kit_produce(struct kit_connection *c, const char *records, int64_t at_ms);
void kit_answer(struct kit_connection *c, int error, int64_t offset, int64_t at_ms);
/* Both, 5 ms apart. */
void kit_write(struct kit_connection *c, const char *records, int64_t offset,
	       int64_t at_ms);

/* A partition of "t" as it was read back, from offset 0 on. "-" is an offset without a record. */
void kit_log(int32_t partition, const char *records);

/* Ends the connections and the capture. */
const struct capture_findings *kit_analyse(void);
/* The first client's: "acknowledged lost duplicated", and the two verdicts: "3 1 0 fail pass". */
void kit_expect(const char *counts);
/* The sentences about all clients, as lines. Valid until the test ends. */
const char *kit_story(void);

#endif
