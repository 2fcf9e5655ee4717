#include "model/run/ledger.h"

#include "model/run/captured.h"

#include <assert.h>

/* The members of each row, in the order in which the file has them. All are little-endian numbers. */
/* clang-format off */
#define PRODUCED_ROW(X) \
	X(due_ns) X(sent_ns) X(done_ns) X(offset) X(seq) X(partition) X(error) X(outcome) X(warm)
#define CONSUMED_ROW(X) X(received_ns) X(offset) X(seq) X(producer) X(partition)
#define READBACK_RECORD_ROW(X) X(offset) X(seq) X(producer) X(partition) X(topic)
#define ARRIVED_ROW(X) X(seq) X(count) X(workload) X(stage)
#define CAPTURED_WRITE_ROW(X) \
	X(sent_ns) X(done_ns) X(offset) X(append_ms) X(producer_id) X(first_record) X(records) X(connection) X(topic) \
	X(partition) X(sequence) X(epoch) X(error) X(acks) X(outcome) X(flags)
#define CAPTURED_RECORD_ROW(X) X(hash) X(timestamp_ms)
#define STORED_RECORD_ROW(X) X(offset) X(hash) X(timestamp_ms) X(topic) X(partition) X(is_append_time)
#define PERF_INTERVAL_ROW(X) \
	X(from_ns) X(to_ns) X(full_ns) X(latency_sum_us) X(latency_max_ns) X(sent) X(acked) X(rejected) X(unknown)
#define PERF_LATENCY_ROW(X) X(interval) X(bucket) X(count)
#define PERF_OUTCOME_ROW(X) X(from) X(count) X(error) X(outcome)
#define PERF_COPIES_ROW(X) X(from) X(count) X(producer) X(again)
#define PERF_ORDER_ROW(X) X(producer) X(partition) X(read) X(duplicated) X(reordered)
/* clang-format on */

static inline void ledger_copy_number(uint8_t *to, const uint8_t *from, size_t bytes)
{
	if (__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__)
		memcpy(to, from, bytes);
	else
		for (size_t i = 0; i < bytes; i++)
			to[i] = from[bytes - 1 - i];
}

#define PACK_MEMBER(member)                                                           \
	ledger_copy_number(out + at, (const uint8_t *)&r->member, sizeof(r->member)); \
	at += sizeof(r->member);
#define UNPACK_MEMBER(member)                                                  \
	ledger_copy_number((uint8_t *)&r->member, in + at, sizeof(r->member)); \
	at += sizeof(r->member);

/* The functions NAME_pack() and NAME_unpack() of ledger.h. */
#define ROW_FUNCTIONS(name, BYTES, ROW)                             \
	void name##_pack(uint8_t out[BYTES], const struct name *r)  \
	{                                                           \
		size_t at = 0;                                      \
                                                                    \
		ROW(PACK_MEMBER)                                    \
		assert(at == (BYTES));                              \
	}                                                           \
	void name##_unpack(struct name *r, const uint8_t in[BYTES]) \
	{                                                           \
		size_t at = 0;                                      \
                                                                    \
		ROW(UNPACK_MEMBER)                                  \
		assert(at == (BYTES));                              \
	}

ROW_FUNCTIONS(produced, PRODUCED_BYTES, PRODUCED_ROW)
ROW_FUNCTIONS(consumed, CONSUMED_BYTES, CONSUMED_ROW)
ROW_FUNCTIONS(readback_record, READBACK_RECORD_BYTES, READBACK_RECORD_ROW)
ROW_FUNCTIONS(arrived, ARRIVED_BYTES, ARRIVED_ROW)
ROW_FUNCTIONS(captured_write, CAPTURED_WRITE_BYTES, CAPTURED_WRITE_ROW)
ROW_FUNCTIONS(captured_record, CAPTURED_RECORD_BYTES, CAPTURED_RECORD_ROW)
ROW_FUNCTIONS(stored_record, STORED_RECORD_BYTES, STORED_RECORD_ROW)
ROW_FUNCTIONS(perf_interval, PERF_INTERVAL_BYTES, PERF_INTERVAL_ROW)
ROW_FUNCTIONS(perf_latency, PERF_LATENCY_BYTES, PERF_LATENCY_ROW)
ROW_FUNCTIONS(perf_outcome, PERF_OUTCOME_BYTES, PERF_OUTCOME_ROW)
ROW_FUNCTIONS(perf_copies, PERF_COPIES_BYTES, PERF_COPIES_ROW)
ROW_FUNCTIONS(perf_order, PERF_ORDER_BYTES, PERF_ORDER_ROW)

static const char hex_digits[] = "0123456789abcdef";

/* Workloads without a schedule write a million of these per second, for which snprintf() is too
 * slow. */
static char *stamp_write_number(char *at, uint32_t v)
{
	char digits[10];
	int n = 0;

	do
		digits[n++] = (char)('0' + v % 10);
	while ((v /= 10) > 0);
	while (n > 0)
		*at++ = digits[--n];
	return at;
}

