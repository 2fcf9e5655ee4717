/*
 * log_check.h - after the capture: reads the topics that captured clients wrote to, and records
 * offset, timestamp and hash of their records (capture/stored), from the first one on that such a
 * client may have written.
 *
 * A topic with captured transactions is read as a consumer with read_committed reads it. A topic
 * that cannot be read is recorded as such. Threads: the caller's, after decoder_finish().
 */
#ifndef CAPTURE_LOG_CHECK_H
#define CAPTURE_LOG_CHECK_H

#include "application/capture/decoder.h"
#include "base/clock.h"
#include "model/cluster/topology.h"

struct log_check_job {
	const struct topology *cluster;
	const struct clock *clock;
	int64_t until_ns;
	/* Some partition is not in sync, so its high watermark may stand still. */
	bool are_replicas_missing;
	/* Called a few times a second; false ends the reading. Or NULL. */
	bool (*may_continue)(void *arg);
	void *arg;
};

/* Has any client written? */
bool log_check_is_needed(const struct decoder *d);
/* -1: the file cannot be created. */
int log_check_run(struct decoder *d, const struct log_check_job *job, struct err *e);

#endif
