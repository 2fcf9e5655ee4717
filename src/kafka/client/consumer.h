/*
 * consumer.h - one librdkafka consumer: with assigned partitions, or in a group.
 *
 * With assigned partitions no group coordinator is involved at all (librdkafka's plain consumer),
 * so such a workload measures fetching and nothing else.
 *
 * Owner: the thread that polls; all calls from that thread, the callbacks run inside
 * kconsumer_poll(). A message is borrowed until the next poll.
 * Fails: kconsumer_new() and _assign() with struct err; later trouble comes out of poll.
 */
#ifndef KAFKA_CLIENT_CONSUMER_H
#define KAFKA_CLIENT_CONSUMER_H

#include "base/strbuf.h"
#include "kafka/client/client.h"

/* `n` partitions given to or taken from a group member; `text` is "payments/0,1" or "nothing". */
typedef void rebalance_fn(void *arg, bool assigned, int n, const char *text);

/* A commit has failed; `offset` was to be the next one of `partition`, the first that it failed for. */
typedef void commit_failed_fn(void *arg, int code, int32_t partition, int64_t offset);

struct kconsumer_params {
	const struct topology *cluster; /* borrowed; NULL: contacts no broker, to check */
	/* the brokers that it knows at first; NULL or empty: all */
	const struct ids *bootstrap;
	const char *topic;
	const char *group; /* NULL: partitions are assigned by kconsumer_assign */
	bool is_reader;    /* reports the end of a partition: KPOLL_END */
	/* of a reader: fetches little at a time */
	bool has_small_records;
	/* COMMIT_SYNC, COMMIT_ASYNC: a record is committed by the next kconsumer_poll(). With COMMIT_SYNC, polls give
	 * nothing until the commit has a result. */
	enum commit_mode commit;
	const struct params *config;        /* the user's properties, or NULL */
	rebalance_fn *on_rebalance;         /* group only; or NULL */
	commit_failed_fn *on_commit_failed; /* group only; or NULL */
	client_error_fn *on_error;          /* or NULL */
	client_throttle_fn *on_throttle;    /* or NULL */
	void *arg;                          /* of all callbacks */
};

struct kconsumer;

/* Returns at once; a group member starts joining. */
struct kconsumer *kconsumer_new(const struct kconsumer_params *p, struct err *e);
/* Commits and leaves the group, so that the group can be deleted at once and not only when the session has expired. Waits
 * for at most `timeout_ms`, because in an outage no coordinator may respond. Of the callbacks, only on_commit_failed is still called. */
void kconsumer_leave(struct kconsumer *c, int timeout_ms);
/* Appends what it reads now, as rebalance_fn gets it: "payments/0,1" or "nothing". Returns the number of
 * partitions. */
int kconsumer_assignment(struct kconsumer *c, struct strbuf *out);
/* Does not leave the group, which could hang in an outage. Takes NULL. */
void kconsumer_free(struct kconsumer *c);

enum { KOFFSET_BEGIN = -2 }; /* the first offset there is */

/* Adds a partition, read from `offset` on; a partition already read starts over there. */
int kconsumer_assign(struct kconsumer *c, int32_t partition, int64_t offset,
		     struct err *e);

struct kmessage {
	int32_t partition;
	int64_t offset;
	const void *value;
	size_t value_len;
	const void *key;
	size_t key_len;
	/* librdkafka's, for kmessage_header() */
	const void *message;
};
/* Header number `i` of a message, which is borrowed like the message. False: it has no more. */
bool kmessage_header(const struct kmessage *m, size_t i, const void **value, size_t *len);
/* NULL: it has fewer headers. */
const char *kmessage_header_name(const struct kmessage *m, size_t i);
/* Where a record of kchaos has its stamp: the value, or the first header of a tombstone. */
const void *kmessage_stamped(const struct kmessage *m, size_t *len);

/* The error behind CLIENT_ERR_FATAL, and its text; 0: none. */
int kconsumer_fatal(struct kconsumer *c, char *text, size_t cap);

/* The broker that it was fetched from. */
int32_t kmessage_broker(const struct kmessage *m);

/* In ms since 1970; -1: it has none. *out_is_append_time: the broker has set it. */
int64_t kmessage_timestamp(const struct kmessage *m, bool *out_is_append_time);

enum kpoll {
	KPOLL_NOTHING,
	KPOLL_MESSAGE,
	KPOLL_END,   /* reader: caught up; `partition`, and `offset` would be the next */
	KPOLL_ERROR, /* *out_error; `partition` is -1 if it concerns none */
};

/* One at a time. */
enum kpoll kconsumer_poll(struct kconsumer *c, int timeout_ms, struct kmessage *out,
			  int *out_error);

/* What arrives within `timeout_ms`, at most KREAD_MOST of it, in one go; assigned partitions only. `m` and
 * `error` as kconsumer_poll() gives them; borrowed until `fn` returns. Returns how many. */
enum { KREAD_MOST = 2000 };
typedef void kread_fn(void *arg, enum kpoll what, const struct kmessage *m, int error);
size_t kconsumer_read(struct kconsumer *c, int timeout_ms, kread_fn *fn, void *arg);

/* The high watermark in the last response for the partition; -1: none yet. */
int64_t kconsumer_high_watermark(struct kconsumer *c, int32_t partition);

/* Asks a broker for the number of partitions of the topic, without creating it. Assigned partitions only. */
int kconsumer_ask_partitions(struct kconsumer *c, int timeout_ms, int *out,
			     struct err *e);

/* Asks the leaders of the first `n` partitions for the offset of the first record from `wall_ms` on, or with KTIME_END
 * and KTIME_BEGIN for the end and the start. out[i]: -1: there is none, or it is unknown, also while a new leader does not know its end yet. Waits up
 * to `timeout_ms`. With read_committed, the end is before the first open transaction. */
enum { KTIME_END = -1, KTIME_BEGIN = -2 };
void kconsumer_ask_offsets(struct kconsumer *c, int n, int64_t wall_ms, int timeout_ms,
			   int64_t *out);

/* The same with a client of its own, whose ends are the high watermarks. False: some out[i] is -1. */
bool client_ask_offsets(const struct topology *cluster, const struct topic_plan *topic,
			int64_t wall_ms, int timeout_ms, int64_t *out);

/* Commits the offsets at which the run begins in the topic, for a group without members. Uses a client of its own.
 * Fails: as the next function. */
int client_commit_start_offsets(const struct topology *cluster, const char *group,
				const struct topic_plan *topic, int timeout_ms,
				struct err *e);

/*
 * The offsets that a group has committed; out[i]: of partition i, -1: none. Waits for transactions that are being
 * committed. Uses a client of its own. Threads: any. Fails: -1 with the error of the coordinator, or if it does not
 * respond in time.
 */
int client_committed_offsets(const struct topology *cluster, const char *group,
			     const char *topic, int partitions, int timeout_ms,
			     int64_t *out, struct err *e);

#endif
