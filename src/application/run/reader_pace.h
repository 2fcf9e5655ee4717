/*
 * reader_pace.h - tells from its commits whether a group keeps up, and how fast it is if it does not.
 *
 * A group that commits rarely has a large lag, too, but none after a commit. One whose commit leaves a backlog is busy until
 * the next, so the records between them give its pace. Until it commits, only its fetches can tell a rare committer from a
 * reader that is busy with one long batch.
 * Pure. Owner: plain data; zeroed has seen nothing.
 */
#ifndef RUN_READER_PACE_H
#define RUN_READER_PACE_H

#include "model/run/live_traffic.h"

#define PACE_SAMPLE_NS (250 * NS_PER_MS)
/* Less is within the error of the measurement. */
#define PACE_LEAST_OVERLOAD 1.1
/* A commit may leave the records of this many samples. */
enum { PACE_SAMPLES = 6 };

/* Sums over the partitions that a group reads. */
struct pace_sample {
	int64_t at_ns;
	size_t partitions;
	int64_t written, lag;
	/* changes with each commit; 0: there was none */
	int64_t commits;
	/* see reader_pace_polled_ns() */
	int64_t polled_ns;
};

struct reader_pace {
	/* `paused`: the last one before the requests paused; its time is 0 if they have not */
	struct pace_sample first, last, paused;
	/* In the pause: what has come since the first is of another source. The second replaces it after some seconds. */
	struct pace_sample lately[2];
	/* the commit since which it has had a backlog, and the last one; their time is 0 if there is none */
	struct pace_sample busy_from, busy_to;
	int64_t written[PACE_SAMPLES];
	size_t n_samples;
	/* when it last had no backlog */
	int64_t level_ns;
	/* when it last was not seen to poll; when it last committed, or had nothing to commit */
	int64_t away_ns, committed_ns;
	/* the longest time for which it had records and did not commit */
	int64_t silence_ns;
	bool keeps_up;
};

enum pace_state { PACE_FINE, PACE_UNKNOWN, PACE_BEHIND };

/* Each reader of the group has asked for more records at this time or later. 0: unknown. */
int64_t reader_pace_polled_ns(const struct live_traffic *t, const char *group,
			      size_t members);

void reader_pace_add(struct reader_pace *p, struct pace_sample s);
enum pace_state reader_pace_state(const struct reader_pace *p);

/* After `paused` was set. Is there a point in waiting for it? */
bool reader_pace_is_draining(const struct reader_pace *p);
/* Records a second; 0: unknown. */
double reader_pace_per_s(const struct reader_pace *p);
/* How many times more the requests gave it than it can process beside its other records; 0: unknown, or they are not its trouble. */
double reader_pace_overload(const struct reader_pace *p);

#endif