size_t stamp_write(char out[STAMP_MAX], const struct stamp *s)
{
	char *at = out;

	memcpy(at, "kc1:", 4);
	at += 4;
	for (int shift = 28; shift >= 0; shift -= 4)
		*at++ = hex_digits[s->run >> shift & 15];
	*at++ = ':';
	at = stamp_write_number(at, s->producer);
	*at++ = ':';
	at = stamp_write_number(at, s->seq);
	*at++ = ':';
	if (s->partition < 0)
		*at++ = '-';
	at = stamp_write_number(at, s->partition < 0 ? 0 - (uint32_t)s->partition
						     : (uint32_t)s->partition);
	*at++ = ';';
	*at = '\0';
	return (size_t)(at - out);
}

/* The part of a value that was not read yet. */
struct unread_value {
	const char *at, *end;
};

static bool stamp_skip_char(struct unread_value *r, char c)
{
	if (r->at == r->end || *r->at != c)
		return false;
	r->at++;
	return true;
}

/* Exactly 8 lower-case hex digits. */
static bool stamp_parse_run(struct unread_value *r, uint32_t *out)
{
	if (r->end - r->at < 8)
		return false;
	*out = 0;
	for (int i = 0; i < 8; i++) {
		char c = *r->at++;

		if (c >= '0' && c <= '9')
			*out = *out << 4 | (uint32_t)(c - '0');
		else if (c >= 'a' && c <= 'f')
			*out = *out << 4 | (uint32_t)(c - 'a' + 10);
		else
			return false;
	}
	return true;
}

/* Reads digits as stamp_write() writes them: no sign, no leading zero. False: invalid, or more
 * than `max`. */
static bool stamp_parse_number(struct unread_value *r, uint32_t max, uint32_t *out)
{
	const char *start = r->at;
	uint64_t v = 0;

	for (; r->at < r->end && *r->at >= '0' && *r->at <= '9'; r->at++) {
		v = v * 10 + (uint64_t)(*r->at - '0');
		if (v > max)
			return false;
	}
	if (r->at == start || (*start == '0' && r->at != start + 1))
		return false;
	*out = (uint32_t)v;
	return true;
}

static bool stamp_parse_partition(struct unread_value *r, int32_t *out)
{
	uint32_t v;

	if (stamp_skip_char(r, '-')) {
		*out = -1;
		return stamp_skip_char(r, '1');
	}
	if (!stamp_parse_number(r, INT32_MAX, &v))
		return false;
	*out = (int32_t)v;
	return true;
}

bool stamp_read(const void *value, size_t len, struct stamp *out)
{
	struct unread_value r = {.at = value};
	uint32_t producer;
	struct stamp s = {0};

	if (!value || len < 4 || memcmp(value, "kc1:", 4) != 0)
		return false;
	r.end = r.at + len;
	r.at += 4;
	if (!stamp_parse_run(&r, &s.run) || !stamp_skip_char(&r, ':') ||
	    !stamp_parse_number(&r, UINT16_MAX, &producer) || !stamp_skip_char(&r, ':') ||
	    !stamp_parse_number(&r, UINT32_MAX, &s.seq) || !stamp_skip_char(&r, ':') ||
	    !stamp_parse_partition(&r, &s.partition) || !stamp_skip_char(&r, ';'))
		return false;
	s.producer = (uint16_t)producer;
	*out = s;
	return true;
}

/* The tool accepts numbers of 31 bits: 7 bits for the producer (a plan has at most 100), 6 for the
 * start, and the rest for the run id. */
enum { TOOL_PRODUCER_BITS = 7, TOOL_START_BITS = 6, TOOL_RUN_MASK = (1 << 18) - 1 };
static_assert(TOOL_STARTS_MAX <= 1 << TOOL_START_BITS, "each start has a number");

uint32_t stamp_tool_prefix(uint32_t run, uint16_t producer, int tool_start)
{
	return (((run ^ run >> 14) & TOOL_RUN_MASK) << TOOL_START_BITS |
		(uint32_t)tool_start)
		       << TOOL_PRODUCER_BITS |
	       producer;
}

static bool stamp_read_tool(const void *value, size_t len, uint32_t run,
			    struct stamp *out)
{
	struct unread_value r = {.at = value};
	uint32_t prefix, seq;

	if (!value)
		return false;
	r.end = r.at + len;
	if (!stamp_parse_number(&r, INT32_MAX, &prefix) || !stamp_skip_char(&r, '.') ||
	    !stamp_parse_number(&r, UINT32_MAX, &seq) || r.at != r.end)
		return false;
	*out = (struct stamp){.run = run,
			      .producer = prefix & ((1 << TOOL_PRODUCER_BITS) - 1),
			      .seq = seq,
			      .partition = -1,
			      .tool_start = (int)(prefix >> TOOL_PRODUCER_BITS &
						  ((1 << TOOL_START_BITS) - 1))};
	return prefix == stamp_tool_prefix(run, out->producer, out->tool_start);
}

bool stamp_read_own(const void *value, size_t len, uint32_t run, size_t producers,
		    struct stamp *out)
{
	return ((stamp_read(value, len, out) && out->run == run) ||
		stamp_read_tool(value, len, run, out)) &&
	       out->producer < producers;
}
