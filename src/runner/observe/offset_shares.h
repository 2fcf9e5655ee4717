/*
 * offset_shares.h - how far a share group is in one partition. Private to observe/.
 *
 * Its position is the end of the log minus its lag. Kafka reports the lag, but not the end that it was computed from,
 * so the position is only known between two bounds. The start offset is no substitute: it is stored one
 * acknowledgement late, and stays at a record that one member holds while the others go on.
 *
 * Owner: the caller. Threads: one at a time. Fails: never.
 */
#ifndef OBSERVE_OFFSET_SHARES_H
#define OBSERVE_OFFSET_SHARES_H

#include "base/base.h"

enum { SHARE_ANSWERS_KEPT = 4 };

/* No member is negative. */
struct share_answer {
	int64_t at_ns, start, lag;
	/* the end of the log as it was known before the request, and when that was asked for */
	int64_t end, end_asked_ns;
};

/* Zeros: there was no answer yet. */
struct share_progress {
	/* The group is at least so far. */
	int64_t position;
	int64_t moved_ns;
	/* The start offset has risen since then. */
	bool has_start_risen;
	/* the last ones since then, oldest first */
	struct share_answer answers[SHARE_ANSWERS_KEPT];
	size_t n_answers;
};

/* True: it is the first answer, or the group has moved. Only then can `position` change. */
bool share_progress_add(struct share_progress *p, struct share_answer a);

#endif
