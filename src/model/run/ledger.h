/*
 * ledger.h - the outcome of each record, as binary rows of fixed size in the run directory.
 *
 * Little-endian and without padding, so that an incomplete last row is recognised by its size and a file can be
 * mapped and read directly. Row layouts are versioned by the header of the file.
 *
 * Workloads without a schedule (perf) have no row for each record. Their records are identified by their sequence
 * numbers only; outcomes and duplicates are recorded for ranges of records, times and rates as sums over short
 * intervals.
 */
#ifndef MODEL_RUN_LEDGER_H
#define MODEL_RUN_LEDGER_H

#include "base/base.h"

enum outcome {
	/* may be written: timeout, connection lost after sending, or no response yet */
	OUTCOME_UNKNOWN = 0,
	OUTCOME_ACKED = 1,
	OUTCOME_REJECTED = 2, /* definitely not written */
};

/*
 * A record of a producer, or a request. A request is acked (it had a response), rejected (the
 * response was an error, or it was not sent because the previous request had no response yet) or
 * unknown (no response). Its offset is a value from the response (docs/reference/run-directory.md), and its
 * partition is the target of the operation (model/kafka/operation.h).
 */
struct produced {
	int64_t due_ns;  /* scheduled time of sending */
	int64_t sent_ns; /* time at which the client library got it */
	int64_t done_ns; /* time at which the outcome was known */
	int64_t offset;  /* -1: unknown */
	/* per producer, from 0, in the order of due_ns over all partitions */
	uint32_t seq;
	int32_t partition; /* -1: never assigned */
	int16_t error;     /* librdkafka/Kafka error code; 0: none */
	uint8_t outcome;   /* enum outcome */
	/* 1: does not count as load, because it is a warm-up record, or its client was ended
	 * before the response, and before it was late */
	uint8_t warm;
};

/* The error of a request that was not sent, because the one before had no response yet: librdkafka's code for one
 * that waited too long. */
enum { REQUEST_NEVER_SENT = -166 };

/* Of a workload that aborts transactions on purpose: is this such a transaction, or one of its
 * records? They were acknowledged; all others that are rejected have an error. */
static inline bool produced_is_aborted_on_purpose(const struct produced *r)
{
	return r->outcome == OUTCOME_REJECTED && r->error == 0;
}

struct consumed {
	int64_t received_ns;
	int64_t offset;
	uint32_t seq;
	uint16_t producer; /* index of the producing workload in the plan */
	uint16_t partition;
};

/* A record that was read back after the run. */
struct readback_record {
	int64_t offset;
	uint32_t seq;
	uint16_t producer;
	uint16_t partition;
	uint16_t topic;
};

enum { PRODUCED_BYTES = 44, CONSUMED_BYTES = 24, READBACK_RECORD_BYTES = 18 };

void produced_pack(uint8_t out[PRODUCED_BYTES], const struct produced *r);
void produced_unpack(struct produced *r, const uint8_t in[PRODUCED_BYTES]);
void consumed_pack(uint8_t out[CONSUMED_BYTES], const struct consumed *r);
void consumed_unpack(struct consumed *r, const uint8_t in[CONSUMED_BYTES]);
void readback_record_pack(uint8_t out[READBACK_RECORD_BYTES],
			  const struct readback_record *r);
void readback_record_unpack(struct readback_record *r,
			    const uint8_t in[READBACK_RECORD_BYTES]);

/* Values of arrived.stage beyond the path. */
enum {
	/* the first of the topics beside the path */
	ARRIVED_BESIDE = 100,
	TOPICS_BESIDE_MAX = 64,
	/* a group has not committed the id */
	ARRIVED_UNCOMMITTED = 200,
	/* plus the index of a table: its row has a status such as FAILED */
	ARRIVED_AS_FAILED = 210,
	/* Plus the index of a topic, for ids whose first record shares its key and partition with that of another id. The
	 * count is a number for that key, and one that grows with the offset. */
	ARRIVED_KEY = 220,
	ARRIVED_RANK = 230,
};

/* The id of a request was found at a stage of its workload's `arrives`. */
struct arrived {
	uint32_t seq;
	/* occurrences; in a topic: records that have it */
	uint32_t count;
	uint16_t workload;
	uint16_t stage;
};
enum { ARRIVED_BYTES = 12 };

void arrived_pack(uint8_t out[ARRIVED_BYTES], const struct arrived *r);
void arrived_unpack(struct arrived *r, const uint8_t in[ARRIVED_BYTES]);

/* ---- rows of workloads without a schedule ---- */

/* Sequence numbers have 32 bits, and warm-up records have the first ones. */
#define PERF_RECORDS_MAX INT64_C(4000000000)

