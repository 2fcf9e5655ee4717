/*
 * copy_source.h - reads the records that a copying workload (`from`) writes again.
 *
 * The offsets of the records read are committed in the transaction of the copies, for a group with
 * the same name as the transactional id. After an aborted transaction, or the loss of the client,
 * reading continues at the committed offsets, so each record is copied exactly once.
 *
 * The committed offsets are also requested before the first record. So the group has a coordinator
 * when the client needs it: librdkafka waits forever if there was none at first.
 *
 * Each record read has a row in "load/NAME-0.consumed". The n-th row belongs to the n-th record of
 * the workload after the warm-up.
 *
 * Owner and thread: one producer thread, through its sender. Fails: copy_source_init() only. Later
 * errors delay reading, which is tried again.
 */
#ifndef LOAD_DRIVERS_COPY_SOURCE_H
#define LOAD_DRIVERS_COPY_SOURCE_H

#include "kafka/client/consumer.h"
#include "kafka/client/producer.h"
#include "runner/load/control.h"

struct copy_source {
	struct control *control;
	const struct workload_plan *plan;
	char *group;
	struct kconsumer *client; /* NULL: to be opened at the committed offsets */
	struct stream *rows;
	int partitions;
	/* for each partition: the offset after the last record read; -1: none */
	int64_t *next;
	int64_t *committed; /* the same for the last committed transaction */
	/* the outcome of the last commit is unknown and must be requested from the coordinator */
	bool is_unsure;
	int64_t not_before_ns;
};

/* `group` is copied. */
int copy_source_init(struct copy_source *s, struct control *control,
		     const struct workload_plan *plan, const char *group, struct err *e);
void copy_source_release(struct copy_source *s);

/* Reads the next record, which must then be written again. False: there is none now. Does not
 * wait. */
bool copy_source_take(struct copy_source *s);

/* Must be called before the commit of a transaction. */
enum transact_result copy_source_send_offsets(struct copy_source *s,
					      struct kproducer *client, int *out_error);

/* The transaction has ended: continues, or returns to the last committed offsets. */
void copy_source_end(struct copy_source *s, enum outcome transaction);
/* The client was replaced: the committed offsets must be requested from the coordinator. */
void copy_source_restart(struct copy_source *s);

#endif
