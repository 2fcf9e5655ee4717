/*
 * replica_log.h - reads the log of one replica from its node's disk and compares it, batch by batch, with that of another
 * one; private to admin/.
 *
 * The first one is written to an index, 24 bytes for each batch in a temporary file; the others are compared with it while
 * they arrive. So memory does not depend on the size of the logs.
 * Owner: the caller. Threads: one. Fails: see each function.
 */
#ifndef ADMIN_REPLICA_LOG_H
#define ADMIN_REPLICA_LOG_H

#include "kafka/protocol/batches.h"
#include "runner/admin/replicas.h"

/* What is read of a log: batches that reach into [from, to), to being the high watermark. */
struct log_span {
	int64_t from, to;
	int64_t begin; /* of this log; its first segment is called by it, as a rule */
};

struct batch_index;                                 /* what one replica has */
struct batch_index *batch_index_new(struct err *e); /* NULL: no room for a file */
void batch_index_free(struct batch_index *t);       /* NULL is fine */

enum replica_state {
	REPLICA_SAME,    /* completely read, valid, and equal to the index */
	REPLICA_DIFFERS, /* see at_offset and what */
	REPLICA_UNREAD,  /* could not be read to the end */
};

struct replica_result {
	enum replica_state state;
	int64_t batches, records; /* read, before the first difference */
	int64_t at_offset;        /* the first that differs; -1 */
	char *what;     /* how it differs, or why it was not read; NULL. Owned: free() */
	bool is_broken; /* it contradicts itself: checksum, form, end */
};

/*
 * Reads the log in directory `dir` of the node. With `record`, its batches are written to the empty index;
 * else they are compared with it. Failures are in *out.
 */
void replica_log_read(struct cluster *c, const struct node *node, const char *dir,
		      const struct log_span *span, struct batch_index *batch_index,
		      bool record, replica_stop_fn *stop, void *arg,
		      struct replica_result *out);

#endif