/*
 * Partitions are used in turn, for several records each, so the partition follows from the sequence
 * number. Changing the partition costs the client CPU time, so turns are longer if there are enough
 * records for all partitions.
 */
enum { PERF_TURN_SMALL = 16, PERF_TURN_LARGE = 128, PERF_RECORDS_LARGE = 100000 };

static inline int perf_records_per_turn(int64_t records)
{
	return records < PERF_RECORDS_LARGE ? PERF_TURN_SMALL : PERF_TURN_LARGE;
}

static inline int32_t perf_partition(uint32_t seq, int records_per_turn, int partitions)
{
	uint32_t turn = records_per_turn > 0 ? (uint32_t)records_per_turn
					     : PERF_TURN_SMALL;

	return (int32_t)(seq / turn % (uint32_t)partitions);
}

/* Number of records sent and answered in one interval. */
struct perf_interval {
	int64_t from_ns, to_ns;
	/* time in it that the thread waited for space in the client's queue */
	int64_t full_ns;
	/* of acknowledged records, from sending to the response */
	int64_t latency_sum_us;
	int64_t latency_max_ns;
	uint32_t sent, acked, rejected, unknown;
};

/* Number of acknowledged records of an interval (its index in its file) in one bucket of base/hist.h. */
struct perf_latency {
	uint32_t interval;
	uint32_t bucket;
	uint32_t count;
};

/* `count` records from `from` on that have the same outcome. */
struct perf_outcome {
	uint32_t from, count;
	int16_t error;
	uint8_t outcome; /* enum outcome */
};

/* Records of a producer that were read back at least once, or several times. */
struct perf_copies {
	uint32_t from, count;
	uint16_t producer;
	uint8_t again; /* 0: found at least once; 1: found more than once */
};

/* Number of records of a producer that were read back from one partition. */
struct perf_order {
	uint16_t producer, partition;
	uint64_t read;       /* all of them, with duplicates */
	uint64_t duplicated; /* duplicates */
	/* records that came after a higher sequence number, without duplicates */
	uint64_t reordered;
};

enum {
	PERF_INTERVAL_BYTES = 56,
	PERF_LATENCY_BYTES = 12,
	PERF_OUTCOME_BYTES = 11,
	PERF_COPIES_BYTES = 11,
	PERF_ORDER_BYTES = 28,
};

void perf_interval_pack(uint8_t out[PERF_INTERVAL_BYTES], const struct perf_interval *r);
void perf_interval_unpack(struct perf_interval *r, const uint8_t in[PERF_INTERVAL_BYTES]);
void perf_latency_pack(uint8_t out[PERF_LATENCY_BYTES], const struct perf_latency *r);
void perf_latency_unpack(struct perf_latency *r, const uint8_t in[PERF_LATENCY_BYTES]);
void perf_outcome_pack(uint8_t out[PERF_OUTCOME_BYTES], const struct perf_outcome *r);
void perf_outcome_unpack(struct perf_outcome *r, const uint8_t in[PERF_OUTCOME_BYTES]);
void perf_copies_pack(uint8_t out[PERF_COPIES_BYTES], const struct perf_copies *r);
void perf_copies_unpack(struct perf_copies *r, const uint8_t in[PERF_COPIES_BYTES]);
void perf_order_pack(uint8_t out[PERF_ORDER_BYTES], const struct perf_order *r);
void perf_order_unpack(struct perf_order *r, const uint8_t in[PERF_ORDER_BYTES]);

/* ---- */

/*
 * The start of each record's value, in ASCII so that every tool can show it:
 * "kc1:RUN:producer:seq:partition;". RUN has 8 hex digits. The payload follows.
 */
struct stamp {
	uint32_t run;
	uint16_t producer;
	uint32_t seq;
	/* -1: chosen by the client from the key, known with the response */
	int32_t partition;
	int tool_start; /* of a value of Kafka's tool, see below; otherwise 0 */
};
enum { STAMP_MAX = 64 };
size_t stamp_write(char out[STAMP_MAX], const struct stamp *s);
/* False: the record is not from kchaos. */
bool stamp_read(const void *value, size_t len, struct stamp *out);

/*
 * Kafka's own producer tool writes a number before its values: "NUMBER.SEQ". This number identifies
 * the run, the producer, and the start of the tool, because SEQ begins at 0 with each start.
 */
enum { TOOL_STARTS_MAX = 64 };
uint32_t stamp_tool_prefix(uint32_t run, uint16_t producer, int tool_start);

/* Reads both kinds of values. False: the record is not from a producer of this run. The number of a
 * value of Kafka's tool counts from the start of the tool. */
bool stamp_read_own(const void *value, size_t len, uint32_t run, size_t producers,
		    struct stamp *out);

#endif
