/*
 * replicas.h - compares all replicas of a partition. Their logs are read from the nodes' disks and compared batch by batch
 * up to the high watermark: offsets, and the checksum of the stored bytes.
 *
 * Every log is read once, as archives that Docker makes of its segments. No program of the node's
 * image is used, and memory does not grow with the logs. Results are reported as events of kind REPLICA
 * (model/run/event.h), one for each replica.
 * A topic that is compacted is not compared: each replica compacts by itself.
 * Owner: the caller. Threads: any; the callback runs in the caller's.
 */
#ifndef ADMIN_REPLICAS_H
#define ADMIN_REPLICAS_H

#include "model/run/event.h"
#include "runner/cluster/cluster.h"

/* true: end soon. Looked at before each log and with each piece of one. */
typedef bool replica_stop_fn(void *arg);

struct replicas_job {
	const char *const *topics;
	size_t n_topics;
	/* for each of them: its replicas are reported as not compared; or NULL */
	const bool *has_long_history;
	int64_t timeout_ns; /* for everything; replicas that were not reached are reported as not compared */
	replica_stop_fn *stop; /* or NULL */
	/* at_ns is left to it; borrowed */
	void (*publish)(void *arg, const struct event *ev);
	void *arg; /* of both */
};

/* 0: each replica was reported, whatever the result. -1, kind ERR_ENVIRONMENT: no broker reports which replicas there
 * is to compare. */
int replicas_compare(struct cluster *c, const struct replicas_job *job, struct err *e);

#endif
