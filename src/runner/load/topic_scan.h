/*
 * topic_scan.h - reads the records of any topic, whoever wrote them, from the start of its logs.
 *
 * The topic need not be in the plan, and is never created. Each topic_scan_read() goes on where the one before ended.
 * Owner: the caller; topic_scan_free(). Threads: one at a time. Fails: topic_scan_read(), which may be called again.
 */
#ifndef LOAD_TOPIC_SCAN_H
#define LOAD_TOPIC_SCAN_H

#include "base/clock.h"
#include "kafka/client/consumer.h"

struct topic_scan;

/* All arguments are borrowed. `is_committed_only`: as a consumer with read_committed reads it. */
struct topic_scan *topic_scan_new(const struct topology *cluster,
				  const struct clock *clock, const char *topic,
				  bool is_committed_only);
void topic_scan_free(struct topic_scan *s); /* takes NULL */

struct topic_scan_job {
	/* The message is borrowed until the function returns. */
	void (*record)(void *arg, const struct kmessage *m);
	/* Called a few times a second; false ends the reading. Or NULL. */
	bool (*may_continue)(void *arg);
	void *arg;
	int64_t until_ns;
};

/* Reads every partition up to the high watermark that its leader reports now. -1: the topic does not exist, or not
 * all of this was read. */
int topic_scan_read(struct topic_scan *s, const struct topic_scan_job *job,
		    struct err *e);

/* 0 before the topic was found. */
int topic_scan_partitions(const struct topic_scan *s);
/* The first offset of a partition's log when reading began; above 0, records were deleted. -1: unknown. */
int64_t topic_scan_start(const struct topic_scan *s, int32_t partition);
/* The offset after the last one that was read of a partition that exists. */
int64_t topic_scan_end(const struct topic_scan *s, int32_t partition);

#endif
