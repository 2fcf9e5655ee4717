/*
 * snapshots.h - records Kafka's description of the cluster at the start and end of phases. Separate threads
 * send the requests, so that a node that does not respond delays no phase.
 *
 * Owner: the running scenario. Threads: all functions are called by the main thread; only the threads in here write to
 * the stream. Fails: snapshots_begin() only.
 */
#ifndef RUN_SNAPSHOTS_H
#define RUN_SNAPSHOTS_H

#include "base/clock.h"
#include "base/err.h"
#include "model/run/effective_settings.h"
#include "runner/cluster/cluster.h"
#include "runner/observe/observer.h"
#include "runner/record/writer.h"

struct snapshots;

/* All borrowed until snapshots_end(). NULL: stream or thread could not be created. */
struct snapshots *snapshots_begin(struct cluster *cluster, struct observer *observer,
				  const struct clock *clock, struct record *record,
				  struct err *e);

/* Requests a snapshot and returns at once. Four can be in progress, and four more can wait. If more are
 * requested, the oldest waiting one is dropped. With NO_PHASE it is not recorded. */
void snapshots_take(struct snapshots *s, int phase);

/* Adds the settings of nodes that the snapshots so far report. */
void snapshots_add_settings(struct snapshots *s, struct effective_settings *to);

/* Completes all requested snapshots. This takes a few seconds at most, and less if the cluster's cancel flag
 * is set. Takes NULL. */
void snapshots_end(struct snapshots *s);

#endif
